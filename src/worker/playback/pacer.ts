/**
 * Decides how fast virtual time runs against the wall clock. `speed` is the user's choice, and `rate` is what is
 * played, both in virtual seconds per wall second. Auto speed makes them differ: it slows down for what would be over
 * in a millisecond, and skips waits. `pace` has its switches for elections, scheduling and waits.
 *
 * A "story" narrates an action's effects, caption by caption. A "highlight" is a message or scheduling decision that is
 * shown in slow motion. A "limit" caps the rate, and its "mood" is the reason (see `pace-limit.ts`).
 */

import { t } from '@lingui/core/macro';
import type { StoryPacing } from '../../diagnosis/select-story.ts';
import type { Micros } from '../../protocol/events.ts';
import type { ShownMessages } from '../../protocol/highlight.ts';
import { MAX_SPEED, MIN_SPEED } from '../../protocol/speed.ts';
import type { Pace, PaceChange, TimeState } from '../../protocol/worker-messages.ts';
import { type Limit, type PaceReason, REASONS } from './pace-limit.ts';
import { SKIP_FACTOR, StoryPace } from './story-pace.ts';

/** Above this speed, highlights outside an election and the steps of service stories are not slowed down. */
const MAX_SLOWED_SPEED = 20;

/** A real client that waits for a service polls it more often than this. */
const POLL_MS = 1000;

/** Outside a story, a wait is skipped after this long without events. Typing suspends skipping for as long. */
const QUIET_MS = 1200;
const MAX_SKIP_RATE = 100;

/** Time does not leap after the platform was suspended (a hidden tab, a sleeping laptop). */
const MAX_TICK_MS = 100;
/** Later ticks catch up on this much wall time that was lost to heavy work. A longer gap counts as a suspension. */
const MAX_BACKLOG_MS = 1000;

/** While nothing limits the rate, the limit is rechecked this often in virtual time. */
const CALM_SLICE: Micros = 200_000;

/** The page is told when less than this share of the wanted rate is reached. */
const LAG_THRESHOLD = 0.8;

/** `step pause`: step-by-step mode has paused time, and nothing else has played or paused it since. */
type PlayState = 'playing' | 'paused' | 'step pause';

export class Pacer {
  #playState: PlayState = 'playing';
  hidden = false;
  autoSlow = true;
  pace: Pace = { elections: true, scheduling: true, waiting: true };
  shownMessages: ShownMessages = 'sessions';
  /** Time pauses whenever a story has a new caption. */
  stepByStep = false;
  /** Time pauses only at the captions that tell a decision. */
  stepByDecision = false;
  #speed = 1;
  /** The limits of each simulation. There may be two, because the sides of a comparison share one pacer. */
  readonly #limits = new Map<object, readonly Limit[]>();
  #story = new StoryPace();
  #lastTick: number | null = null;
  /** The groups of highlights up to this number began before the latest command, and are no longer slowed down. */
  #hurriedStretch = 0;
  /** The calls of scripts and real clients that await their answers. */
  #callers = 0;
  #polledAt = Number.NEGATIVE_INFINITY;
  #wallMs = 0;
  #eventAt = Number.NEGATIVE_INFINITY;
  #typedAt = Number.NEGATIVE_INFINITY;
  /** During an export, the frame time since the last notable event, which replaces the wall clock. Otherwise null. */
  #quietFramesMs: number | null = null;
  #awaitedTimer: string | null = null;
  /** The share of the wanted time that recent ticks really played. */
  #achievedShare = 1;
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

  get mood(): PaceReason | 'calm' {
    return this.#limit?.mood ?? 'calm';
  }

  /** True if a simulation has reported a limit, even one that does not apply. Its end must be noticed. */
  get hasLimits(): boolean {
    return [...this.#limits.values()].some((limits) => limits.length > 0);
  }

  /** The lowest limit among those that apply. */
  get #limit(): Limit | null {
    let lowest: Limit | null = null;
    for (const limits of this.#limits.values())
      for (const limit of limits) {
        const rate = this.#rateUnder(limit);
        if (rate !== null && (!lowest || rate < lowest.rate)) lowest = { ...limit, rate };
      }
    return lowest;
  }

  /** Returns the rate that a limit allows, or null if it does not apply now. */
  #rateUnder({ mood, rate, highlight }: Limit): number | null {
    const reason = REASONS[mood];
    if (!this.isOn(reason.change)) return null;
    if (!highlight) return rate;
    return highlight.stretch > this.#hurriedStretch ? this.#slowMotionRate(rate, !('relative' in reason)) : null;
  }

