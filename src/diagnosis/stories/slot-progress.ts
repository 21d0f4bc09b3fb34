/**
 * Reports how far a set of slots (replicas) has come from empty to running. The detectors of stories (the caption's
 * step-by-step accounts) use it to pick their step. The history gives the milestones, and the snapshot the present
 * state.
 */
import type { Micros } from '../../protocol/events.ts';
import type { TaskView } from '../../protocol/snapshot.ts';
import type { Placement, TaskHosts, TaskProblem } from '../../protocol/story.ts';
import { nameOf } from '../../protocol/task-slot.ts';
import { type EventRef, earliest, isAfter, latest } from '../facts/history/event-ref.ts';
import type { TaskRecord } from '../facts/history/task-record.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { SETTLES_WITHIN } from '../facts/situation/slot-failures.ts';
import { byName, hasEnded, isWanted, placementOf } from '../facts/situation/task-index.ts';
import { type FindingEntry, type FindingSet, isMerelySilent } from '../findings/rule.ts';
import { missingNodeAddress } from '../findings/unallocated/rule.ts';
import { STALLED_AFTER } from './detected-story.ts';

export interface SlotProgress {
  /** The number of slots whose task the orchestrator has yet to create. */
  unfilled: number;
  /** The tasks without a node. */
  pending: TaskView[];
  /** The tasks that have a node, and do not run yet. */
  starting: TaskView[];
  started: TaskView[];
  /** When the last of them began to run. */
  lastStart: EventRef | null;
  /** The problem that keeps a slot empty. */
  obstacle: FindingEntry | undefined;
  /** Another story has taken over a slot: its new task has ended, or is on a node that has failed. */
  isInterrupted: boolean;
  /** A task had to wait for a node, or for its node to rejoin. Its story then ranks below others in progress. */
  wasStuck: boolean;
}

/**
 * Sorts slots by the state of their newest task. `records` has the story's first task in each slot, and `replaced` the
 * tasks that must go. A record's `slot` lists the recent tasks of its slot, oldest first.
 */
export function slotProgress(
  records: readonly TaskRecord[],
  replaced: ReadonlySet<TaskRecord>,
  situation: Situation,
  found: FindingSet,
): SlotProgress {
  const progress: SlotProgress = {
    unfilled: 0,
    pending: [],
    starting: [],
    started: [],
    lastStart: null,
    obstacle: undefined,
    isInterrupted: false,
    wasStuck: false,
  };
  for (const first of records) {
    const { slot } = first;
    const record = slot.at(-1);
    const task = record && situation.tasks.get(record.id);
    if (!record || record.stopped?.isRemoved) continue;
    const successors = slot.slice(slot.indexOf(first)).filter((one) => !replaced.has(one));
    const obstacle = wasFilledMeanwhile(successors) ? undefined : obstacleTo(record, task, situation, found);
    progress.wasStuck ||= successors.some((one) => one.unfit || hasAwaitedItsNode(one, situation));
    // Each slot gets the first state that fits: blocked, taken over by another story, without a new task, with a new
    // task that is lost, running, or on its way.
    if (obstacle) progress.obstacle ??= obstacle;
    else if (
      isHandedOver(successors, task) ||
      hasNewSpec(successors, situation) ||
      (replaced.has(record) && isSpare(record, situation))
    )
      progress.isInterrupted = true;
    else if (replaced.has(record) || !task) progress.unfilled++;
    else if (
      !isWanted(task) ||
      hasEnded(task) ||
      situation.hasFailedCheck(task) ||
      isKnownOutage(found.absenceOf(task.nodeId))
    )
      progress.isInterrupted = true;
    else if (task.state === 'running') {
      progress.started.push(task);
      progress.lastStart = latest([progress.lastStart, record.running]);
    } else if (task.state === 'new' || task.state === 'pending') progress.pending.push(task);
    else progress.starting.push(task);
  }
  return progress;
}

/** Returns true for a task that never ran and needs no replacement: with `start-first`, the old task keeps its slot. */
function isSpare({ serviceId, running }: TaskRecord, situation: Situation): boolean {
  const service = situation.serviceWithId(serviceId);
  return !running && service !== undefined && situation.countsOf(service).believed >= service.desired;
}

/** Returns true for a node with a known outage. One that is merely silent may be heard again at any time. */
export const isKnownOutage = (absence: FindingEntry | undefined): boolean =>
  absence !== undefined && !isMerelySilent(absence);

/** Returns true if the task's node rejoined the swarm while the task was waiting to start there. */
export function hasAwaitedItsNode({ created, running, stopped, nodeId }: TaskRecord, { returned }: Situation): boolean {
  const rejoined = returned.find(({ machine }) => machine.nodeId === nodeId)?.rejoined;
  const until = running ?? stopped;
  return created !== null && isAfter(rejoined, created) && (!until || isAfter(until, rejoined));
}

/** Returns true if the slot was filled for a while, so that its present problem belongs to another story. */
function wasFilledMeanwhile(tasks: readonly TaskRecord[]): boolean {
  return tasks.some(
    ({ running, failure, stopped }) => running && (failure ? failure.lifetime >= SETTLES_WITHIN : stopped),
  );
}

/** Returns true if the slot got its task only from a later update or rollback. */
function hasNewSpec(tasks: readonly TaskRecord[], { history }: Situation): boolean {
  const first = tasks[0];
  const last = tasks.at(-1);
  const change = history.service(first?.serviceId)?.specChanged;
  return isAfter(change, first?.created ?? change) && isAfter(last?.created, change);
}

