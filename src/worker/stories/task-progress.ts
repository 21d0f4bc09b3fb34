/** Sorts the tasks that were created during a story by how far they have come. */
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { Placement, TaskProblem } from '../../protocol/story.ts';
import { SECOND } from './story.ts';

/** The scheduler retries when nodes report in, so a task is given a moment before it counts as unschedulable. */
const UNSCHEDULABLE_AFTER = 2 * SECOND;
const UNALLOCATED_AFTER = 5 * SECOND;

export interface TaskProgress {
  /** Not assigned to a node yet. */
  pending: TaskView[];
  /** Assigned, but not running yet. */
  starting: TaskView[];
  /** Running, or completed in the case of a job. */
  started: TaskView[];
  problem: TaskProblem | null;
}

export const nameOf = ({ serviceName, slot }: TaskView): string => (slot > 0 ? `${serviceName}.${slot}` : serviceName);

export const placementOf = (task: TaskView): Placement => ({ task: nameOf(task), node: task.machine ?? '' });

/** A replacement has the same key as the task that it replaces. */
export const slotOf = ({ serviceId, slot, nodeId }: TaskView): string => `${serviceId}.${slot > 0 ? slot : nodeId}`;

export const hasFailed = ({ state }: TaskView): boolean => state === 'failed' || state === 'rejected';

export const hasEnded = (task: TaskView): boolean =>
  hasFailed(task) || ['complete', 'shutdown', 'remove', 'orphaned'].includes(task.state);

export const isWanted = ({ desiredState }: TaskView): boolean =>
  ['ready', 'running', 'complete'].includes(desiredState);

/** Returns true if the task was shut down without a replacement because the restart policy allows none. */
export function isAbandoned({ successor, desiredState, serviceId }: TaskView, { services }: Snapshot): boolean {
  return successor === null && desiredState === 'shutdown' && services.some(({ id, left }) => id === serviceId && left);
}

export const byName = (a: TaskView, b: TaskView): number =>
  a.serviceName === b.serviceName ? a.slot - b.slot : a.serviceName < b.serviceName ? -1 : 1;

/** A slot in which a new task has failed counts as a problem, even though the orchestrator keeps trying. */
export function progressOf(tasks: readonly TaskView[], { now }: Pick<Snapshot, 'now'>): TaskProgress {
  const progress: TaskProgress = { pending: [], starting: [], started: [], problem: null };
  const note = (reason: TaskProblem['reason'], task: TaskView): void => {
    progress.problem ??= { reason, task: nameOf(task), count: 0, error: task.err };
    if (progress.problem.reason === reason) progress.problem.count++;
  };
  const failed = new Map(tasks.filter(hasFailed).map((task) => [slotOf(task), task]));
  for (const task of [...failed.values()].sort(byName)) note('failing', task);
  for (const task of [...tasks].sort(byName)) {
    if (failed.has(slotOf(task))) continue;
    if (task.state === 'complete') progress.started.push(task);
    else if (!isWanted(task)) continue;
    else if (task.state === 'running') progress.started.push(task);
    else if (task.state === 'pending' && task.err && now - task.since >= UNSCHEDULABLE_AFTER)
      note('unschedulable', task);
    else if (task.state === 'new' && now - task.since >= UNALLOCATED_AFTER) note('unallocated', task);
    else if (task.state === 'new' || task.state === 'pending') progress.pending.push(task);
    else progress.starting.push(task);
  }
  return progress;
}
