/**
 * Decides how fast virtual time runs against the wall clock. The user chooses a speed. Auto speed then slows down for what would be over
 * in a millisecond (votes, scheduling decisions, a watched packet, the steps of a story) and skips waits. Each kind has its own switch.
 */
import { t } from '@lingui/core/macro';
import type { Pacing } from '../../diagnosis/stories/telling.ts';
import type { Micros } from '../../protocol/events.ts';
import type { FlowView } from '../../protocol/network-view.ts';
import { reachabilityOf, votesInFlight } from '../../protocol/reachability.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Pace, PaceChange, TimeState } from '../../protocol/worker-messages.ts';
import { SKIP_FACTOR, StoryPace } from './story-pace.ts';

/** The activity in the swarm that limits the rate. */
export type PaceReason = keyof typeof REASONS;

export const MIN_SPEED = 0.001;
export const MAX_SPEED = 1000;

/**
 * The highest rate for each reason. A packet takes 10 us between two stages of a node and about 300 us on a wire, which
 * become a fifth and half of a second. The rate for votes follows from how long they travel; this is its upper bound.
 * `change` is the switch that governs the reason, and `words` complete "Slow motion: ...".
 */
const REASONS = {
  calm: { rate: MAX_SPEED, words: null },
  leaderless: { rate: 1, change: 'elections', words: t`no leader` },
  voting: { rate: 0.5, change: 'elections', words: t`election` },
  deciding: { rate: 0.02, change: 'scheduling', words: t`scheduling` },
  'packet in a room': { rate: 0.000_05, change: 'packets', words: t`packet` },
  'packet on a wire': { rate: 0.000_6, change: 'packets', words: t`packet` },
  'packet on a long wire': { rate: 0.02, change: 'packets', words: t`packet` },
} as const;

/** Slow motion lasts this long after a scheduling decision: two seconds of wall time. */
const DECISION_TIME: Micros = 40_000;
/** Above this speed, single decisions and the steps of service stories are not slowed down. */
const DECISION_SPEED = 20;

/** Every vote request and reply is on screen for at least this long. */
const VOTE_MS = 1250;

/** Outside a story, a wait is skipped once nothing has happened for this long. Typing suspends any skipping for as long. */
const QUIET_MS = 1200;
const MAX_SKIP_RATE = 100;

/** Time does not leap after the platform was suspended (a hidden tab, a sleeping laptop). */
const LONGEST_TICK_MS = 100;
/** Later ticks catch up on this much wall time, lost to a burst of events or a checkpoint. A longer gap is a suspension. */
const LONGEST_BACKLOG_MS = 1000;

/** While nothing limits the rate, the limit is rechecked this often in virtual time. */
const CALM_SLICE: Micros = 200_000;

/** The page is told when less than this share of the wanted rate is reached. */
const NOTABLE_LAG = 0.8;

/** A reason and the highest rate that it allows. */
export interface Limit {
  mood: PaceReason;
  rate: number;
}

export const limitOf = (mood: PaceReason): Limit => ({ mood, rate: REASONS[mood].rate });

/** Reads the limit from a snapshot. Without a quorum or during a hold no election succeeds by itself, so there is nothing to slow down for. */
export function limitIn(
  snapshot: Pick<Snapshot, 'now' | 'machines' | 'quorum' | 'links' | 'messages' | 'network' | 'raftHold'>,
  watchPackets: boolean,
): Limit {
  const packet = watchPackets ? packetReason(snapshot) : 'calm';
  if (packet !== 'calm') return limitOf(packet);
  const reach = reachabilityOf(snapshot);
  if (reach.leader !== null || !reach.hasQuorum || snapshot.raftHold) return limitOf('calm');
  const flights = votesInFlight(snapshot, reach).map(({ departs, arrives }) => Math.max(1, arrives - departs));
  if (flights.length === 0) return limitOf('leaderless');
  return { mood: 'voting', rate: Math.min(REASONS.voting.rate, Math.min(...flights) / (VOTE_MS * 1000)) };
}

/** A packet that stays in one place for longer is waiting for a retry or a timeout. */
const ROOM_TIME: Micros = 25;
const WIRE_TIME: Micros = 1_500;
const LONG_WIRE_TIME: Micros = 200_000;
/** More packets than this are not followed one by one. */
const CROWD = 6;

function packetReason({ now, network }: Pick<Snapshot, 'now' | 'network'>): PaceReason {
  const moving =
    network?.flows.filter(({ state }) => state === 'resolving' || state === 'out' || state === 'back') ?? [];
  if (moving.length === 0 || moving.length > CROWD) return 'calm';
  const moods = new Set(moving.map((flow) => reasonOfFlow(flow, now)));
  const slowest: readonly PaceReason[] = ['packet in a room', 'packet on a wire', 'packet on a long wire'];
  return slowest.find((mood) => moods.has(mood)) ?? 'calm';
}

