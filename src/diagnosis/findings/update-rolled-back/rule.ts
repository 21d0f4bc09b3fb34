/** Swarm has undone a service's latest update by itself. Another story may have had the caption meanwhile. */
import { updateFailureEnd } from '../../facts/history/service-history.ts';
import { serviceRule } from '../rule.ts';

export const updateRolledBack = serviceRule<'update-rolled-back'>((service, situation) => {
  const update = situation.historyOf(service)?.update;
  const isUndone = service.updateStatus?.state === 'rollback_completed' && update?.state === 'rollback_completed';
  if (!isUndone || update.isManualRollback || update.changes.rollback) return null;
  return {
    severity: 'note',
    since: update.stateSet,
    causes: [update],
    figures: {
      error: update.failure?.error ?? '',
      ...updateFailureEnd(update),
      ...(update.isKept && { isKept: true }),
    },
  };
});
