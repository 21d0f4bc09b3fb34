/** A job has tasks left to complete. */
import { isJob } from '../../situation/slot-failures.ts';
import { serviceRule } from '../rule.ts';

export const jobRunning = serviceRule<'job-running'>('api', (service, situation) => {
  const { completed = 0, running, desired: total, left = 0 } = service;
  if (!isJob(service) || completed + left >= total) return null;
  if (left > 0 && running === 0 && situation.tasks.waiting(service.id).length === 0) return null;
  const since = situation.historyOf(service)?.changed;
  return { severity: 'progress', since, causes: [since], figures: { completed, running, total } };
});
