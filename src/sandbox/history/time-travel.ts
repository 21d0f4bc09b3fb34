/**
 * Rewinding and branching. A run is stored as checkpoints and inputs, so any earlier time can be shown. An input in the
 * past starts a new branch and keeps the original. The page shows either the live end of a branch, where the simulation
 * advances, or a replay of its past.
 */

import { OutageLog } from '../../diagnosis/outage-log.ts';
import type { AdvanceOptions } from '../../engine/cluster.ts';
import type { EventId, Micros } from '../../protocol/events.ts';
import type { Start } from '../../protocol/start.ts';
import type { BranchView, LookTarget } from '../../protocol/worker-messages.ts';
import { type RecordedRun, recordedRun } from '../simulation/recorded-run.ts';
import { newFuture, type Position, type RecordedInput, Replayer, SessionRecording } from '../simulation/recording.ts';
import { formedWithOf, restoreWorld, type World } from '../simulation/world.ts';
import { type ActionLog, actionsUpTo, NO_ACTIONS } from './action-log.ts';
import { BeatLog } from './beat-log.ts';
import { Checkpoints, type StoredCheckpoint, stored } from './checkpoints.ts';

/** One line of history. */
export interface Branch {
  readonly id: number;
  /** The parent branch and the fork position, which an Undo can move back. Null for the first branch. */
  from: (Position & { readonly branch: number; readonly lastEvent: EventId }) | null;
  /** The simulation at the branch's live end. */
  readonly world: World;
  readonly recording: SessionRecording;
  readonly checkpoints: Checkpoints;
  readonly outages: OutageLog;
  readonly beatLog: BeatLog;
  /** The last event that `world` had when it became this branch's. */
  readonly resumedAfter: EventId;
  actions: ActionLog;
}

/** Where to seek. `before` is the last position at which that event had not happened yet. */
export type Target = Exclude<LookTarget, string> | { position: Position };

/** Stop conditions for replaying the past. */
export interface PlayOptions extends Pick<AdvanceOptions, 'stopWhen' | 'stopOn'> {
  /** Stops just after the next trace event. */
  toNextEvent?: boolean;
}

/** A seek that has to replay twice as much leaves a checkpoint this long before its target. */
const NEARBY: Micros = 1_500_000;
/** A step back by one trace event leaves it this many events before its target. */
const NEARBY_EVENTS = 100;

export class TimeTravel {
  readonly #branches: Branch[];
  #current: Branch;
  #past: Replayer | null = null;
  /** A checkpoint just before the playhead. Without it, each position of a backward drag would repeat a long replay. */
  #nearby: { branch: Branch; kept: StoredCheckpoint } | null = null;

