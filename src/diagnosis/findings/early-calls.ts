/**
 * Recognises "early calls": requests that failed only because their target service was still starting for the first
 * time. They are not reported as problems, and the views draw them as waiting.
 */

import type { ConnectionView, FailureRun } from '../../protocol/connection-view.ts';
import type { EarlyCall } from '../../protocol/early-call.ts';
import type { ServiceView, TaskView } from '../../protocol/snapshot.ts';
import { FAILURE_COUNTS_FOR, isNamed, resolves, targetServiceOf } from '../assessment/requests.ts';
import { latest, SECOND } from '../facts/history/event-ref.ts';
import type { ServiceRecord } from '../facts/history/service-history.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { hasEnded } from '../facts/situation/task-index.ts';
import { GOSSIP_DELAY } from './failure-causes.ts';

/** A caller that has not tried again this long after its target came up is no longer waiting. */
const RETRIES_WITHIN = 5 * SECOND;
/** A deployment creates its next service, and a service its first task, within this time even over slow links. */
const NEXT_WRITE_WITHIN = 6 * SECOND;

/** Returns the early call if the target's first start explains all recent failures of the connection, else null. */
export function earlyCallOf(connection: ConnectionView, situation: Situation): EarlyCall | null {
  const { key, lastFailure, lastSuccessAt, failures = [] } = connection;
  if (!lastFailure) return null;
  // A run is a series of failures of one kind.
  const runs = failures.filter(({ at }) => at === lastFailure.at || situation.now - at < FAILURE_COUNTS_FOR);
  if (!runs.every((run) => isTargetUnknown(run) || isBooting(run))) return null;
  const service = targetServiceOf(connection, situation.snapshot);
  if (!service || !canReach(connection, service, situation)) {
    if (!mayBeDeployedYet(connection, situation)) return null;
    return { connection: key, target: connection.target.host, isWaiting: true };
  }
  const record = situation.historyOf(service);
  if (!record?.created || !runs.every((run) => isDuringFirstStart(run, record))) return null;
  const call = { connection: key, target: service.name };
  if ((lastSuccessAt ?? 0) > lastFailure.at) return { ...call, isWaiting: false };
  const { running, interrupted } = record.firstStart;
  if (!running) return !interrupted && isOnItsWayUp(service, record, situation) ? { ...call, isWaiting: true } : null;
  if (situation.runningCount(service) <= 0 || situation.failuresOf(service).length > 0) return null;
  return { ...call, isWaiting: situation.now - Math.max(running.at, lastFailure.at) < RETRIES_WITHIN };
}

/** Returns true if the request failed because its node knew no task of the target. */
const isTargetUnknown = ({ drop, reason }: FailureRun): boolean =>
  (drop ?? reason) === 'name not found' || drop === 'no backend' || drop === 'port not published';

const isBooting = ({ refusal }: FailureRun): boolean => refusal?.is === 'starting';

/** The first start lasts until the nodes have learned of a running task, and its program listens. */
function isDuringFirstStart(run: FailureRun, { firstStart: { running, interrupted } }: ServiceRecord): boolean {
  if (interrupted && run.at >= interrupted.at) return false;
  return !running || run.at <= running.at + (isBooting(run) ? FAILURE_COUNTS_FOR : GOSSIP_DELAY);
}

/** Returns true if the caller will find the service once it is up. Clients use its published port. */
function canReach({ from, to, target }: ConnectionView, service: ServiceView, situation: Situation): boolean {
  if (!from || to?.id === service.id) return true;
  const host = target.host.replace(/^tasks\./, '');
  const caller = situation.serviceWithId(from.id);
  if (caller) return resolves(caller, service, host);
  const endpoint = situation.snapshot.network?.endpoints.find(({ container }) => container === from.id);
  return (service.networks ?? []).some(({ id }) => endpoint?.interfaces.some(({ network }) => network === id));
}

/** Returns true if the service has a task that nothing keeps from starting, or is about to get its first one. */
function isOnItsWayUp(service: ServiceView, { created, unallocated }: ServiceRecord, situation: Situation): boolean {
  if (!situation.hasLeader) return false;
  const tasks = situation.tasks.waiting(service.id);
  if (tasks.length > 0) return tasks.some((task) => isProgressing(task, situation));
  const isNew = created !== null && situation.now - created.at < NEXT_WRITE_WITHIN;
  return isNew && !unallocated && service.desired > 0;
}

function isProgressing(task: TaskView, situation: Situation): boolean {
  if (hasEnded(task) || task.err || situation.hasFailedCheck(task)) return false;
  if (task.state === 'new' && situation.taskRecordOf(task)?.unallocated) return false;
  return !situation.absent.some(({ id }) => id === task.nodeId);
}

/**
 * Returns true if the caller's stack is still being deployed, and has no service of the dialled name so far. The client
 * reports only the end of a deployment, so one counts as running while its services keep appearing.
 */
function mayBeDeployedYet({ from, target, succeeded }: ConnectionView, situation: Situation): boolean {
  const stack = situation.serviceWithId(from?.id)?.stack;
  if (!stack || succeeded > 0) return false;
  const { services, commands } = situation.snapshot;
  const members = services.filter((service) => service.stack === stack);
  if (members.some((service) => isNamed(service, target.host.replace(/^tasks\./, '')))) return false;
  const created = latest(members.map((service) => situation.historyOf(service)?.created));
  if (!created || situation.now - created.at >= NEXT_WRITE_WITHIN) return false;
  // Any report from a command since the newest service's creation means that the deployment has ended.
  return [commands?.file, commands?.failed].every((report) => (report?.after ?? 0) < created.id);
}
