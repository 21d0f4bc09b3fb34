/**
 * Drives time in one simulation: plays at the pacer's rate, advances by a duration or one event, rewinds, and stops at
 * breakpoints. Its `Publisher` sends the result to the pages. The "live end" is the newest time of a branch, and a
 * "story" is the narration of an action's effects or of a followed request.
 */

import { t } from '@lingui/core/macro';
import type { DiagnosisResult } from '../../diagnosis/diagnosis.ts';
import type { AdvanceOptions } from '../../engine/cluster.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import { storyRate } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { isAtDecision } from '../../protocol/story.ts';
import type { AdvanceResult, LookTarget } from '../../protocol/worker-messages.ts';
import type { ReplayedRequest } from '../../sandbox/history/replay-request.ts';
import { noteOutages } from '../../sandbox/history/sample-outages.ts';
import type { Target } from '../../sandbox/history/time-travel.ts';
import { newFuture, type Position, type RecordedInput, Replayer } from '../../sandbox/simulation/recording.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { concernsStories, diagnose, noteEvents } from '../../sandbox/simulation/world-diagnosis.ts';
import { Breakpoints } from './breakpoints.ts';
import { FollowedRequest } from './followed-request.ts';
import { isNotable, waitedFor } from './idle-wait.ts';
import { LiveInvariants } from './live-invariants.ts';
import type { LoadedWorld } from './loaded-world.ts';
import { limitsIn } from './pace-limit.ts';
import { Publisher, type PublisherHost } from './publisher.ts';
import { holdsNow } from './stop-conditions.ts';

/** The parts of the session that a playback uses. They outlive it when another cluster is loaded. */
export interface PlaybackHost extends PublisherHost {
  readonly breakpoints: Breakpoints;
  /** Moves the other side of a comparison to the time that is shown here. */
  syncFollower(): Promise<void>;
}

const PLAY_SLICE: Micros = 250_000;
/** A story delays checkpoints for at most this long, or going back would have to replay all of it. */
const MAX_CHECKPOINT_DELAY: Micros = 60_000_000;

/** How often to check whether the swarm is only waiting for a timer. */
const IDLE_CHECK_MS = 300;
/** A slow check is followed by a pause of this many times its duration. */
const IDLE_CHECK_COST_FACTOR = 40;

/** During a manual advance, pages are updated this often. */
const ADVANCE_BUDGET_MS = 100;
const ADVANCE_SLICE: Micros = 1_000_000;

/** A long advance leaves a checkpoint this long before its end, so that going back a little is quick. */
const LOOK_BACK: Micros = 35_000_000;

/** A quiet swarm emits no event for hours, so a step looks no further ahead than this. */
const STEP_LIMIT: Micros = 10_000_000;

/** The hosts' clocks are corrected when they differ from the wall clock by this much. */
const CLOCK_TOLERANCE_MS = 500;

export class Playback {
  readonly #host: PlaybackHost;
  readonly loaded: LoadedWorld;
  readonly publisher: Publisher;
  /** Playing pauses once at this time. */
  pauseAt: Micros | null = null;
  #followed: FollowedRequest | null = null;
  /** The beginning of the story that was moving when the simulation was last diagnosed. */
  #storySince: Micros | null = null;
  /** The pacer was last told of a story in progress, so it must also be told of its end. */
  #isPacing = false;
  /** The wall time of the next check for an idle wait. */
  #nextIdleCheckAt = 0;
  /** Part of a microsecond that is still to pass. */
  #fraction = 0;

  constructor(host: PlaybackHost, loaded: LoadedWorld) {
    this.#host = host;
    this.loaded = loaded;
    this.publisher = new Publisher(host, loaded, this);
  }

