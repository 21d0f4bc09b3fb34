/**
 * How fast virtual time runs against the wall's. The user chooses a speed; while there is no leader the world slows down by
 * itself, and while ballots fly it nearly stands still: an election is over in a millisecond, and it is what one came to see. The
 * same for a packet that somebody sent, while the page shows packets: slower still in the rooms of a machine than on a wire; and for
 * what the scheduler has just decided, until it is on its way to the machines. The other way round, where nothing happens and something is
 * waited for, time goes faster. Each of these can be turned off.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../protocol/events.ts';
import type { FlowView } from '../protocol/network-view.ts';
import type { Snapshot } from '../protocol/snapshot.ts';
import type { Pace, PaceChange, TimeState } from '../protocol/worker-messages.ts';

/** What goes on in the swarm, as far as the pace is concerned. */
export type Mood =
  | 'calm'
  | 'leaderless'
  | 'voting'
  | 'deciding'
  | 'packet in a room'
  | 'packet on a wire'
  | 'packet on a long wire';

export const MIN_SPEED = 0.001;
export const MAX_SPEED = 1000;

/**
 * Highest rates by mood while `autoSlow` is on. A ballot takes some 300 us: about a third of a second to watch it. A packet takes 10 us
 * from room to room, and some 300 us over a wire: a fifth and half of a second.
 */
const slowRates: Readonly<Record<Mood, number>> = {
  calm: MAX_SPEED,
  leaderless: 1,
  voting: 0.001,
  deciding: 0.02,
  'packet in a room': 0.000_05,
  'packet on a wire': 0.000_6,
  'packet on a long wire': 0.02,
};

const reasons: Readonly<Record<Mood, string | null>> = {
  calm: null,
  leaderless: t`there is no leader`,
  voting: t`ballots are on their way`,
  deciding: t`the scheduler is working`,
  'packet in a room': t`a watched packet is on its way`,
  'packet on a wire': t`a watched packet is on a wire`,
  'packet on a long wire': t`a watched packet is on a slow wire`,
};

/** Which change of pace a mood is. */
const changeOf: Readonly<Record<Exclude<Mood, 'calm'>, PaceChange>> = {
  leaderless: 'elections',
  voting: 'elections',
  deciding: 'scheduling',
  'packet in a room': 'packets',
  'packet on a wire': 'packets',
  'packet on a long wire': 'packets',
};

/** What a decision sets going is watched for so long: two seconds at its rate. */
const DECISION_TIME: Micros = 40_000;
/** Who lets time run faster than this is not after single decisions. */
const DECISION_SPEED = 20;

/** So long nothing has to happen, by the wall, before waiting is cut short; by this factor, and to this rate at most. */
const QUIET_MS = 1200;
const SKIP_FACTOR = 10;
const SKIP_MOST = 100;

/** After a pause of the platform (a hidden tab, a sleeping laptop) time does not leap. */
const LONGEST_TICK_MS = 100;

/** In calm times the mood is looked at this often, in virtual time. */
const CALM_SLICE: Micros = 200_000;

/** Falling behind the wanted rate by more than this share is worth telling. */
const NOTABLE_LAG = 0.8;

/** The mood a picture shows. `watchPackets`: packets count, too. */
export function moodOf(
  picture: Pick<Snapshot, 'now' | 'quorum' | 'messages' | 'network'>,
  watchPackets: boolean,
): Mood {
  const { quorum, messages } = picture;
  const packet = watchPackets ? packetMood(picture) : 'calm';
  if (packet !== 'calm' || !quorum || quorum.leader !== null) return packet;
  const voting = messages.some((message) => /^raft\.(pre-?)?vote/.test(message.kind) && !message.dropped);
  return voting ? 'voting' : 'leaderless';
}

/** After so long in one place, a packet waits for something else: its next try, the end of the client's patience. */
const ROOM_TIME: Micros = 25;
const WIRE_TIME: Micros = 1_500;
const LONG_WIRE_TIME: Micros = 200_000;
/** Whoever sends a crowd does not want to watch each. */
const CROWD = 6;

function packetMood({ now, network }: Pick<Snapshot, 'now' | 'network'>): Mood {
  const moving =
    network?.flows.filter(({ state }) => state === 'resolving' || state === 'out' || state === 'back') ?? [];
  if (moving.length === 0 || moving.length > CROWD) return 'calm';
  const moods = new Set(moving.map((flow) => moodOfFlow(flow, now)));
  const slowest: readonly Mood[] = ['packet in a room', 'packet on a wire', 'packet on a long wire'];
  return slowest.find((mood) => moods.has(mood)) ?? 'calm';
}

function moodOfFlow({ hops, openedAt }: FlowView, now: Micros): Mood {
  const last = hops.at(-1);
  const age = now - (last?.at ?? openedAt);
  if (last?.room !== 'wire' || last.result !== 'passed') return age <= ROOM_TIME ? 'packet in a room' : 'calm';
  if (age <= WIRE_TIME) return 'packet on a wire';
  return age <= LONG_WIRE_TIME ? 'packet on a long wire' : 'calm';
}