/** Returns true if another story covers the slot's failed task, unless it failed at once and a later one runs. */
function isHandedOver(tasks: readonly TaskRecord[], current: TaskView | undefined): boolean {
  const last = tasks.at(-1);
  if (last?.failure || wasFilledMeanwhile(tasks)) return true;
  return tasks.some((one) => (one.failure ? current?.state !== 'running' : one.running && one !== last));
}

/**
 * Returns the finding (detected problem) that keeps the slot empty, if any: its task is not restarted, finds no node,
 * gets no address, or keeps failing.
 */
function obstacleTo(
  record: TaskRecord,
  task: TaskView | undefined,
  situation: Situation,
  found: FindingSet,
): FindingEntry | undefined {
  const { serviceId, slot, left, failure } = record;
  if (found.about(serviceId).length === 0) return undefined;
  // `left` means that the restart policy left the slot empty. The history is ahead of the store until that decision is
  // committed, so a task that is still listed must be unwanted too.
  const isLeftEmpty = task ? (left || failure) && !isWanted(task) : left;
  if (isLeftEmpty) return found.get(serviceId, 'not-restarted', 'service-finished') ?? repeatedFailure();
  if (task?.state === 'pending' && task.err) return found.get(serviceId, 'unschedulable') ?? repeatedFailure();
  const unallocated = found.get(serviceId, 'unallocated');
  const lacksAddress =
    task && (task.state === 'new' ? !unallocated?.figures.isOfNode : missingNodeAddress(task, situation));
  return (lacksAddress ? unallocated : undefined) ?? repeatedFailure();

  function repeatedFailure(): FindingEntry | undefined {
    const service = situation.serviceWithId(serviceId);
    if (!service || !situation.failuresOf(service).some((one) => one.record.slot === slot)) return undefined;
    const entry = repeatedFailureOf(serviceId, found);
    return entry?.severity === 'problem' ? entry : undefined;
  }
}

/**
 * Returns when the last of these slots first ran a task again, or was given up. The parameters are those of
 * `slotProgress`. A slot that is still empty counts until `STALLED_AFTER`.
 */
export function filledAt(records: readonly TaskRecord[], replaced: ReadonlySet<TaskRecord>, since: EventRef): Micros {
  const filled = records.map((first) => {
    const laterTasks = first.slot.slice(first.slot.indexOf(first));
    const ends = laterTasks.flatMap((one) => [
      replaced.has(one) ? null : one.running,
      one.left,
      // No other node takes over the slot of a global service.
      one.stopped?.isRemoved || (one.slotNumber === 0 && !replaced.has(one)) ? one.stopped : null,
    ]);
    return Math.min(earliest(ends)?.at ?? Number.POSITIVE_INFINITY, since.at + STALLED_AFTER);
  });
  return Math.max(since.at, ...filled);
}

/** Returns when the last of these tasks reached a milestone. A task of a global service is created with its node. */
export function reachedAt(
  milestone: 'created' | 'assigned',
  tasks: readonly TaskView[],
  situation: Situation,
): Micros | undefined {
  const records = tasks.flatMap((task) => situation.taskRecordOf(task) ?? []);
  return latest(records.map((record) => record[milestone] ?? record.created))?.at;
}

export const repeatedFailureOf = (serviceId: string | null, found: FindingSet): FindingEntry | undefined =>
  found.about(serviceId).find(({ traits }) => traits.failure === 'repeating');

export const sortTasks = (...lists: readonly TaskView[][]): TaskView[] => lists.flat().sort(byName);

export const NOTHING_REPLACED: ReadonlySet<TaskRecord> = new Set();

/** Returns true while new tasks wait for the restart delay. */
export const isDelayed = (tasks: readonly TaskView[]): boolean =>
  tasks.some(({ desiredState }) => desiredState === 'ready');

export function nameOfRecord({ serviceId, slotNumber }: TaskRecord, situation: Situation): string {
  const service = situation.serviceWithId(serviceId)?.name ?? '';
  return slotNumber > 0 ? `${service}.${slotNumber}` : service;
}

export const placementsOf = (tasks: TaskView[]): Placement[] => sortTasks(tasks).map(placementOf);

/** Converts a finding to the `problem` of a story's outcome. */
export function problemOf(entry: FindingEntry | undefined): TaskProblem | null {
  switch (entry?.code) {
    case 'unschedulable':
      return { reason: entry.code, task: entry.figures.task, count: entry.figures.count, error: entry.figures.error };
    case 'unallocated':
    case 'not-restarted':
      return { reason: entry.code, task: entry.figures.task, count: entry.figures.count, error: '' };
    case 'task-rejected':
    case 'crash-loop':
      return { reason: 'failing', task: entry.figures.task, count: entry.figures.count, error: entry.figures.error };
    case 'unhealthy':
      return { reason: 'failing', task: entry.figures.task, count: entry.figures.stopped, error: entry.figures.output };
    default:
      return null;
  }
}

export const placementFields = ({
  starting,
  started,
  obstacle,
}: SlotProgress): { placements: Placement[]; placed?: Placement[]; isPartial?: true } => ({
  placements: placementsOf(starting),
  ...(started.length > 0 && { placed: placementsOf([...starting, ...started]) }),
  ...(obstacle?.code === 'unschedulable' && { isPartial: true }),
});

/** Lists tasks as a phase does. */
export const taskNameFields = (tasks: readonly TaskView[]): { tasks: string[]; hosts?: TaskHosts } => ({
  tasks: tasks.map(nameOf),
  ...(tasks.some(({ slot }) => slot === 0) && { hosts: tasks.map(({ machine }) => machine ?? '') }),
});