  /** Sends the first snapshot to all pages. `isOpened` says that it is of saved work. */
  begin(isOpened: boolean): void {
    this.alignClock();
    // The first events go out with the first change.
    const events = this.loaded.driver.world.takeEvents();
    this.#resetPace();
    for (const page of this.#host.pages) {
      this.publisher.show(page, isOpened);
      page.note(events);
    }
    // A large cluster gets its first checkpoint only now, while the pages draw it.
    const { travel } = this.loaded;
    if (travel.shown.isLarge) travel.saveCheckpoint(() => this.#host.platform.wallNow());
  }

  // --- playing --------------------------------------------------------------------------------------------------------------

  /** Plays the wall time that has passed since the last tick, working for at most `budget` milliseconds. */
  async tick(budget: number): Promise<void> {
    const { platform, pacer, isLed } = this.#host;
    const startedAt = platform.wallNow();
    this.publisher.forgetFrame();
    if (this.#followed) return this.#tickStory(this.#followed, pacer.tick(startedAt));
    this.alignClock();
    // In a comparison of two clusters, the follower (`isLed`) plays nothing itself: the leader advances it.
    if (!isLed) this.#checkIdleWait();
    const wantedMs = isLed ? 0 : pacer.tick(startedAt);
    const doneMs = await this.#play(wantedMs, () => platform.wallNow() >= startedAt + budget || !pacer.playing);
    if (!isLed) pacer.finish(wantedMs, doneMs);
    await this.#host.syncFollower();
    if (!this.#defersCheckpoint) this.loaded.travel.saveCheckpoint(() => platform.wallNow());
    if (pacer.playing || !this.loaded.travel.isPast) this.processEvents();
    this.publisher.flushTerminals();
  }

  /** A checkpoint of a large cluster can take seconds, so it waits for the end of a story that is playing. */
  get #defersCheckpoint(): boolean {
    const { isLarge, now } = this.loaded.travel.shown;
    const isStoryPlaying = this.#storySince !== null && now - this.#storySince < MAX_CHECKPOINT_DELAY;
    return isLarge && isStoryPlaying && this.#host.pacer.playing;
  }

  /** Periodically tells the pacer which timer the swarm is waiting for. */
  #checkIdleWait(): void {
    const { platform, pacer } = this.#host;
    const wall = platform.wallNow();
    if (!pacer.playing || wall < this.#nextIdleCheckAt) return;
    const wasSkipping = pacer.isSkipping;
    pacer.noteWaiting(waitedFor(this.loaded.travel.shown.snapshot()));
    const took = platform.wallNow() - wall;
    this.#nextIdleCheckAt = wall + Math.max(IDLE_CHECK_MS, took * IDLE_CHECK_COST_FACTOR);
    if (pacer.isSkipping !== wasSkipping) this.#host.timeChanged();
  }

  /** Plays one frame of an export, ignoring breakpoints. Returns the time then shown, or that of a followed request. */
  async playFrame(ms: number, until?: Micros): Promise<Micros> {
    const { pacer, platform } = this.#host;
    const { driver, travel } = this.loaded;
    const followed = this.#followed;
    if (followed) {
      this.seekStory(followed.ms + ms);
      return followed.ms;
    }
    await this.loaded.typed();
    // Run what is due at this moment, so that the frame is the same whether or not a tick has already done so.
    await driver.advance(driver.world.now);
    this.processEvents();
    pacer.beginFrame(ms);
    pacer.noteWaiting(waitedFor(travel.shown.snapshot()));
    pacer.played(await this.#play(ms, () => false, until, new Breakpoints()));
    await this.#host.syncFollower();
    travel.saveCheckpoint(() => platform.wallNow());
    this.publisher.publish();
    return travel.shown.now;
  }

  /** Plays `wallMs` of wall time, and returns how much of it was played before `mustEnd` or `last`. */
  async #play(
    wallMs: number,
    mustEnd: () => boolean,
    last: Micros = Number.POSITIVE_INFINITY,
    breakpoints = this.#host.breakpoints,
  ): Promise<number> {
    const { travel, driver } = this.loaded;
    const { pacer } = this.#host;
    // Programs may have something to do at this very moment.
    await driver.advance(driver.world.now);
    if (!pacer.hasLimits && travel.shown.highlights.length > 0) this.processEvents();
    // Play in slices. Each ends as soon as something may change the rate, which is then decided again.
    let remainingMs = wallMs;
    while (remainingMs > 0 && !mustEnd()) {
      const { rate, hasCallers } = pacer;
      const { now: from, nextEventAt } = travel.shown;
      const slice = this.#wholeMicros(pacer.slice(remainingMs, from, nextEventAt));
      const until = Math.max(from, Math.min(from + slice, last, this.pauseAt ?? last));
      let hasPacingEvent = false;
      const stopOn = this.#stopPredicate(breakpoints, () => {
        hasPacingEvent = true;
      });
      const stopWhen = this.#newHighlightTest();
      const mustRepace = (): boolean => hasPacingEvent || stopWhen() || pacer.hasCallers !== hasCallers;
      Object.assign(driver, { stopOn, stopWhen });
      if (travel.isPast) travel.playPast(Math.min(until, from + PLAY_SLICE), { stopWhen, ...(stopOn && { stopOn }) });
      else await driver.advance(until, () => mustEnd() || mustRepace() || breakpoints.isMet, PLAY_SLICE);
      Object.assign(driver, { stopOn: undefined, stopWhen: undefined });
      if (this.#pauseAtBreakpoint() || this.#pauseIfDue()) break;
      const { now } = travel.shown;
      remainingMs -= Math.max((now - from) / (1000 * rate), 1e-6);
      if (now === from && !mustRepace()) break;
      this.processEvents();
    }
    return wallMs - Math.max(0, remainingMs);
  }

  /** Returns a test for what changes the pace without an event: a new highlight. */
  #newHighlightTest(): () => boolean {
    const { pacer } = this.#host;
    const { shown } = this.loaded.travel;
    const { highlightCount } = shown;
    const { watchesStories } = pacer;
    return () => watchesStories && shown.highlightCount !== highlightCount;
  }

