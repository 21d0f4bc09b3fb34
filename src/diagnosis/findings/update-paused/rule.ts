/**
 * An update or a rollback has paused at a failed task. This rule reports that as a finding. Its figure `end` says how
 * the task ended if Docker's error does not, such as `unhealthy`, `drained` or `disk-full`.
 */

import { updateFailureEnd } from '../../facts/history/service-history.ts';
import { imageMeantIn } from '../../facts/similar-image.ts';
import { serviceRule } from '../rule.ts';

export const updatePaused = serviceRule<'update-paused'>((service, situation, found) => {
  const status = service.updateStatus;
  if (!status?.state.endsWith('paused')) return null;
  const { update: latest, paused } = situation.historyOf(service) ?? {};
  const update = latest?.isManualRollback && latest.state === 'rollback_started' ? (paused ?? latest) : latest;
  // A rollback also pauses if a task is stopped because its node has changed. Then no task has failed.
  const displacement = status.state === 'rollback_paused' ? update?.rollbackDisplaced : undefined;
  const failure = displacement ? null : (update?.rollbackFailure ?? update?.failure);
  const error = failure?.error ?? '';
  const similar = imageMeantIn(error);
  // Do not blame a full disk if the service's tasks are also rejected for another reason, such as a missing image.
  const rejection = found.get(service.id, 'task-rejected')?.figures.reason;
  const isDiskOnlyObstacle = !rejection || rejection === 'disk-full';
  const reportsEnd = !failure?.wasDiskFull || isDiskOnlyObstacle;
  return {
    severity: 'problem',
    since: update?.stateSet,
    causes: [found.get(service.id, 'task-rejected', 'crash-loop', 'unhealthy', 'not-restarted', 'task-failed')],
    figures: {
      isRollback: status.state === 'rollback_paused',
      error,
      ...(reportsEnd && updateFailureEnd(update, failure)),
      ...(displacement && { end: displacement }),
      ...(similar && { similar }),
    },
  };
});