  /**
   * `inputs` are the ones that a `Replayer` applies next. `shared` holds the branches of another instance (see
   * `forComparison`).
   */
  constructor(
    start: Start | null,
    world: World,
    inputs: readonly RecordedInput[] = [],
    shared?: { branches: Branch[]; branch: Branch },
  ) {
    if (shared) {
      this.#branches = shared.branches;
      this.#current = shared.branch;
      return;
    }
    if (!start) throw new Error('a course of the world needs its start');
    const formation = { ...start, ...formedWithOf(world) };
    const recording = new SessionRecording(formation, inputs);
    const history = Checkpoints.startingAt(formation, world);
    this.#current = {
      id: 1,
      from: null,
      world,
      recording,
      checkpoints: history,
      outages: new OutageLog(world.now),
      beatLog: new BeatLog(world),
      resumedAfter: world.lastEventId,
      actions: NO_ACTIONS,
    };
    this.#branches = [this.#current];
  }

  /** Returns a second view of the same branches that shows branch `id`, or null if there is no such branch. */
  forComparison(id: number): TimeTravel | null {
    const branch = this.#branches.find((one) => one.id === id);
    if (!branch) return null;
    return new TimeTravel(null, branch.world, [], { branches: this.#branches, branch });
  }

  /** The branch that is shown. */
  get branch(): Branch {
    return this.#current;
  }

  /** In order of their ids. */
  get branches(): readonly Branch[] {
    return this.#branches;
  }

  /** The simulation that is shown: the live one or a replay. */
  get shown(): World {
    return this.#past?.world ?? this.#current.world;
  }

  /** True while an earlier time is shown. */
  get isPast(): boolean {
    return this.#past !== null;
  }

  /** The position that is shown. */
  get position(): Position {
    const { world, recording } = this.#current;
    return this.#past?.position ?? { at: world.now, executed: world.executed, inputs: recording.inputs.length };
  }

  /** The history up to the position that is shown. Null if the recording has overflowed. */
  get run(): RecordedRun | null {
    const { recording, checkpoints } = this.#current;
    const { at: end, inputs } = this.position;
    return recording.complete
      ? recordedRun(recording.inputs.slice(0, inputs), end, (at) => checkpoints.before(at))
      : null;
  }

  views(): BranchView[] {
    return this.#branches.map(({ id, from, world }) => ({
      id,
      from: from && { branch: from.branch, at: from.at },
      end: world.now,
    }));
  }

  /** Takes a checkpoint of the live end if one is due. */
  saveCheckpoint(wallNow: () => number, isWanted = false): void {
    const { checkpoints: history, recording, world } = this.#current;
    if (recording.complete) history.saveCheckpoint(world, recording.inputs.length, wallNow, isWanted);
  }

  /** Seeks to a target. A target at or after the live end shows the live end. */
  look(target: Target): void {
    const { world, checkpoints: history } = this.#current;
    if ('position' in target) return this.#lookAtPosition(target.position);
    if ('at' in target) {
      if (target.request && target.at <= world.now) {
        const replayer = this.#from(history.before(target.request.sentAt - 1), target.request.sentAt - 1);
        replayer.world.inspectFlow(target.request.flow);
        return replayer.playTo(target.at);
      }
      if (target.at >= world.now) this.lookNow();
      else this.#seek(Math.max(target.at, history.first.at));
      if (target.upTo !== undefined && this.shown.lastEventId > target.upTo) this.look({ before: target.upTo + 1 });
      return;
    }
    if ('event' in target) {
      if (target.event >= world.lastEventId) return this.lookNow();
      return this.#from(this.#checkpointBefore(target.event + 1), null).playToEvent(target.event, world.now);
    }
    const position = this.#lastBefore(target.before);
    this.#from(this.#checkpointBefore(target.before), null).playToPosition(position);
  }

  /** Returns the simulation at a moment of a branch, or else of the current one, and leaves the playhead where it is. */
  worldAt({ now, eventCount, branch }: { now: Micros; eventCount: EventId; branch?: number }): World {
    const other = this.forComparison(branch ?? this.#current.id) ?? this.forComparison(this.#current.id)!;
    other.look({ at: now, upTo: eventCount });
    return other.shown;
  }

  /** Returns a copy of the current branch at a position. */
  copyAt(position: Position): World {
    return replayUpTo(this.#current, position).world;
  }

  #lookAtPosition(position: Position): void {
    this.lookNow();
    if (isBefore(position, this.position)) this.#past = replayUpTo(this.#current, position);
  }

  #seek(at: Micros): void {
    const branch = this.#current;
    const regular = branch.checkpoints.before(at);
    const nearby = this.#nearby?.branch === branch ? this.#nearby.kept : regular;
    const shown = this.#past;
    const replayer = this.#from(nearby.at <= at && nearby.at > regular.at ? nearby : regular, at);
    const { world } = replayer;
    // A single jump from the live end needs none.
    if (shown && replayer !== shown && at - world.now > 2 * NEARBY && !world.isLarge) {
      replayer.playTo(at - NEARBY);
      this.#nearby = { branch, kept: stored(world, replayer.position.inputs, world.checkpoint()) };
    }
    replayer.playTo(at);
  }

  /** Returns to the live end. */
  lookNow(): void {
    this.#past = null;
  }

  /**
   * Replays the past up to `until`, or to just after its next trace event. The replay ends when it reaches the live
   * end.
   */
  playPast(until: Micros, { toNextEvent = false, ...stops }: PlayOptions = {}): void {
    const { world } = this.#current;
    const replayer = this.#past;
    if (!replayer) return;
    if (toNextEvent) replayer.playToEvent(replayer.world.lastEventId + 1, until);
    else replayer.playTo(until, stops);
    if (replayer.world.executed >= world.executed && replayer.world.now >= world.now) this.lookNow();
  }

  /** Starts a new branch at the position that is shown. */
  fork(): Branch {
    const past = this.#past;
    if (!past) return this.#current;
    const branch = this.#addBranch(this.#current, past);
    const { world, recording } = branch;
    world.inspectFlow(null);
    for (const input of newFuture(world)) recording.apply(world, input);
    return branch;
  }

  /**
   * Recreates a saved branch and shows it. Without `executed`, the fork is found by time. `inputs` are the ones that a
   * `Replayer` applies to the branch next.
   */
  restoreBranch(parentId: number, position: LoosePosition, inputs: readonly RecordedInput[] = []): Branch {
    const parent = this.#branches.find(({ id }) => id === parentId);
    if (!parent) throw new Error(`there is no branch ${parentId}`);
    return this.#addBranch(parent, replayUpTo(parent, position), inputs);
  }

  #addBranch(parent: Branch, replayer: Replayer, inputs: readonly RecordedInput[] = []): Branch {
    const from = { ...replayer.position, branch: parent.id, lastEvent: replayer.world.lastEventId };
    return this.#show({ ...continuation(parent, replayer, inputs), id: this.#branches.length + 1, from });
  }

  /**
   * Replaces the current branch by its part up to a position. `inputs` are the ones that a `Replayer` applies next.
   * Branches that forked later keep their own history, and now fork here.
   */
  cutAt(position: Position, inputs: readonly RecordedInput[] = []): Branch {
    const whole = this.#current;
    const replayer = replayUpTo(whole, position);
    const branch = this.#show({ ...continuation(whole, replayer, inputs), id: whole.id, from: whole.from });
    for (const one of this.#branches)
      if (one.from && (one === branch || one.from.branch === branch.id) && isBefore(position, one.from))
        one.from = { ...position, branch: one.from.branch, lastEvent: branch.resumedAfter };
    return branch;
  }

  #show(branch: Branch): Branch {
    this.#branches[branch.id - 1] = branch;
    this.#current = branch;
    this.#past = null;
    return branch;
  }

  /** Shows the live end of another branch. Returns null if there is no such branch. */
  switchTo(id: number): Branch | null {
    const branch = this.#branches.find((one) => one.id === id);
    if (!branch) return null;
    this.#current = branch;
    this.#past = null;
    return branch;
  }

  /** The newest event that two branches have in common. */
  lastCommonEvent(a: Branch, b: Branch): EventId {
    const lineA = this.#line(a);
    const lineB = this.#line(b);
    for (const [id, last] of lineA) {
      const other = lineB.get(id);
      if (other !== undefined) return Math.min(last, other);
    }
    return 0;
  }

  /** Maps a branch and its ancestors, in that order, to the last event that the branch inherits from each. */
  #line(branch: Branch): Map<number, EventId> {
    const line = new Map<number, EventId>();
    let last = Number.POSITIVE_INFINITY;
    for (
      let next: Branch | undefined = branch;
      next;
      next = this.#branches.find(({ id }) => id === next?.from?.branch)
    ) {
      line.set(next.id, last);
      last = Math.min(last, next.from?.lastEvent ?? last);
    }
    return line;
  }

  /**
   * Returns the replay to continue: the shown one if it is on the way to `at`, otherwise one restored from the
   * checkpoint.
   */
  #from(kept: StoredCheckpoint, at: Micros | null): Replayer {
    const shown = this.#past;
    if (shown && at !== null && shown.world.now <= at && shown.world.now >= kept.at) return shown;
    const replayer = new Replayer(restoreWorld(kept.checkpoint), this.#current.recording.inputs, kept.inputs);
    this.#past = replayer;
    return replayer;
  }

  /** Returns the latest checkpoint before a trace event, which may be the nearby one. */
  #checkpointBefore(event: EventId): StoredCheckpoint {
    const regular = this.#current.checkpoints.beforeEvent(event);
    const nearby = this.#nearby?.branch === this.#current ? this.#nearby.kept : regular;
    return nearby.lastEvent < event && isBefore(regular, nearby) ? nearby : regular;
  }

  /**
   * Returns the position just before a trace event. That is known only once the event has happened, so showing it takes
   * a second replay. A long first one therefore leaves a checkpoint nearby, which also serves the next steps back.
   */
  #lastBefore(event: EventId): Position {
    const branch = this.#current;
    const kept = this.#checkpointBefore(event);
    const replayer = new Replayer(restoreWorld(kept.checkpoint), branch.recording.inputs, kept.inputs);
    const { world } = replayer;
    const nearbyAt = branch.world.event(event - NEARBY_EVENTS)?.at ?? 0;
    let mayLeaveCheckpoint = nearbyAt > kept.at;
    let position: Position;
    do {
      position = replayer.position;
      if (mayLeaveCheckpoint && (world.nextEventAt ?? nearbyAt) >= nearbyAt) {
        mayLeaveCheckpoint = false;
        // A checkpoint costs about as much as replaying one queue event per unit of size.
        if (world.executed - kept.executed > world.size)
          this.#nearby = { branch, kept: stored(world, position.inputs, world.checkpoint()) };
      }
    } while (replayer.step(branch.world.now) && world.lastEventId < event);
    return position;
  }
}