  /** Advances virtual time as fast as possible. A breakpoint ends it early. */
  async advance(seconds: number, breakpoints = this.#host.breakpoints): Promise<AdvanceResult> {
    const { platform, pacer } = this.#host;
    const { travel, driver } = this.loaded;
    this.stopFollowing();
    // Typed input comes first, even if the command code is still loading.
    await this.loaded.typed();
    const startedAt = platform.wallNow();
    const from = travel.shown.now;
    const until = from + Math.round(seconds * 1e6);
    const lookBack = until - LOOK_BACK;
    let events = 0;
    let publishAt = startedAt + ADVANCE_BUDGET_MS;
    while (travel.shown.now < until) {
      const { stopOn } = breakpoints;
      driver.stopOn = stopOn;
      const isOver = (): boolean => platform.wallNow() >= publishAt || breakpoints.isMet;
      if (travel.isPast)
        travel.playPast(Math.min(until, travel.shown.now + ADVANCE_SLICE, driver.world.now), {
          ...(stopOn && { stopOn }),
        });
      else events += await driver.advance(travel.shown.now < lookBack ? lookBack : until, isOver, ADVANCE_SLICE);
      driver.stopOn = undefined;
      travel.saveCheckpoint(() => platform.wallNow(), travel.shown.now === lookBack);
      const isStopped = this.#pauseAtBreakpoint() || breakpoints.isMet;
      this.#collectEvents();
      // The pages are updated only in the past, at the end, or once the wall-time budget is used up.
      if (!isStopped && !travel.isPast && travel.shown.now < until && platform.wallNow() < publishAt) continue;
      this.#updatePace(false);
      this.publisher.publish();
      await this.#host.syncFollower();
      if (isStopped) break;
      if (travel.shown.now < until) await platform.turn();
      publishAt = platform.wallNow() + ADVANCE_BUDGET_MS;
    }
    pacer.tick(platform.wallNow());
    return {
      virtualSeconds: (travel.shown.now - from) / 1e6,
      wallSeconds: (platform.wallNow() - startedAt) / 1000,
      events,
    };
  }

  /** Advances until a condition is met, ignoring breakpoints. Returns false if `seconds` pass first. */
  async waitFor(condition: string, seconds: number): Promise<boolean> {
    const awaited = new Breakpoints();
    awaited.set([condition]);
    if (holdsNow(condition, this.loaded.travel.shown.snapshot())) return true;
    await this.advance(seconds, awaited);
    return awaited.isMet;
  }

  /** Advances to the next event and returns it, or null if there is none within `STEP_LIMIT`. */
  async step(): Promise<TraceEvent | null> {
    const { travel, driver } = this.loaded;
    this.stopFollowing(false);
    const limit = travel.shown.now + STEP_LIMIT;
    if (travel.isPast) {
      const before = travel.shown.lastEventId;
      travel.playPast(Math.min(limit, driver.world.now), { toNextEvent: true });
      this.#movedInTime();
      return driver.world.event(before + 1) ?? null;
    }
    for (;;) {
      // The driver does nothing when asked for the present moment, even if a queue event is due then.
      const next = Math.max(driver.world.now + 1, Math.min(driver.world.nextEventAt ?? limit, limit));
      await driver.advance(next);
      const [event] = this.#collectEvents();
      if (event || driver.world.now >= limit) return event ?? null;
    }
  }

