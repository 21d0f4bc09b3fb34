/** A rolling update or a rollback is under way. */
import { serviceRule } from '../rule.ts';

export const updateRunning = serviceRule<'update-running'>('api', (service, situation) => {
  const state = service.updateStatus?.state;
  if (state !== 'updating' && state !== 'rollback_started') return null;
  const since = situation.historyOf(service)?.update;
  return { severity: 'progress', since, causes: [since], figures: { isRollback: state === 'rollback_started' } };
});
