/** An update or a rollback has paused at a failed task. This rule reports that as a finding. */

import { updateFailureEnd } from '../../facts/history/service-history.ts';
import { imageMeantIn } from '../../facts/similar-image.ts';
import { serviceRule } from '../rule.ts';

export const updatePaused = serviceRule<'update-paused'>('api', (service, situation, found) => {
  const status = service.updateStatus;
  if (!status?.state.endsWith('paused')) return null;
  const update = situation.historyOf(service)?.update;
  // A rollback also pauses if a task is stopped because its node has changed. Then no task has failed.
  const end = status.state === 'rollback_paused' ? update?.rollbackDisplaced : undefined;
  const failure = end ? null : (update?.rollbackFailure ?? update?.failure);
  const error = failure?.error ?? '';
  const similar = imageMeantIn(error);
  // A later attempt on another disk shows that the full one was not the only obstacle.
  const hasOtherReason = (found.get(service.id, 'task-rejected')?.figures.reason ?? 'disk-full') !== 'disk-full';
  return {
    severity: 'problem',
    since: update?.stateSet,
    causes: [found.get(service.id, 'task-rejected', 'crash-loop', 'unhealthy', 'not-restarted', 'task-failed')],
    figures: {
      isRollback: status.state === 'rollback_paused',
      error,
      ...(!(hasOtherReason && failure?.wasDiskFull) && updateFailureEnd(update, failure)),
      ...(end && { end }),
      ...(similar && { similar }),
    },
  };
});