  /** Shows this time, by advancing or rewinding. */
  async seekTo(at: Micros): Promise<void> {
    const { travel, driver } = this.loaded;
    if (at < travel.shown.now) {
      travel.look({ at });
      this.#movedInTime();
    }
    if (travel.isPast) {
      travel.playPast(Math.min(at, driver.world.now));
      if (!travel.isPast) this.#movedInTime();
    }
    if (!travel.isPast) await driver.advance(at, undefined, ADVANCE_SLICE);
    this.processEvents();
    travel.saveCheckpoint(() => this.#host.platform.wallNow());
    this.publisher.publish();
  }

  /** Returns a predicate that stops at breakpoints, at the events of stories, and at the end of a wait. */
  #stopPredicate({ stopOn }: Breakpoints, note: () => void): AdvanceOptions['stopOn'] {
    const { pacer } = this.#host;
    const { watchesStories, isSkipping: skips } = pacer;
    const hasStory = this.#hasStory;
    if (!skips && !watchesStories) return stopOn;
    return (event) => {
      const hasPacingEvent = (skips && isNotable(event)) || (watchesStories && concernsStories(event, hasStory));
      if (hasPacingEvent) note();
      return (stopOn?.(event) ?? false) || hasPacingEvent;
    };
  }

  /** Pauses and returns true if a breakpoint has been hit. */
  #pauseAtBreakpoint(): boolean {
    const stopped = this.#host.breakpoints.take();
    if (!stopped) return false;
    this.#host.pacer.pause();
    this.#host.timeChanged();
    this.#host.post({ type: 'stopped', ...stopped });
    return true;
  }

  /** Pauses and returns true if `pauseAt` has been reached. */
  #pauseIfDue(): boolean {
    if (this.pauseAt === null || this.loaded.travel.shown.now < this.pauseAt) return false;
    this.pauseAt = null;
    this.#host.pacer.pause();
    this.#host.timeChanged();
    return true;
  }

  /** At slow rates a tick is worth less than a microsecond; fractions add up. */
  #wholeMicros(micros: number): number {
    const exact = micros + this.#fraction;
    const whole = Math.floor(exact);
    this.#fraction = exact - whole;
    return whole;
  }

  /** Resets the hosts' clocks to the wall clock, from which they drift during a pause or at another speed. */
  alignClock(): void {
    const unixNow = this.#host.platform.unixNow?.();
    if (unixNow === undefined) return;
    const { world } = this.loaded.driver;
    const epoch = Math.round(unixNow - world.now / 1000);
    if (Math.abs(epoch - world.epochMs) > CLOCK_TOLERANCE_MS) world.epochMs = epoch;
  }

  // --- a followed request ---------------------------------------------------------------------------------------------------

  get followed(): FollowedRequest | null {
    return this.#followed;
  }

  /** Plays a request's story, or pauses at `ms` of it. */
  follow(replayed: ReplayedRequest, ms?: number): void {
    const { pacer, platform } = this.#host;
    this.#followed = new FollowedRequest(replayed, this.#followed?.wasPlaying ?? pacer.isMeantToPlay);
    pacer.tick(platform.wallNow());
    this.seekStory(ms ?? 0, ms === undefined);
  }

  /** Moves within the followed request, by a step or to a time in ms. Returns the virtual time that is then shown. */
  seekStory(to: number | 'previous' | 'next', plays = false): Micros {
    const followed = this.#followed;
    if (followed?.isOver && to === 'next') this.stopFollowing();
    else if (followed) {
      if (typeof to === 'number') followed.ms = to;
      else followed.step(to);
      this.#host.pacer.playIf(plays);
      this.#host.timeChanged();
    }
    this.publisher.publish();
    return this.publisher.timeState.now;
  }

  /** Shows the moment from which the request was followed. */
  stopFollowing(plays = this.#followed?.wasPlaying ?? false): void {
    if (!this.#followed) return;
    this.#followed = null;
    this.#host.pacer.playIf(plays);
    this.#host.timeChanged();
    this.#host.wake();
  }

  #tickStory(followed: FollowedRequest, wallMs: number): void {
    const { pacer } = this.#host;
    const { snapshot, isOver } = followed;
    this.publisher.flushTerminals();
    if (!pacer.playing) return;
    if (isOver) return this.stopFollowing(true);
    if (followed.play(wallMs * storyRate(pacer.speed), pacer.stepByStep)) {
      if (followed.isOver) pacer.pause();
      else pacer.pauseAtStep();
    }
    if (!pacer.playing || followed.snapshot !== snapshot) this.#host.timeChanged();
  }

  // --- moments --------------------------------------------------------------------------------------------------------------

  /** Seeks to a target and pauses there. `startsOver` also begins a branch there. Returns the time that is shown. */
  look(target: LookTarget | Target, startsOver = false): Micros {
    const { travel } = this.loaded;
    const { pacer } = this.#host;
    this.stopFollowing();
    this.#collectEvents();
    if (target === 'now') this.seekToLive();
    else {
      if (!travel.isPast) this.loaded.wasPlaying = pacer.isMeantToPlay;
      pacer.pause();
      const { lastEventId } = travel.shown;
      if (target === 'back') travel.look({ before: lastEventId });
      else if (target === 'command') travel.look({ before: lastCommand(travel.branch.world, lastEventId) });
      else travel.look(target);
    }
    this.#movedInTime();
    if (startsOver) this.branchFromHere({ isAnnounced: false });
    this.publisher.publish();
    return travel.shown.now;
  }

  /** Returns to the live end, and resumes if time was running before. */
  seekToLive(): void {
    const { travel, wasPlaying } = this.loaded;
    this.stopFollowing();
    if (!travel.isPast) return;
    travel.lookNow();
    this.#host.pacer.playIf(wasPlaying);
    this.#movedInTime();
  }

  /** Called before an input. In the past it starts a branch: programs move to it, and their pending requests fail. */
  branchFromHere({ isAnnounced = true } = {}): void {
    const { travel, driver, terminals } = this.loaded;
    this.stopFollowing();
    if (!travel.isPast) return;
    const { lastEventId } = travel.shown;
    travel.shown.takeEvents();
    const { id, world } = travel.fork();
    driver.rebind(world);
    terminals?.powerMayHaveChanged();
    if (isAnnounced) terminals?.noteAll(t`rewound to ${(world.now / 1e6).toFixed(1)} s; this is now branch ${id}`);
    this.#movedInTime();
    this.publisher.showBranch(lastEventId, !isAnnounced);
  }

  /** Shows the live end of another branch. Throws `CallError` if there is no such branch. */
  switchTo(id: number): void {
    const { travel, driver, terminals } = this.loaded;
    const before = travel.branch;
    const branch = travel.switchTo(id);
    if (!branch) throw new CallError(t`there is no branch ${id}`);
    if (branch === before) return this.#movedInTime();
    driver.rebind(branch.world);
    terminals?.powerMayHaveChanged();
    terminals?.noteAll(t`back on branch ${id}, at ${(branch.world.now / 1e6).toFixed(1)} s`);
    this.#host.pacer.pause();
    this.#movedInTime();
    this.publisher.showBranch(travel.lastCommonEvent(before, branch));
  }

  /** Begins a branch at a position of another, applies recorded inputs up to `until`, and plays on from there. */
  repeat(parent: number, position: Position, inputs: readonly RecordedInput[], until: Micros): void {
    const { travel, driver, terminals } = this.loaded;
    this.#collectEvents();
    const before = travel.branch;
    const branch = travel.restoreBranch(parent, position, inputs);
    new Replayer(branch.world, inputs).playTo(until);
    branch.world.takeEvents();
    driver.rebind(branch.world);
    terminals?.powerMayHaveChanged();
    this.#host.pacer.play();
    this.#movedInTime();
    this.publisher.showBranch(travel.lastCommonEvent(before, branch), true);
    this.publisher.publish();
  }

  /** Moves the programs and the pages to the branch with which `rewrite` has replaced the current one. */
  continueOnRewritten(rewrite: () => void): void {
    const { travel, driver, terminals, actions } = this.loaded;
    this.#collectEvents();
    rewrite();
    const { world, recording, resumedAfter } = travel.branch;
    for (const input of newFuture(world)) recording.apply(world, input);
    world.takeEvents();
    driver.rebind(world);
    terminals?.powerMayHaveChanged();
    actions.jumps++;
    this.loaded.lecture?.leave();
    // Pause while the user holds back Raft messages, or agents and requests would time out.
    if (world.snapshot().raftHold) this.#host.pacer.pause();
    this.#movedInTime();
    this.publisher.showBranch(resumedAfter);
  }

  /** Resets what depends on the shown moment, after a seek or a change of branch. */
  #movedInTime(): void {
    this.#followed = null;
    this.loaded.checks = new LiveInvariants();
    this.publisher.forgetFrame();
    this.#resetPace();
    for (const page of this.#host.pages) page.timeChanged = true;
    this.#host.wake();
  }

  /** Updates the pace for the time that is shown. The wall time spent on getting there is not caught up. */
  #resetPace(): void {
    const { pacer, isLed, platform } = this.#host;
    if (!isLed) pacer.noteSeek();
    this.#fraction = 0;
    this.#updatePace(false);
    if (!isLed) pacer.tick(platform.wallNow());
  }

  /** Tells the pacer about the shown state. In step-by-step mode, a new caption pauses time if `mayPause` is set. */
  #updatePace(mayPause: boolean): void {
    const { pacer, isLed } = this.#host;
    const snapshot = this.publisher.frameSnapshot();
    const { rate } = pacer;
    pacer.setLimits(limitsIn(snapshot, pacer), this.#host);
    if (pacer.rate !== rate) this.#host.timeChanged();
    const { pacing, story } = this.diagnose(snapshot);
    this.#isPacing = this.#hasStory;
    if (isLed || !pacer.followStory(pacing)) return;
    const isStop = pacer.stepByStep || (pacer.stepByDecision && story && isAtDecision(story));
    if (mayPause && isStop) pacer.pauseAtStep();
    this.#host.timeChanged();
  }

  /** Collects the new events, and updates the pace if one of them may have changed it. */
  processEvents(): void {
    const { pacer, platform } = this.#host;
    const { travel } = this.loaded;
    const newest = this.#collectEvents();
    const newEvents = travel.isPast ? travel.shown.takeEvents() : newest;
    if (newEvents.some(isNotable)) pacer.noteEvent(platform.wallNow());
    const matters = (event: TraceEvent): boolean => canChangeLeader(event) || concernsStories(event, false);
    const isLimited = pacer.hasLimits || travel.shown.highlights.length > 0;
    if (isLimited || this.#isPacing || this.#hasStory || newEvents.some(matters)) this.#updatePace(true);
  }

  #collectEvents(): TraceEvent[] {
    const newEvents = this.loaded.driver.world.takeEvents();
    for (const page of this.#host.pages) page.note(newEvents);
    noteEvents(this.loaded.driver.world, newEvents);
    return newEvents;
  }

  /** Diagnoses a snapshot of the shown moment, and notes its outages and its story. */
  diagnose(snapshot: Snapshot): DiagnosisResult {
    const { shown, isPast, branch } = this.loaded.travel;
    const diagnosis = diagnose(shown, snapshot);
    if (!isPast) noteOutages(branch, diagnosis.findings);
    this.#storySince = diagnosis.story && diagnosis.story.phase.is !== 'recap' ? diagnosis.story.startedAt : null;
    return diagnosis;
  }

  get #hasStory(): boolean {
    return this.#storySince !== null;
  }
}

/** Finds the last command, click or fault up to an event. */
function lastCommand(world: World, upTo: EventId): EventId {
  let last = 0;
  for (const { id, kind } of world.events()) if (id <= upTo && kind.startsWith('input.')) last = id;
  return last;
}

/** Only these kinds of event change the leader. */
const LEADERSHIP_EVENT_KINDS = ['raft.', 'manager.', 'machine.', 'daemon.', 'swarm.', 'input.fault'];
const canChangeLeader = ({ kind }: TraceEvent): boolean =>
  LEADERSHIP_EVENT_KINDS.some((start) => kind.startsWith(start));
