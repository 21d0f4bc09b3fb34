/**
 * Tracks what one page has received. Snapshots are sent as deltas, and only after the page has drawn the previous one.
 * A slow page gets fewer snapshots and never holds up another page.
 *
 * "News" (events, a new playback state, a new Undo state) is sent at once. While time plays, "routine" changes such as
 * heartbeats are gathered for the page's `pace.routineMs`. A cluster is "calm" if only its time has changed.
 */
import { deepEqual } from '../../lib/deep-equal.ts';
import { NO_BEATS } from '../../protocol/beat.ts';
import { NO_COMMANDS } from '../../protocol/command-report.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import { NO_OUTAGES } from '../../protocol/outage-span.ts';
import { NO_REQUESTS } from '../../protocol/request-history.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { NOTHING_TO_UNDO, type UndoState } from '../../protocol/undo.ts';
import type { SnapshotPace, TimeState, WorkerMessage } from '../../protocol/worker-messages.ts';
import { pastActions } from '../../sandbox/history/past-actions.ts';
import type { Branch } from '../../sandbox/history/time-travel.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { WorldDriver } from '../../sandbox/simulation/world-driver.ts';
import { PageNetwork } from './page-network.ts';
import { diffSnapshots, isTimeOnlyDelta } from './snapshot-delta.ts';

/** The most events sent with one snapshot. The page can request the rest. */
const MAX_EVENTS = 2_000;

/** A snapshot in which only the time changed is sent at most this often. The page's clock runs by itself in between. */
const CLOCK_MS = 100;

/** A wall time in milliseconds, and the virtual time that it showed. */
interface Moment {
  wall: number;
  now: Micros;
}

export class PageView {
  readonly post: (message: WorkerMessage) => void;
  /** The page's browser requests and load generators. Null until a cluster is loaded. */
  network: PageNetwork | null = null;
  /** The sequence number of the last snapshot that the page has drawn. */
  drawn = 0;
  pace: SnapshotPace | undefined;
  #isHurried = false;
  /** True if the page has not received the latest playback state. */
  timeChanged = false;
  /** The number of the page's latest playback request. */
  timeRequest = 0;
  #sequence = 0;
  #published: Snapshot | null = null;
  /** The number of executed events and the wall time at the last publish. */
  #publishedAt = { executed: 0, wall: 0 };
  /** True if the last look at the cluster found no change but that of its time. */
  #wasCalm = false;
  /** The moment from which the interval for routine changes counts: the last delta, or the first change after a calm. */
  #routineSince: Moment = { wall: 0, now: 0 };
  #outages = NO_OUTAGES;
  #beats = NO_BEATS;
  #done: Branch['actions']['done'] | null = null;
  #requests = NO_REQUESTS.groups;
  #undo = { state: NOTHING_TO_UNDO, isSent: true };
  #unsentEvents: TraceEvent[] = [];

  constructor(post: (message: WorkerMessage) => void) {
    this.post = post;
  }

  /** Attaches the page to a simulation, starting from this snapshot. */
  begin(driver: WorldDriver, snapshot: Snapshot, executed: number, wall: number): void {
    const network = new PageNetwork(driver, (message) => {
      if (this.network === network) this.post(message);
    });
    this.network = network;
    this.drawn = this.#sequence;
    this.#published = snapshot;
    this.#outages = NO_OUTAGES;
    this.#beats = NO_BEATS;
    this.#done = null;
    this.#requests = NO_REQUESTS.groups;
    this.#publishedAt = { executed, wall };
    this.#routineSince = { wall, now: snapshot.now };
    this.#unsentEvents = [];
    this.#undo = { state: NOTHING_TO_UNDO, isSent: true };
  }

