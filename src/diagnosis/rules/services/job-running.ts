/** A job has tasks left to complete. It is stuck if one of them is on a node that is Down, because nothing replaces that task. */
import { nameOf } from '../../../protocol/task-slot.ts';
import { isJob } from '../../situation/slot-failures.ts';
import { isWanted } from '../../situation/task-index.ts';
import { serviceRule } from '../rule.ts';
import { isAtRest } from './left-slots.ts';

export const jobRunning = serviceRule<'job-running'>('api', (service, situation, found) => {
  const { completed = 0, desired: total, left = 0 } = service;
  if (!isJob(service) || completed >= total) return null;
  if (left > 0 && isAtRest(service, situation)) return null;
  const running = situation.tasks
    .completing(service.id)
    .filter((task) => situation.runs(task) && !found.get(task.nodeId, 'node-down', 'node-left')).length;
  const since = situation.historyOf(service)?.changed;
  const figures = { completed, running, total };
  for (const { id, name: node } of situation.absent) {
    const down = found.get(id, 'node-down');
    const task = down && situation.tasks.on(id).find((one) => one.serviceId === service.id && isWanted(one));
    if (task)
      return { severity: 'problem', since: down.since, figures: { ...figures, awaits: { task: nameOf(task), node } } };
  }
  return { severity: 'progress', since, causes: [since], figures: { ...figures, awaits: null } };
});
