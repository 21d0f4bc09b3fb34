/** A rolling update or a rollback is under way. It is stuck if it waits for a new task on a node that is Down. */

import type { ServiceView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { earliest, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import { isUnderWay } from '../../facts/history/service-history.ts';
import { hasCurrentSpec, type TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { hasEnded, isWanted } from '../../facts/situation/task-index.ts';
import { serviceRule } from '../rule.ts';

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
  // A task of this update that has never run and is on an absent node. The updater waits for it.
  const awaited = situation.absent
    .filter(({ id }) => found.absenceOf(id))
    .flatMap(({ id, name, node }) =>
      situation.tasks.on(id).map((task) => ({ id, task, node: name, isDown: node?.state === 'down' })),
    )
    .find(({ task }) => {
      if (task.serviceId !== service.id) return false;
      const record = task.id === update?.outlived?.id ? update.outlived : situation.taskRecordOf(task);
      return record?.isOfUpdate && isAfter(record.created, updaterStarted) && !record.running && !hasEnded(task);
    });
  const isIdle = state === 'rollback_started' && hasNothingToReplace(service, situation);
  const severityUnlessStuck = isUnreported || isIdle ? 'note' : 'progress';
  return {
    severity: awaited?.isDown ? 'problem' : severityUnlessStuck,
    // An update that has come to a halt is dated by that.
    since: latest([
      update,
      state === 'rollback_started' && update?.state === state ? update.stateSet : null,
      awaited?.isDown ? found.absenceOf(awaited.id)?.since : null,
      situation.hasLeader ? null : earliest([situation.history.raft.lastLeadership?.ended, found.leaderOutage?.since]),
    ]),
    causes: [update],
    figures: {
      isRollback: state === 'rollback_started',
      hasLeader: situation.hasLeader,
      ...(isUnreported && { isUnreported }),
      ...(isIdle && { isIdle }),
      awaits: awaited ? { task: nameOf(awaited.task), node: awaited.node } : null,
    },
  };
});

/** The global orchestrator starts no updater for a service without tasks, and creates its new tasks itself. */
function hasNothingToReplace(service: ServiceView, situation: Situation): boolean {
  const { update } = situation.historyOf(service) ?? {};
  if (service.mode !== 'global' || !update?.isManualRollback || situation.now - update.at < SECOND) return false;
  const lastTasks = situation
    .slotsOf(service.id)
    .map((slot) => slot.findLast(({ created }) => !isAfter(created, update)));
  return service.desired > 0 && lastTasks.every((task) => !task || (task.stopped && !isAfter(task.stopped, update)));
}

/**
 * Returns true if an update is unfinished although Docker shows no status for it. A command that repeats the spec of a
 * running update clears its status for good, while the updater goes on.
 */
function hasLostStatus(service: ServiceView, situation: Situation): boolean {
  const { update, changed, specChanged = null, lastEvent } = situation.historyOf(service) ?? {};
  const isUnfinished = update?.state === 'updating' || update?.state === 'rollback_started';
  if (service.updateStatus || !isUnfinished || !changed || !isAfter(changed, update) || isAfter(specChanged, update))
    return false;
  // The status is also empty for a moment before the updater starts again.
  if (situation.now - changed.at < SECOND || !situation.hasLeader) return false;
  // Without a delay, the updater pauses only for a task that does not run yet.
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
  // A new constraint leaves the tasks that meet it alone, and a rollback those that the update had not reached.
  const isOld = (record: TaskRecord | undefined): boolean => {
    const task = situation.tasks.get(record?.id);
    if (!record || !task || !isWanted(task) || hasCurrentSpec(record, specChanged)) return false;
    return task.image !== service.image || (!service.isConstrained && update.state === 'updating');
  };
  return situation.slotsOf(service.id).some((slot) => isOld(slot.at(-1)));
}