/** Without `executed`, the position is found by time. */
type LoosePosition = Omit<Position, 'executed'> & { executed?: number };

/** Compares two positions of one line of history. */
export const isBefore = (a: Position, b: Position): boolean =>
  a.at < b.at || a.executed < b.executed || a.inputs < b.inputs;

function replayUpTo({ recording, checkpoints }: Branch, { at: saved, inputs, executed }: LoosePosition): Replayer {
  // In a replay by time, the last input may have come later than saved.
  const at = Math.max(saved, recording.inputs[inputs - 1]?.at ?? 0);
  const kept = checkpoints.upTo({ at, inputs, executed: executed ?? Number.POSITIVE_INFINITY }).before(at);
  const replayer = new Replayer(restoreWorld(kept.checkpoint), recording.inputs, kept.inputs);
  replayer.playToPosition({ at, inputs, executed: executed ?? 0 });
  return replayer;
}

/** Returns the history of `parent` up to where a replay of it stands, with `inputs` to follow. */
function continuation(
  parent: Branch,
  { world, position }: Replayer,
  inputs: readonly RecordedInput[],
): Omit<Branch, 'id' | 'from'> {
  return {
    world,
    recording: parent.recording.fork(position.inputs, inputs),
    checkpoints: parent.checkpoints.upTo(position),
    outages: parent.outages.until(position.at),
    beatLog: parent.beatLog.continuedIn(world),
    resumedAfter: world.lastEventId,
    actions: actionsUpTo(parent.actions, parent.recording.inputs, position),
  };
}
