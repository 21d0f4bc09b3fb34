/**
 * No node is eligible for a global service. Its orchestrator creates tasks only for eligible nodes, so none is even
 * Pending.
 */
import { isAfter, SECOND } from '../../facts/history/event-ref.ts';
import { isAvailable, meetsConstraints } from '../../facts/situation/meets-constraints.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { labelNearMiss, unmetConstraints } from '../../facts/situation/unmet-constraints.ts';
import { afterDeployment, serviceRule } from '../rule.ts';

/** The orchestrator has created its tasks within this time. */
const RECONCILED_WITHIN = SECOND;

export const noEligibleNode = serviceRule<'no-eligible-node'>((service, situation, found) => {
  const { mode, desired, completed } = service;
  const hasEnded = found.get(service.id, 'not-restarted', 'service-finished');
  if (!mode.startsWith('global') || desired > 0 || hasEnded || completed || !situation.hasLeader) return null;
  const { lastEvent: since, changed: serviceChanged } = situation.historyOf(service) ?? {};
  const lastActivityAt = Math.max(since?.at ?? 0, situation.history.nodes.markedUnknown?.at ?? 0);
  if (situation.now - lastActivityAt < RECONCILED_WITHIN || situation.tasks.waiting(service.id).length > 0) return null;
  const stoppedTasks = situation
    .slotsOf(service.id)
    .map((slot) => slot.at(-1))
    .filter((task) => task && !situation.isGone(task.nodeId ?? '') && isAfter(task.stopped, serviceChanged));
  // The cause is the loss or drain of a suitable node that ran a task since the service's last change.
  const causes = stoppedTasks.map((task) => {
    const loss = found.get(task?.nodeId, 'node-down', 'node-drained');
    const node = situation.nodeWithId(task?.nodeId);
    if (!node || !meetsConstraints(service.constraints, node, situation)) return undefined;
    // A task that was stopped before its node was lost had another reason, such as a removed label.
    return loss && (task?.stopped?.at ?? 0) > loss.since.at - RECONCILED_WITHIN ? loss : undefined;
  });
  const suitable = situation.snapshot.nodes.filter(
    (node) =>
      !isAvailable(node) && !situation.isGone(node.id) && meetsConstraints(service.constraints, node, situation),
  );
  const lostId = causes.find(Boolean)?.subject.id;
  const unavailable = (suitable.find(({ id }) => id === lostId) ?? suitable[0])?.machine;
  const unmet = unmetConstraints(service.constraints ?? [], situation);
  const nearMiss = labelNearMiss(unmet, situation);
  const figures = {
    ...(isJob(service) && { isJob: true as const }),
    ...(unavailable && { unavailable }),
    ...(unmet.length > 0 && { unmet }),
    ...(nearMiss && { nearMiss }),
  };
  // It is only a note, because 0/0 is the desired state. If something needs it, the failing requests are the problem.
  return {
    severity: 'note',
    since: unmet.length > 0 ? afterDeployment(since, service, situation) : since,
    causes,
    figures,
  };
});
