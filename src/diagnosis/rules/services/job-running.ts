/** A job has tasks left to complete. It is stuck once all that are under way are on nodes that are Down, because nothing replaces them. */
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { isAfter } from '../../history/event-ref.ts';
import type { Situation } from '../../situation/situation.ts';
import { isJob } from '../../situation/slot-failures.ts';
import { byName } from '../../situation/task-index.ts';
import { serviceRule } from '../rule.ts';
import { isAtRest } from './left-slots.ts';

/** Docker's total for a global job leaves out a task that has completed on a node that was drained meanwhile. */
export function totalOf({ id, mode, desired, completed = 0 }: ServiceView, { tasks }: Situation): number {
  return mode === 'global-job'
    ? Math.max(desired, completed + tasks.completing(id).length + tasks.waiting(id).length)
    : desired;
}

export const jobRunning = serviceRule<'job-running'>('api', (service, situation, found) => {
  if (!isJob(service)) return null;
  const { completed = 0, left = 0 } = service;
  const total = totalOf(service, situation);
  if (completed >= total) return null;
  if (left > 0 && isAtRest(service, situation)) return null;
  const since = situation.historyOf(service)?.changed;
  // The tasks of an earlier run are about to be removed.
  const running = situation.tasks
    .completing(service.id)
    .filter(
      (task) =>
        !isAfter(since, situation.recordOf(task)?.created ?? since) &&
        situation.runs(task) &&
        (situation.nodeWithId(task.nodeId ?? '')?.state ?? 'down') !== 'down',
    ).length;
  const figures = { completed, running, total };
  const open = [...situation.tasks.completing(service.id), ...situation.tasks.waiting(service.id)].sort(byName);
  const [task] = open;
  const down = open.every(({ nodeId }) => found.get(nodeId, 'node-down')) && found.get(task?.nodeId, 'node-down');
  if (task && down) {
    const awaits = { task: nameOf(task), node: down.subject.name };
    return { severity: 'problem', since: down.since, figures: { ...figures, awaits } };
  }
  return { severity: 'progress', since, causes: [since], figures: { ...figures, awaits: null } };
});
