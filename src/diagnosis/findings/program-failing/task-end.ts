/** Leads from the end of a server's task back to the command, fault or failure that caused it. */
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { TaskEnd } from '../../../protocol/finding.ts';
import type { ServerGone, SocketEnd } from '../../../protocol/sockets.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { isNamed } from '../../assessment/requests.ts';
import { type EventRef, isAfter, SECOND } from '../../facts/history/event-ref.ts';
import { successorsOf, type TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';

/** `event` is the action, or else the end itself. */
export type TracedEnd = TaskEnd & { event: EventId };

/** A server closes its connections at most this long before it exits, which is Docker's default grace period. */
const EXITS_WITHIN = 10 * SECOND;

/** Returns why the peer let go of a connection. Undefined if it closed that while it was meant to go on running. */
export function endOfPeer(peer: SocketEnd, gone: ServerGone | undefined, situation: Situation): TracedEnd | undefined {
  if (!gone) return undefined;
  if (gone.by === 'power')
    return { is: 'power', name: peer.machine, event: situation.history.machine(peer.machine)?.halted?.id ?? 0 };
  const record = situation.history.task(peer.task);
  if (record) return endOfTask(record, peer.workload.name, gone.at, situation);
  const { finishedAt } = situation.machineNamed(peer.machine)?.containers.find(({ id }) => id === peer.id) ?? {};
  const hasStopped = typeof finishedAt === 'number' && finishedAt >= gone.at && finishedAt - gone.at <= EXITS_WITHIN;
  return hasStopped && peer.task === null ? { is: 'stop', name: peer.container, event: 0 } : undefined;
}

/** Returns why the service of this name lost a task just before calls to it began to fail, if it has. */
export function endBehindName(host: string, since: Micros, situation: Situation): TracedEnd | undefined {
  const service = situation.snapshot.services.find((one) => isNamed(one, host));
  if (!service) return undefined;
  const ends = situation.taskRecordsOf(service.id).flatMap((record) => {
    const halted = situation.history.machine(record.node)?.halted;
    const end = record.exited ?? (isAfter(halted, record.running) ? halted : null);
    return record.running && end && end.at <= since ? { record, at: end.at } : [];
  });
  const [last] = ends.sort((a, b) => b.at - a.at);
  // The end explains nothing once another task has taken over.
  const isReplaced = situation
    .taskRecordsOf(service.id)
    .some((one) => one.running && one.running.at < since && !one.exited && !ends.some(({ record }) => record === one));
  return last && !isReplaced ? endOfTask(last.record, service.name, last.at, situation) : undefined;
}

function endOfTask(record: TaskRecord, service: string, at: Micros, { history }: Situation): TracedEnd | undefined {
  const { stopped, failure, node, nodeId, serviceId } = record;
  const task = nameOf({ serviceName: service, slot: record.slotNumber });
  const end = (is: TaskEnd['is'], name: string, { id }: EventRef): TracedEnd => ({ is, name, event: id });
  const isNear = (ref: EventRef | null | undefined): ref is EventRef =>
    Boolean(ref && Math.abs(ref.at - at) <= EXITS_WITHIN);
  const { halted, conditions } = history.machine(node) ?? {};
  if (node && isNear(halted) && (conditions?.power || conditions?.daemon || record.exited))
    return end(record.exited ? 'daemon' : 'power', node, halted);
  if (failure && isNear(failure) && failure.kind !== 'rejected')
    return end(({ killed: 'kill', exited: 'exit', unhealthy: 'unhealthy' } as const)[failure.kind], task, failure);
  const { removed, scaled, update } = history.service(serviceId) ?? {};
  if (removed && removed.at <= at) return end('removal', service, removed);
  if (!stopped || stopped.at > at) return undefined;
  if (stopped.isRemoved) return end('scale', service, scaled && isAfter(stopped, scaled) ? scaled : stopped);
  if (successorsOf(record)[0]?.isOfUpdate)
    return end('update', service, update && isAfter(stopped, update) ? update : stopped);
  const drain = history.node(nodeId)?.drainAsked;
  const isDrained = drain && isAfter(drain, record.created) && isAfter(stopped, drain);
  return node && isDrained ? end('drain', node, drain) : end('stop', task, stopped);
}