function reasonOfFlow({ hops, openedAt }: FlowView, now: Micros): PaceReason {
  const last = hops.at(-1);
  const age = now - (last?.at ?? openedAt);
  if (last?.room !== 'wire' || last.result !== 'passed') return age <= ROOM_TIME ? 'packet in a room' : 'calm';
  if (age <= WIRE_TIME) return 'packet on a wire';
  return age <= LONG_WIRE_TIME ? 'packet on a long wire' : 'calm';
}

export class Pacer {
  /** Time plays, or will once the page is no longer hidden. */
  isMeantToPlay = true;
  hidden = false;
  autoSlow = true;
  pace: Pace = { elections: true, scheduling: true, packets: true, waiting: true };
  /** The page shows packets. */
  watchPackets = false;
  /** Time pauses whenever a story has a new caption. */
  stepByStep = false;
  #speed = 1;
  /** By simulation: the two sides of a comparison share one pacer. */
  readonly #limits = new Map<object, Limit>();
  readonly #story = new StoryPace();
  #lastTick: number | null = null;
  #decidedAt: Micros = Number.NEGATIVE_INFINITY;
  #now: Micros = 0;
  #wall = 0;
  #eventAt = Number.NEGATIVE_INFINITY;
  #typedAt = Number.NEGATIVE_INFINITY;
  #waiting: string | null = null;
  /** The share of the wanted time that recent ticks really played. */
  #retained = 1;
  /** The current tick: the wall time since the last one, all that is due, and the rate that it began with. */
  #due = { elapsedMs: 0, totalMs: 0, rate: 0 };
  /** The wall time that the last tick left unplayed. */
  #backlogMs = 0;

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    this.#speed = Math.max(MIN_SPEED, Math.min(MAX_SPEED, speed));
  }

  /** Virtual seconds per wall second. */
  get rate(): number {
    return this.#decide().rate;
  }

  get mood(): PaceReason {
    return this.#limit.mood;
  }

  /** The lowest limit among those whose switch is on. */
  get #limit(): Limit {
    let lowest = limitOf('calm');
    const limits = this.#isDeciding ? [...this.#limits.values(), limitOf('deciding')] : this.#limits.values();
    for (const limit of limits)
      if (limit.mood !== 'calm' && this.isOn(REASONS[limit.mood].change) && limit.rate < lowest.rate) lowest = limit;
    return lowest;
  }

  #decide(): Pick<TimeState, 'rate' | 'slowed' | 'skipping'> {
    const { mood, rate: limit } = this.#limit;
    const base = Math.min(this.#speed, limit);
    const plain = { rate: base, slowed: base < this.#speed ? REASONS[mood].words : null, skipping: null };
    const skip = (factor: number, skipping: string) => {
      const rate = Math.max(base, Math.min(MAX_SKIP_RATE, base * factor));
      return rate > this.#speed ? { rate, slowed: null, skipping } : { ...plain, rate };
    };
    if (mood !== 'calm' && mood !== 'leaderless') return plain;

    const { pacing, factor } = this.#story;
    if (!pacing) {
      const isQuiet = mood === 'calm' && this.isOn('waiting') && this.#wall - this.#eventAt > QUIET_MS;
      return isQuiet && this.#waiting !== null ? skip(SKIP_FACTOR, this.#waiting) : plain;
    }
    if (pacing.isWait && factor > 1) {
      const maySkip = this.isOn('waiting') && this.#wall - this.#typedAt > QUIET_MS;
      return maySkip ? skip(factor, t`Nothing happens until a timer expires.`) : plain;
    }
    // Elections are slow at any speed. Other steps shorten with the speed, and are not slowed at all at high speeds.
    const isVote = pacing.isVote === true;
    if (!this.isOn(pacing.change) || (!isVote && this.#speed > DECISION_SPEED) || factor >= 1) return plain;
    const rate = Math.min(base, isVote ? factor : factor * Math.max(1, this.#speed));
    const slowed = isVote ? REASONS.voting.words : pacing.change === 'scheduling' ? REASONS.deciding.words : t`story`;
    return rate < base ? { rate, slowed, skipping: null } : plain;
  }

  isOn(change: PaceChange): boolean {
    return this.autoSlow && this.pace[change];
  }

  /** Scheduling decisions must be noticed the moment they are made. A story paces its own decisions. */
  get watchesDecisions(): boolean {
    return this.isOn('scheduling') && this.#speed <= DECISION_SPEED && this.#story.pacing === null;
  }

  /** The events of stories must be noticed the moment they happen. */
  get watchesStories(): boolean {
    return this.stepByStep || (this.autoSlow && (this.#speed <= DECISION_SPEED || this.mood !== 'calm'));
  }

  noteDecision(at: Micros): void {
    this.#decidedAt = at;
    this.#now = at;
  }

  get #isDeciding(): boolean {
    const since = this.#now - this.#decidedAt;
    return this.watchesDecisions && since >= 0 && since < DECISION_TIME;
  }

  /** Something notable has happened, so a wait outside a story is not skipped for a moment. */
  noteEvent(wallMs: number): void {
    this.#eventAt = wallMs;
    this.#wall = wallMs;
  }

  /** Time must not run away from a user who is typing. */
  noteTyping(wallMs: number): void {
    this.#typedAt = wallMs;
    this.noteEvent(wallMs);
  }

  /** A command has been submitted and should not have to wait for a caption. */
  noteCommand(): void {
    this.#story.hurry();
  }

  /** Describes what the swarm is waiting for, or null. */
  noteWaiting(what: string | null): void {
    this.#waiting = what;
  }

  /** Follows the phase of the story that is shown. Returns true if it has a new caption. */
  followStory(pacing: Pacing | null): boolean {
    return this.#story.follow(pacing);
  }

  get isSkipping(): boolean {
    return this.#decide().skipping !== null;
  }

  notice(limit: Limit, simulation: object = this): void {
    this.#limits.set(simulation, limit);
  }

  forget(simulation: object): void {
    this.#limits.delete(simulation);
  }

  get playing(): boolean {
    return this.isMeantToPlay && !this.hidden;
  }

  set playing(playing: boolean) {
    this.isMeantToPlay = playing;
  }

  /** Starts a tick at wall time `wallMs`. Returns how much wall time it has to play. Without `finish`, all that is due is dropped. */
  tick(wallMs: number): number {
    this.#wall = wallMs;
    const elapsed = this.#lastTick === null ? 0 : Math.max(0, wallMs - this.#lastTick);
    this.#lastTick = wallMs;
    const { rate } = this;
    const elapsedMs = elapsed > LONGEST_BACKLOG_MS ? LONGEST_TICK_MS : elapsed;
    const totalMs = this.playing ? elapsedMs + (rate === this.#due.rate ? this.#backlogMs : 0) : 0;
    this.#due = { elapsedMs, totalMs, rate };
    this.#backlogMs = 0;
    return Math.min(totalMs, LONGEST_TICK_MS);
  }

  /** Returns how much virtual time may pass for `wallMs` before the rate has to be decided again. */
  slice(wallMs: number, now: Micros, nextEventAt: Micros | null): Micros {
    this.#now = now;
    const wanted = Math.min(wallMs * 1000 * this.rate, this.#story.remaining(now));
    if (!this.autoSlow && !this.stepByStep) return wanted;
    const { mood } = this;
    const { pacing } = this.#story;
    if (mood === 'calm' || (mood === 'leaderless' && pacing && !pacing.isVote)) return Math.min(wanted, CALM_SLICE);
    // Sending a vote leaves no trace event, so every queue event is looked at.
    return nextEventAt === null ? wanted : Math.min(wanted, Math.max(1, nextEventAt - now));
  }

  /** Notes that only `doneMs` of `wantedMs` wall time could be played. */
  finish(wantedMs: number, doneMs: number): void {
    this.#story.played(doneMs);
    if (wantedMs <= 0 || !this.playing) return;
    const { elapsedMs, totalMs, rate } = this.#due;
    // Slow motion and skips are timed for the viewer, not against the wall clock.
    if (rate === this.#speed) this.#backlogMs = Math.min(LONGEST_BACKLOG_MS, Math.max(0, totalMs - doneMs));
    this.#retained = this.#retained * 0.9 + Math.min(1, doneMs / (elapsedMs || wantedMs)) * 0.1;
  }

  /** `newest` is the time of the branch's live end while the past is shown. */
  state(now: Micros, newest: Micros | null = null): TimeState {
    const { playing, speed, autoSlow, pace } = this;
    const state = { now, newest, playing, speed, autoSlow, pace, ...this.#decide() };
    if (state.rate !== speed || !playing || this.#retained >= NOTABLE_LAG) return state;
    return { ...state, rate: Number((speed * this.#retained).toPrecision(2)), slowed: t`CPU limit` };
  }
}