export class Pacer {
  playing = true;
  autoSlow = true;
  pace: Pace = { elections: true, scheduling: true, packets: true, waiting: true };
  /** The page shows packets. */
  watchPackets = false;
  #speed = 1;
  /** What goes on in each of the worlds that have this pace. */
  readonly #moods = new Map<object, Mood>();
  #lastTick: number | null = null;
  #decidedAt: Micros = Number.NEGATIVE_INFINITY;
  #now: Micros = 0;
  #wall = 0;
  #eventAt = Number.NEGATIVE_INFINITY;
  #waiting: string | null = null;
  /** Share of the wanted time that the last ticks really got. */
  #kept = 1;

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    this.#speed = Math.max(MIN_SPEED, Math.min(MAX_SPEED, speed));
  }

  /** Virtual seconds per wall second now. */
  get rate(): number {
    const { mood } = this;
    if (mood !== 'calm') return Math.min(this.#speed, slowRates[mood]);
    return this.isSkipping ? Math.max(this.#speed, Math.min(SKIP_MOST, this.#speed * SKIP_FACTOR)) : this.#speed;
  }

  /** The mood that slows most, of those that are allowed to. */
  get mood(): Mood {
    let slowest: Mood = 'calm';
    const moods = this.isDeciding ? [...this.#moods.values(), 'deciding' as const] : this.#moods.values();
    for (const mood of moods)
      if (mood !== 'calm' && this.isOn(changeOf[mood]) && slowRates[mood] < slowRates[slowest]) slowest = mood;
    return slowest;
  }

  isOn(change: PaceChange): boolean {
    return this.autoSlow && this.pace[change];
  }

  /** Decisions are to be noticed at the very moment. */
  get watchesDecisions(): boolean {
    return this.isOn('scheduling') && this.#speed <= DECISION_SPEED;
  }

  /** The scheduler has decided something at this moment. */
  noteDecision(at: Micros): void {
    this.#decidedAt = at;
    this.#now = at;
  }

  get isDeciding(): boolean {
    const since = this.#now - this.#decidedAt;
    return this.watchesDecisions && since >= 0 && since < DECISION_TIME;
  }

  /** Something has happened. */
  noteEvent(wallMs: number): void {
    this.#eventAt = wallMs;
    this.#wall = wallMs;
  }

  /** What is waited for; null: nothing. */
  noteWaiting(what: string | null): void {
    this.#waiting = what;
  }

  /** Time goes faster, because nothing happens. */
  get isSkipping(): boolean {
    return (
      this.#waiting !== null && this.isOn('waiting') && this.mood === 'calm' && this.#wall - this.#eventAt > QUIET_MS
    );
  }

  /** `world`: whose mood it is, when there are two worlds beside one another. */
  notice(mood: Mood, world: object = this): void {
    this.#moods.set(world, mood);
  }

  /** A world is gone. */
  forget(world: object): void {
    this.#moods.delete(world);
  }

  /** Starts a tick at wall time `wallMs`; returns how much wall time it has to make up for. */
  tick(wallMs: number): number {
    this.#wall = wallMs;
    const elapsed = this.#lastTick === null ? 0 : Math.max(0, wallMs - this.#lastTick);
    this.#lastTick = wallMs;
    return this.playing ? Math.min(elapsed, LONGEST_TICK_MS) : 0;
  }

  /** How much virtual time may pass for `wallMs`, before the mood has to be looked at again. */
  slice(wallMs: number, now: Micros, nextEventAt: Micros | null): Micros {
    this.#now = now;
    const wanted = wallMs * 1000 * this.rate;
    if (!this.autoSlow) return wanted;
    if (this.mood === 'calm') return Math.min(wanted, CALM_SLICE);
    // The very event that sends the first ballot must be noticed.
    return nextEventAt === null ? wanted : Math.min(wanted, Math.max(1, nextEventAt - now));
  }

  /** Notes that of `wantedMs` wall time only `doneMs` could be played. */
  finish(wantedMs: number, doneMs: number): void {
    if (wantedMs > 0) this.#kept = this.#kept * 0.9 + (doneMs / wantedMs) * 0.1;
  }

  /** `newest`: when an earlier moment is shown, the newest one. */
  state(now: Micros, newest: Micros | null = null): TimeState {
    const { rate, playing, speed, autoSlow, pace } = this;
    const said = { now, newest, playing, speed, autoSlow, pace, skipping: null };
    if (rate < speed) return { ...said, rate, slowed: reasons[this.mood] };
    if (rate > speed) return { ...said, rate, slowed: null, skipping: this.#waiting };
    const lags = playing && this.#kept < NOTABLE_LAG;
    const reached = lags ? Number((rate * this.#kept).toPrecision(2)) : rate;
    return {
      ...said,
      rate: reached,
      slowed: lags ? t`it runs as fast as it can here` : null,
    };
  }
}
