/** An update sent requests to tasks that were not ready and have no health check. Only the latest update counts. */
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { isAfter } from '../../facts/history/event-ref.ts';
import { isUnderWay, type ServiceRecord, type ServiceUpdate } from '../../facts/history/service-history.ts';
import type { TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { GOSSIP_DELAY } from '../failure-causes.ts';
import { serviceRule } from '../rule.ts';

export const updateDropsRequests = serviceRule<'update-drops-requests'>((service, situation) => {
  const record = situation.historyOf(service);
  const update = record?.update;
  // A task that fails refuses connections with or without a check.
  if (!record || !update || update.failure || service.healthCheck) return null;
  const endedAt = isUnderWay(update.state) ? situation.now : update.stateSet.at;
  // Find a run (a series of failures) that a still-starting program refused during the update.
  const [run] = situation.connections
    .filter((connection) => connection.failures && leadsTo(service, connection))
    .flatMap(({ failures = [], lastSuccessAt }) =>
      failures.filter(
        ({ refusal, since, at }) =>
          refusal?.is === 'starting' &&
          at > update.at &&
          since <= endedAt &&
          !followsRestart(since, situation) &&
          // A port on which nothing has ever listened is a different problem.
          (lastSuccessAt ?? 0) > Math.max(since, update.at),
      ),
    );
  const task = run && newTaskBy(run.at, record, update);
  if (!run || !task || hasCheck(task, situation) !== false) return null;
  return { severity: 'note', since: Math.max(run.since, update.at), causes: [update], figures: {} };
});

/** Returns true while a restarted node rejoins. The load balancers still send requests to its lost containers. */
function followsRestart(at: number, { history }: Situation): boolean {
  return [...history.nodes.machines.values()].some(
    ({ halted, repaired, firstSession }) =>
      halted && repaired && repaired.at <= at && at <= (firstSession?.at ?? at) + GOSSIP_DELAY,
  );
}

function leadsTo({ id, ports }: ServiceView, { from, to, target }: ConnectionView): boolean {
  if (from) return to?.id === id;
  return ports.some(({ published, mode }) => published === target.port && mode === 'ingress');
}

/** Returns a task of this update that had started by then and has not been stopped. */
function newTaskBy(at: number, { slots }: ServiceRecord, update: ServiceUpdate): TaskRecord | undefined {
  for (const slot of slots.values()) {
    const task = slot.at(-1);
    if (task?.running && task.running.at <= at && !task.stopped && isAfter(task.created, update)) return task;
  }
  return undefined;
}

/** Returns true if the task's container has a health check, even one from its image, or undefined if it is gone. */
function hasCheck({ id, node }: TaskRecord, situation: Situation): boolean | undefined {
  const container = situation.containerOf(id, node);
  return container && container.health !== undefined;
}