  /**
   * Returns the rate of a slow motion, or null if there is to be none. Elections are slow at any speed. Other things
   * shorten with the speed, and are not slowed at all at high speeds.
   */
  #slowMotionRate(rate: number, isVote: boolean): number | null {
    if (this.hasCallers || this.#story.isHurried) return null;
    if (isVote) return rate;
    const isPolled = this.#isRecent(this.#polledAt, POLL_MS);
    return isPolled || this.#speed > MAX_SLOWED_SPEED ? null : rate * Math.max(1, this.#speed);
  }

  /** Returns true if `wallMs` is recent. During an export it never is, so typing and polling do not change its pace. */
  #isRecent(wallMs: number, withinMs: number): boolean {
    return this.#quietFramesMs === null && this.#wallMs - wallMs <= withinMs;
  }

  /**
   * Decides the rate, with the text that explains a slowdown or a skip. The chosen speed is first capped by the lowest
   * limit. Unless a highlight or the like holds it there, the story's phase then slows it or skips a wait. Without a
   * story, a quiet wait for a timer is skipped.
   */
  #decide(): Pick<TimeState, 'rate' | 'slowed' | 'skipping'> {
    const limit = this.#limit;
    const mood = limit?.mood ?? 'calm';
    const base = Math.min(this.#speed, limit?.rate ?? MAX_SPEED);
    const cappedRate = {
      rate: base,
      slowed: limit && base < this.#speed ? REASONS[limit.mood].words : null,
      skipping: null,
    };
    const skipAhead = (factor: number, skipping: string) => {
      const rate = Math.max(base, Math.min(MAX_SKIP_RATE, base * factor));
      return rate > this.#speed ? { rate, slowed: null, skipping } : { ...cappedRate, rate };
    };
    if (mood !== 'calm' && mood !== 'leaderless') return cappedRate;

    const { pacing, factor } = this.#story;
    if (!pacing) {
      const quietMs = this.#quietFramesMs ?? this.#wallMs - this.#eventAt;
      const isQuiet = mood === 'calm' && this.isOn('waiting') && quietMs > QUIET_MS;
      return isQuiet && this.#awaitedTimer !== null ? skipAhead(SKIP_FACTOR, this.#awaitedTimer) : cappedRate;
    }
    if (pacing.isWait && factor > 1) {
      const maySkip = this.isOn('waiting') && !this.#isRecent(this.#typedAt, QUIET_MS);
      return maySkip ? skipAhead(factor, t`Nothing happens until a timer expires.`) : cappedRate;
    }
    if (!this.isOn(pacing.change) || factor >= 1) return cappedRate;
    const isVote = pacing.isVote === true;
    const rate = this.#slowMotionRate(factor, isVote) ?? base;
    const stepWords = pacing.change === 'scheduling' ? REASONS.deciding.words : t`step`;
    const slowed = isVote ? REASONS.voting.words : stepWords;
    return rate < base ? { rate, slowed, skipping: null } : cappedRate;
  }

  isOn(change: PaceChange): boolean {
    return this.autoSlow && this.pace[change];
  }

  get #isStepping(): boolean {
    return this.stepByStep || this.stepByDecision;
  }

  /** True if playback must stop at each new highlight and story event, so that the rate is decided again there. */
  get watchesStories(): boolean {
    return this.#isStepping || (this.autoSlow && (this.#speed <= MAX_SLOWED_SPEED || this.mood !== 'calm'));
  }

  /** Something notable has happened, so a wait outside a story is not skipped for a moment. */
  noteEvent(wallMs: number): void {
    this.#eventAt = wallMs;
    this.#wallMs = wallMs;
    if (this.#quietFramesMs) this.#quietFramesMs = 0;
  }

  /** Begins a frame of an export. The wall clock counts again with the first tick that plays. */
  beginFrame(ms: number): void {
    this.#quietFramesMs = (this.#quietFramesMs ?? 0) + ms;
  }

  /** Suspends the skipping of waits for a moment, so that time does not run away from a user who is typing. */
  noteTyping(wallMs: number): void {
    this.#typedAt = wallMs;
    this.noteEvent(wallMs);
  }

  /** A command ends the slow motion of what began before it. */
  noteCommand(): void {
    this.#story.hurry();
    for (const { highlight } of [...this.#limits.values()].flat())
      this.#hurriedStretch = Math.max(this.#hurriedStretch, highlight?.stretch ?? 0);
  }

  get isCatchingUp(): boolean {
    return this.#story.isCatchingUp;
  }

  /** Suspends all slow motion until a script or a real client has its answer. */
  noteCaller(answer: Promise<unknown>): void {
    this.#callers++;
    const end = (): void => void this.#callers--;
    answer.then(end, end);
  }

  get hasCallers(): boolean {
    return this.#callers > 0 && this.#quietFramesMs === null;
  }

  /** A real client has asked for something, and may be about to ask again. */
  notePoll(wallMs: number): void {
    this.#polledAt = wallMs;
  }

  /** Resets the pacing after a seek, so that the story at the new time plays in full. */
  noteSeek(): void {
    this.#story = new StoryPace();
    this.#hurriedStretch = 0;
    this.#quietFramesMs = null;
  }

  /** Describes what the swarm is waiting for, or null. */
  noteWaiting(what: string | null): void {
    this.#awaitedTimer = what;
  }

  /** Follows the phase of the story that is shown. Returns true if it has a new caption. */
  followStory(pacing: StoryPacing | null): boolean {
    return this.#story.follow(pacing);
  }

  get isSkipping(): boolean {
    return this.#decide().skipping !== null;
  }

  /** Sets the limits on the rate that a simulation asks for. */
  setLimits(limits: readonly Limit[], simulation: object = this): void {
    this.#limits.set(simulation, limits);
  }

  forget(simulation: object): void {
    this.#limits.delete(simulation);
  }

  /** Time plays, or will once the page is no longer hidden. */
  get isMeantToPlay(): boolean {
    return this.#playState === 'playing';
  }

  get playing(): boolean {
    return this.isMeantToPlay && !this.hidden;
  }

  play(): void {
    this.#playState = 'playing';
  }

  pause(): void {
    this.#playState = 'paused';
  }

  playIf(shouldPlay: boolean): void {
    if (shouldPlay) this.play();
    else this.pause();
  }

  /** Pauses for step-by-step mode. A pause that has another cause stays as it is. */
  pauseAtStep(): void {
    if (this.#playState === 'playing') this.#playState = 'step pause';
  }

  endStepPause(): void {
    if (this.#playState === 'step pause') this.play();
  }

  /** Starts a tick, and returns how much wall time it has to play. That time is dropped unless `finish` is called. */
  tick(wallMs: number): number {
    this.#wallMs = wallMs;
    if (this.playing) this.#quietFramesMs = null;
    const elapsed = this.#lastTick === null ? 0 : Math.max(0, wallMs - this.#lastTick);
    this.#lastTick = wallMs;
    const { rate } = this;
    const elapsedMs = elapsed > MAX_BACKLOG_MS ? MAX_TICK_MS : elapsed;
    // The last tick's backlog is caught up only if the rate is still the same.
    const totalMs = this.playing ? elapsedMs + (rate === this.#due.rate ? this.#backlogMs : 0) : 0;
    this.#due = { elapsedMs, totalMs, rate };
    this.#backlogMs = 0;
    return Math.min(totalMs, MAX_TICK_MS);
  }

  /** Returns how much virtual time may pass for `wallMs` before the rate has to be decided again. */
  slice(wallMs: number, now: Micros, nextEventAt: Micros | null): Micros {
    const wanted = Math.min(wallMs * 1000 * this.rate, this.#story.remaining(now));
    if (!this.autoSlow && !this.#isStepping) return wanted;
    const limit = this.#limit;
    if (!limit || limit.mood === 'leaderless') return Math.min(wanted, CALM_SLICE);
    const next = limit.highlight?.until ?? nextEventAt;
    return next === null ? wanted : Math.min(wanted, Math.max(1, next - now));
  }

  /** Counts the time that the current caption has been on screen. */
  played(wallMs: number): void {
    this.#story.played(wallMs);
  }

  /** Notes that only `doneMs` of `wantedMs` wall time could be played. */
  finish(wantedMs: number, doneMs: number): void {
    this.played(doneMs);
    if (wantedMs <= 0 || !this.playing) return;
    const { elapsedMs, totalMs, rate } = this.#due;
    // Only the chosen speed builds a backlog. Slow motion and skips need not keep up with the wall clock.
    if (rate === this.#speed) this.#backlogMs = Math.min(MAX_BACKLOG_MS, Math.max(0, totalMs - doneMs));
    // This is a moving average, in which the latest tick counts for a tenth.
    this.#achievedShare = this.#achievedShare * 0.9 + Math.min(1, doneMs / (elapsedMs || wantedMs)) * 0.1;
  }

  /** Returns the playback state for the pages. While the past is shown, `newest` is the latest simulated time. */
  state(now: Micros, newest: Micros | null = null): TimeState {
    const { playing, speed, autoSlow, pace } = this;
    const state = { now, newest, playing, speed, autoSlow, pace, ...this.#decide() };
    if (state.rate !== speed || !playing || this.#achievedShare >= LAG_THRESHOLD) return state;
    return { ...state, rate: Number((speed * this.#achievedShare).toPrecision(2)), slowed: t`CPU limit` };
  }
}
