/** A job has tasks left to complete. It is stuck once all that are under way are on nodes that are Down, because nothing replaces them. */
import { nameOf } from '../../../protocol/task-slot.ts';
import { isAfter } from '../../history/event-ref.ts';
import { isJob } from '../../situation/slot-failures.ts';
import { byName } from '../../situation/task-index.ts';
import { serviceRule } from '../rule.ts';
import { isAtRest } from './left-slots.ts';

export const jobRunning = serviceRule<'job-running'>('api', (service, situation, found) => {
  const { completed = 0, desired: total, left = 0 } = service;
  if (!isJob(service) || completed >= total) return null;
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
