/** Counts the managers' task records by service. Only rows that have changed since the last count are read. */
import { changedRows } from '../../lib/row-changes.ts';
import type { TaskView } from '../../protocol/snapshot.ts';

interface TaskTally {
  /** The tasks that `docker service ls` counts, which include those on nodes that are Down. */
  listed: number;
  /** The tasks that have exited with code 0 and have no successor. */
  finished: number;
  /** By node id: the tasks that have no container. */
  withoutContainer: Map<string | null, number>;
}

let counted: readonly TaskView[] = [];
const byService = new Map<string | null, TaskTally>();

/** The result is valid until the next call. */
export function taskTally(tasks: readonly TaskView[], serviceId: string): Readonly<TaskTally> {
  const { removed, added } = changedRows(counted, tasks);
  counted = tasks;
  for (const task of removed) count(task, -1);
  for (const task of added) count(task, 1);
  return byService.get(serviceId) ?? empty();
}

const empty = (): TaskTally => ({ listed: 0, finished: 0, withoutContainer: new Map() });

function count({ serviceId, nodeId, containerId, state, desiredState, successor }: TaskView, sign: 1 | -1): void {
  const tally = byService.get(serviceId) ?? empty();
  byService.set(serviceId, tally);
  if (state === 'running') tally.listed += sign;
  if (state === 'complete' && desiredState === 'shutdown' && successor === null) tally.finished += sign;
  if (containerId === null) tally.withoutContainer.set(nodeId, (tally.withoutContainer.get(nodeId) ?? 0) + sign);
}
