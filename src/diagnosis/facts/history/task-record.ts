/**
 * The history's record of one task: when it was created, assigned, started and stopped, and how it failed. The record
 * outlives the task in the snapshot. Its times are those of events, which no host's clock can skew.
 */
import type { EventPayloads, PullRefusal } from '../../../protocol/event-payloads.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ExitFigures } from '../../../protocol/finding.ts';
import type { AllocationFailure } from '../../../protocol/reasons.ts';
import type { QuietEnd } from '../../../protocol/story.ts';
import { type EventRef, isAfter, refOf, SECOND } from './event-ref.ts';

export class TaskRecord {
  id: string;
  serviceId: string;
  /** 0 for a task of a global service. */
  slotNumber: number;
  /** The recent tasks of its slot, oldest first, including itself. */
  slot: TaskRecord[];
  /** Null if the history began later. */
  created: EventRef | null = null;
  /** It is the first task of a slot that was empty or had been scaled away. */
  opensSlot: boolean = false;
  /** The updater created it, and waits until it runs or has ended. */
  isOfUpdate: boolean = false;
  node: string | null = null;
  nodeId: string | null = null;
  assigned: EventRef | null = null;
  running: EventRef | null = null;
  /** When the leader decided to stop it. `isRemoved`: its slot was scaled away. */
  stopped: (EventRef & { isRemoved: boolean }) | null = null;
  /** When its container exited, for whatever reason. */
  exited: EventRef | null = null;
  /** When the leader learned that it had ended. */
  ended: EventRef | null = null;
  failure: Failure | null = null;
  /** Its agent has begun to stop it as unhealthy, even if a later check has passed. */
  wasUnhealthy?: true;
  /** It ended because its node was drained, was marked Down or no longer met its constraints. */
  displaced?: Displacement;
  /** When the scheduler first found no node for it, with the latest such event and its details. */
  unfit: (EventRef & { last: EventRef; detail: EventPayloads['scheduler.unfit'] | null }) | null = null;
  unallocated: (EventRef & { reason: AllocationFailure }) | null = null;
  pullRefusal: PullRefusal | null = null;
  /** Its node's disk was full when its agent last reported on it. */
  wasOnFullDisk: boolean = false;
  /** The reason for its container's coming exit, if an event has given one. */
  exitReason: ExitFigures['reason'] | null = null;
  /** Set if its slot was left empty, because the restart policy allowed no replacement. */
  left: (EventRef & { condition: 'none' | 'on-failure' | 'any'; maxAttempts: number }) | null = null;

  constructor(id: string, serviceId: string, slotNumber: number, slot: TaskRecord[]) {
    this.id = id;
    this.serviceId = serviceId;
    this.slotNumber = slotNumber;
    this.slot = slot;
  }
}

export type Displacement = Extract<QuietEnd, 'evicted' | 'drained' | 'down'>;

/** The end of a task that the swarm wanted to keep running, on a node that was working. */
export interface Failure extends EventRef {
  /** `rejected`: its container never ran. `killed`: a command or fault ended it. */
  kind: 'rejected' | 'exited' | 'unhealthy' | 'killed';
  exitCode: number | null;
  error: string;
  log: readonly string[];
  checkOutput: string;
  /** Its node's disk was full, for which Docker reports a missing image. */
  wasDiskFull?: boolean;
  /** How long after its creation or start it ended. */
  lifetime: Micros;
  /** How many tasks in a row have failed in its slot, and when the first of them did. */
  streak: number;
  streakSince: EventRef;
  /** Every task of the streak was rejected. */
  isNeverStarted: boolean;
}

/** After repeated failures, a task must run for at least this long to have ended them. */
export const STABLE_AFTER = 10 * SECOND;
/** Two failures make a loop if the second came this soon. Otherwise it takes three. */
export const QUICK_FAILURE_WITHIN = 15 * SECOND;
/** A task that has run for longer than this has ended its slot's streak of failures. */
const LONGEST_IN_STREAK = 300 * SECOND;
/** A task that has run for this long also ends the streak, if the one before it failed much sooner. */
const OUTLIVES_STREAK = 60 * SECOND;
/** A task that exits this soon after another one may have depended on it. */
export const DEPENDENT_EXIT_WITHIN = 5 * SECOND;

