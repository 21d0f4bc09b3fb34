/** A rolling update or a rollback is under way. It is stuck if it waits for a new task on a node that is Down. */
import { nameOf } from '../../../protocol/task-slot.ts';
import { isAfter } from '../../history/event-ref.ts';
import { isJob } from '../../situation/slot-failures.ts';
import { hasEnded } from '../../situation/task-index.ts';
import { serviceRule } from '../rule.ts';

export const updateRunning = serviceRule<'update-running'>('api', (service, situation, found) => {
  // No updater runs for a job, so the status of its rollback never changes.
  if (isJob(service)) return null;
  const state = service.updateStatus?.state;
  if (state !== 'updating' && state !== 'rollback_started') return null;
  const since = situation.historyOf(service)?.update;
  const awaited = situation.absent
    .filter(({ id }) => found.absenceOf(id))
    .flatMap(({ id, name, node }) =>
      situation.tasks.on(id).map((task) => ({ task, node: name, isDown: node?.state === 'down' })),
    )
    .find(({ task }) => {
      const record =
        task.id === since?.outlived?.id
          ? since.outlived
          : task.serviceId === service.id
            ? situation.recordOf(task)
            : undefined;
      return record?.isOfUpdate && isAfter(record.created, since) && !record.running && !hasEnded(task);
    });
  return {
    severity: awaited?.isDown ? 'problem' : 'progress',
    since,
    causes: [since],
    figures: {
      isRollback: state === 'rollback_started',
      hasLeader: situation.hasLeader,
      awaits: awaited ? { task: nameOf(awaited.task), node: awaited.node } : null,
    },
  };
});
