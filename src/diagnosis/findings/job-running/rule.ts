/**
 * A job has tasks left to complete. The job is stuck once all its unfinished tasks are on nodes that are Down or
 * removed, because nothing replaces them.
 */

import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { type EventRef, latest } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { serviceRule } from '../rule.ts';
import { unfinishedTasks } from '../unrestarted-slots.ts';

/** Docker's total for a global job leaves out a task that has completed on a node that was drained meanwhile. */
export function totalOf(job: ServiceView, situation: Situation): number {
  const { mode, desired, completed = 0 } = job;
  return mode === 'global-job' ? Math.max(desired, completed + unfinishedTasks(job, situation).length) : desired;
}

export const jobRunning = serviceRule<'job-running'>((service, situation, found) => {
  if (!isJob(service)) return null;
  const { completed = 0, left = 0 } = service;
  const total = totalOf(service, situation);
  if (completed >= total) return null;
  const since = situation.historyOf(service)?.changed;
  const unfinished = unfinishedTasks(service, situation);
  // `left` counts the slots that the restart policy has given up, which `not-restarted` reports.
  if (left > 0 && unfinished.length === 0) return null;
  const figures = { completed, running: situation.runningCount(service), total };
  const [task] = unfinished;
  // A global job's task is bound to its node, even after that has been removed.
  const removalOf = ({ nodeId, state }: TaskView): EventRef | undefined =>
    (state === 'pending' && situation.history.node(nodeId)?.removed) || undefined;
  const isLost = (one: TaskView): boolean =>
    situation.nodeWithId(one.nodeId)?.state === 'down' || removalOf(one) !== undefined;
  if (task && unfinished.every(isLost)) {
    const removed = removalOf(task);
    const down = removed ? undefined : found.get(task.nodeId, 'node-down', 'node-left');
    const awaits = { task: nameOf(task), node: down?.subject.name ?? null };
    // The job went on for as long as its other tasks did.
    const ends = situation.slotsOf(service.id).map((slot) => slot.at(-1)?.ended);
    if (down || removed)
      return { severity: 'problem', since: latest([down?.since, removed, ...ends]), figures: { ...figures, awaits } };
  }
  return { severity: 'progress', since, causes: [since], figures: { ...figures, awaits: null } };
});
