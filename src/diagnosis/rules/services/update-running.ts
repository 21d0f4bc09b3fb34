/** A rolling update or a rollback is under way. */
import { isJob } from '../../situation/slot-failures.ts';
import { serviceRule } from '../rule.ts';

export const updateRunning = serviceRule<'update-running'>('api', (service, situation) => {
  // No updater runs for a job, so the status of its rollback never changes.
  if (isJob(service)) return null;
  const state = service.updateStatus?.state;
  if (state !== 'updating' && state !== 'rollback_started') return null;
  const since = situation.historyOf(service)?.update;
  return { severity: 'progress', since, causes: [since], figures: { isRollback: state === 'rollback_started' } };
});
