/**
 * A rolling update or a rollback is under way. It is stuck if it waits for a new task on a node that is Down.
 *
 * The updater is the part of the leader that replaces a service's tasks, and waits for each new one to run. The finding
 * is a `problem` if the update is stuck, and normally `progress` ("web is being updated."). It is only a `note` if
 * Docker's own status misleads: it has been cleared (`isUnreported`), or will never say completed (`isIdle`).
 */

import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { earliest, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import { isUnderWay } from '../../facts/history/service-history.ts';
import { hasCurrentSpec, type TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { hasEnded, isWanted } from '../../facts/situation/task-index.ts';
import { serviceRule } from '../rule.ts';

/** An updater without an update delay that has done nothing for this long is taken to have finished. */
const RESUMES_WITHIN = 5 * SECOND;

export const updateRunning = serviceRule<'update-running'>((service, situation, found) => {
  // No updater runs for a job, so the status of its rollback never changes.
  if (isJob(service)) return null;
  const { update, changed } = situation.historyOf(service) ?? {};
  const isUnreported = hasLostStatus(service, situation);
  const state = isUnreported ? update?.state : service.updateStatus?.state;
  if (!isUnderWay(state)) return null;
  // A new leader and any change of the spec start the updater again, which forgets the task that it waited for.
  const updaterStarted = latest([update, situation.history.raft.lastLeadership, isUnreported ? null : changed]);
  const isAwaited = (task: TaskView): boolean => {
    if (task.serviceId !== service.id) return false;
    // The history keeps only a slot's newest tasks. `outlived` has the record of an awaited one that was pushed out.
    const record = task.id === update?.outlived?.id ? update.outlived : situation.taskRecordOf(task);
    if (!record?.isOfUpdate) return false;
    return isAfter(record.created, updaterStarted) && !record.running && !hasEnded(task);
  };
  // Look for a task that the updater waits for on an absent node (one that has failed, is cut off or has left).
  const awaited = situation.absent
    .filter(({ id }) => found.absenceOf(id))
    .flatMap(({ id, name, node }) =>
      situation.tasks.on(id).map((task) => ({ id, task, node: name, isDown: node?.state === 'down' })),
    )
    .find(({ task }) => isAwaited(task));
  const isRollback = state === 'rollback_started';
  const isIdle = isRollback && hasNothingToReplace(service, situation);
  const severityUnlessStuck = isUnreported || isIdle ? 'note' : 'progress';
  return {
    severity: awaited?.isDown ? 'problem' : severityUnlessStuck,
    // The latest of: the update's start, the rollback's start, the loss of the awaited node and that of the leader.
    since: latest([
      update,
      isRollback && update?.state === state ? update.stateSet : null,
      awaited?.isDown ? found.absenceOf(awaited.id)?.since : null,
      situation.hasLeader ? null : earliest([situation.history.raft.lastLeadership?.ended, found.leaderOutage?.since]),
    ]),
    causes: [update],
    figures: {
      isRollback,
      hasLeader: situation.hasLeader,
      ...(isUnreported && { isUnreported }),
      ...(isIdle && { isIdle }),
      awaits: awaited ? { task: nameOf(awaited.task), node: awaited.node } : null,
    },
  };
});

/**
 * Returns true if a global service was rolled back by hand when all its tasks had already been stopped. Swarm then
 * creates the new tasks without an updater, so the status stays `rollback_started`.
 */
function hasNothingToReplace(service: ServiceView, situation: Situation): boolean {
  const { update } = situation.historyOf(service) ?? {};
  if (service.mode !== 'global' || !update?.isManualRollback || situation.now - update.at < SECOND) return false;
  const lastTasksBeforeRollback = situation
    .slotsOf(service.id)
    .map((slot) => slot.findLast(({ created }) => !isAfter(created, update)));
  return (
    service.desired > 0 &&
    lastTasksBeforeRollback.every((task) => !task || (task.stopped && !isAfter(task.stopped, update)))
  );
}

/**
 * Returns true if an update is unfinished although Docker shows no status for it. A command that repeats the spec of a
 * running update clears its status for good, while the updater goes on.
 */
function hasLostStatus(service: ServiceView, situation: Situation): boolean {
  const { update, changed, specChanged = null, lastEvent } = situation.historyOf(service) ?? {};
  const isUnfinished = update?.state === 'updating' || update?.state === 'rollback_started';
  if (service.updateStatus || !isUnfinished) return false;
  // A later command must have changed the service (`changed`), but not its task template (`specChanged`).
  if (!changed || !isAfter(changed, update) || isAfter(specChanged, update)) return false;
  // The status is also empty for a moment before the updater starts again.
  if (situation.now - changed.at < SECOND || !situation.hasLeader) return false;

  // No status will report the end, so infer it. Without an update delay, the updater pauses only for a task that does
  // not run yet. If nothing has happened for a while and there is no such task, it has finished.
  const idleFor = situation.now - (latest([lastEvent, situation.history.raft.lastLeadership])?.at ?? 0);
  const isStranded = ({ isOfUpdate, created, running, nodeId }: TaskRecord): boolean =>
    isOfUpdate &&
    isAfter(created, update) &&
    !running &&
    nodeId !== null &&
    (!situation.nodeWithId(nodeId) || situation.absent.some(({ id }) => id === nodeId));
  const awaitsNode = update.outlived !== undefined || situation.taskRecordsOf(service.id).some(isStranded);
  const isAtRest = idleFor >= RESUMES_WITHIN && !awaitsNode && situation.tasks.waiting(service.id).length === 0;
  if (update.state === 'updating' && !service.hasUpdateDelay && isAtRest) return false;

  // Otherwise it is unfinished while a slot has a task to replace. An old task with the right image does not count in a
  // constrained service (it may meet a new constraint) or in a rollback (the update may not have reached it).
  const needsReplacing = (record: TaskRecord | undefined): boolean => {
    const task = situation.tasks.get(record?.id);
    if (!record || !task || !isWanted(task) || hasCurrentSpec(record, specChanged)) return false;
    return task.image !== service.image || (!service.isConstrained && update.state === 'updating');
  };
  return situation.slotsOf(service.id).some((slot) => needsReplacing(slot.at(-1)));
}