  /** A change travels with the next delta, so that the page never sees it beside an older snapshot. */
  noteUndo(state: UndoState): void {
    if (!deepEqual(state, this.#undo.state)) this.#undo = { state, isSent: false };
  }

  /** Queues events for the next snapshot. */
  note(events: readonly TraceEvent[]): void {
    this.#unsentEvents.push(...events);
    if (this.#unsentEvents.length > MAX_EVENTS) this.#unsentEvents.splice(0, this.#unsentEvents.length - MAX_EVENTS);
  }

  /** Drops the queued events after a switch of branch. Returns the id of the last event that the page may keep. */
  leaveBranch(lastCommon: EventId): EventId {
    const [unsent] = this.#unsentEvents.splice(0);
    return unsent ? Math.min(lastCommon, unsent.id - 1) : lastCommon;
  }

  /** Sends the changes to the branch's actions, beats, outages and requests. */
  showHistory(branch: Branch): void {
    const { world, actions } = branch;
    const [beats, outages] = [branch.beatLog.beats, branch.outages.spans];
    if (actions.done !== this.#done) this.post({ type: 'past-actions', actions: pastActions(branch) });
    this.#done = actions.done;
    if (beats !== this.#beats) {
      const keep = sharedStart(beats, this.#beats);
      if (keep < Math.max(beats.length, this.#beats.length))
        this.post({ type: 'beats', keep, beats: beats.slice(keep) });
      this.#beats = beats;
    }
    if (outages !== this.#outages) this.post({ type: 'outages', outages });
    this.#outages = outages;
    const { interval, groups } = world.requestHistory;
    const keep = sharedStart(groups, this.#requests);
    if (keep === groups.length && keep === this.#requests.length) return;
    this.post({ type: 'requests', interval, keep, groups: groups.slice(keep) });
    this.#requests = [...groups];
  }

  /** Ignores the intervals of `pace` for the next delta, because the page has asked for something and may wait. */
  hurry(): void {
    this.#isHurried = true;
  }

  /** Returns true if the page is ready for another snapshot and something may have changed. */
  wantsSnapshot(world: World, wall: number, isPlaying: boolean): boolean {
    if (this.drawn < this.#sequence || !this.#published) return false;
    // Command reports are compared directly, because a refused command may cause no event and take no time.
    if (this.#isNews || world.commands !== (this.#published.commands ?? NO_COMMANDS)) return true;
    if (isPlaying && this.#isWithin('routineMs', this.#routineSince, { wall, now: world.now })) return false;
    if (world.executed !== this.#publishedAt.executed) return true;
    this.#wasCalm = true;
    return !this.#canWait(wall, world.now, isPlaying) && world.now !== this.#published.now;
  }

  /** Like `wantsSnapshot`, for a cluster that stands still. */
  get wantsNews(): boolean {
    return this.drawn >= this.#sequence && this.#published !== null && this.#isNews;
  }

  /**
   * Sends the history and a delta, unless only the time has changed and the last one is recent. A routine change that
   * ends a calm waits for those that follow it, since each delta costs the page a frame.
   */
  publish(next: Snapshot, branch: Branch, executed: number, wall: number, time: TimeState): void {
    const delta = diffSnapshots(this.#published!, next);
    const moment = { wall, now: next.now };
    const isRoutine = time.playing && !this.#isNews && !delta.commands;
    const isCalm = isRoutine && isTimeOnlyDelta(delta);
    const endsCalm = isRoutine && this.#wasCalm && !isCalm;
    this.#wasCalm = isCalm;
    if (endsCalm && this.pace && !this.#isHurried) {
      this.#routineSince = moment;
      return;
    }
    this.showHistory(branch);
    this.#publishedAt.executed = executed;
    if (isCalm && this.#canWait(wall, next.now, time.playing)) return;
    this.#publishedAt.wall = wall;
    this.#routineSince = moment;
    this.#published = next;
    const events = this.#unsentEvents;
    this.#unsentEvents = [];
    this.timeChanged = false;
    this.#isHurried = false;
    this.#sequence++;
    const undo = !this.#undo.isSent && { undo: this.#undo.state };
    this.#undo.isSent = true;
    this.post({ type: 'delta', sequence: this.#sequence, delta, events, time, timeRequest: this.timeRequest, ...undo });
  }

  get #isNews(): boolean {
    return this.#unsentEvents.length > 0 || this.timeChanged || !this.#undo.isSent;
  }

  /** Returns true if a delta in which only the time has changed may be put off. */
  #canWait(wall: number, now: Micros, isPlaying: boolean): boolean {
    const last = { wall: this.#publishedAt.wall, now: this.#published!.now };
    return isPlaying && (wall - last.wall < CLOCK_MS || this.#isWithin('clockMs', last, { wall, now }));
  }

  /**
   * Returns true if two moments are closer than this interval of the page's `pace`. Virtual time counts too, so
   * that fast time and jumps are not held back.
   */
  #isWithin(limit: keyof SnapshotPace, from: Moment, to: Moment): boolean {
    if (this.#isHurried) return false;
    return Math.max(to.wall - from.wall, (to.now - from.now) / 1000) < (this.pace?.[limit] ?? 0);
  }
}

/** Counts the items with which both lists begin. */
function sharedStart<Item>(a: readonly Item[], b: readonly Item[]): number {
  let count = 0;
  while (count < a.length && a[count] === b[count]) count++;
  return count;
}