/**
 * Builds a task's failure, and decides whether it continues the slot's streak of failures. A streak ends with a new
 * template (`specChanged`), with scaling the slot away, with the first task that starts after all were rejected, and
 * with a task that was stable until a task of another service was stopped (`followsStop`).
 */
export function failureOf(
  task: TaskRecord,
  ref: EventRef,
  details: Pick<Failure, 'kind' | 'exitCode' | 'error' | 'log' | 'checkOutput' | 'wasDiskFull'>,
  specChanged: EventRef | null,
  followsStop: boolean,
): Failure {
  const lifetime = ref.at - (task.running ?? task.created ?? ref).at;

  // Find the slot's previous failure. There is none if a task stayed up, or the slot was scaled away, in between.
  const earlier = task.slot.slice(0, task.slot.indexOf(task));
  const before = earlier.findLast((one) => one.failure || one.stopped?.isRemoved || hasStayedUp(one));
  const hasStartedSince = earlier.some(({ running }) => isAfter(running, before?.failure));
  const previousFailure =
    before && !before.stopped?.isRemoved && hasCurrentSpec(before, specChanged) ? before.failure : null;
  const isRejected = details.kind === 'rejected';
  const mayHaveLostDependency = followsStop && details.kind === 'exited' && lifetime > 2 * QUICK_FAILURE_WITHIN;
  // A task that lived much longer than the previous one has ended the streak too.
  const continuesStreak =
    previousFailure &&
    ((isRejected && !hasStartedSince) || !previousFailure.isNeverStarted) &&
    previousFailure.kind !== 'killed' &&
    details.kind !== 'killed' &&
    !mayHaveLostDependency &&
    lifetime <= Math.min(LONGEST_IN_STREAK, Math.max(OUTLIVES_STREAK, 3 * previousFailure.lifetime));
  // Two exits far apart are no loop, so a much quicker third one has nothing to do with the first.
  const isNewLoop =
    continuesStreak &&
    previousFailure.kind === 'exited' &&
    previousFailure.streak === 2 &&
    previousFailure.lifetime > 2 * Math.max(lifetime, QUICK_FAILURE_WITHIN);
  const streak = continuesStreak ? previousFailure.streak + 1 : 1;
  const streakSince = continuesStreak ? previousFailure.streakSince : ref;
  return {
    ...ref,
    ...details,
    lifetime,
    streak: isNewLoop ? 2 : streak,
    streakSince: isNewLoop ? refOf(previousFailure) : streakSince,
    isNeverStarted: isRejected && (!continuesStreak || previousFailure.isNeverStarted),
  };
}

/** A task that was stopped or lost with its node before it had proved itself neither continues a streak nor ends it. */
function hasStayedUp({ running, exited, stopped }: TaskRecord): boolean {
  const end = exited ?? stopped;
  return running !== null && (!end || end.at - running.at >= STABLE_AFTER);
}

/** Returns why a task ended where Docker's error does not say, as for an unhealthy task that exits with code 0. */
export function unreportedEndOf(failure: Failure | null | undefined): { end?: QuietEnd } {
  if (failure?.wasDiskFull) return { end: 'disk-full' };
  if (failure?.kind === 'killed') return { end: 'killed' };
  if (!failure || failure.error || failure.exitCode !== 0) return {};
  return { end: failure.kind === 'unhealthy' ? 'unhealthy' : 'finished' };
}

/** Returns the task before this one in its slot. */
export const predecessorOf = (task: TaskRecord | undefined): TaskRecord | undefined =>
  task?.slot[task.slot.indexOf(task) - 1];

/** Returns the tasks after this one in its slot, oldest first. */
export const successorsOf = (task: TaskRecord): TaskRecord[] => task.slot.slice(task.slot.indexOf(task) + 1);

/** Returns true if the task was created from the template that this change introduced. */
export const hasCurrentSpec = ({ created }: TaskRecord, specChanged: EventRef | null): boolean =>
  specChanged === null || (created !== null && created.id > specChanged.id);
