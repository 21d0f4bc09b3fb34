/** Derives a connection's status from its latest successes and failures. That decides how its arrow is drawn. */
import { failingShare } from '../../../diagnosis/assessment/requests.ts';
import { cached } from '../../../lib/cached.ts';
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import type { EarlyCall } from '../../../protocol/early-call.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ContainerView, Snapshot } from '../../../protocol/snapshot.ts';
import { taskWithId } from '../../state/rows.ts';

/**
 * From worst to best. `waiting`: the target is starting for the first time.
 * `expected`: an inferred call that has not been made yet. `unused`: a published port that no client has
 * called. `off`: an inferred call that the user has switched off.
 */
const linkStatuses = ['failing', 'flaky', 'waiting', 'ok', 'expected', 'idle', 'unused', 'off'] as const;
export type LinkStatus = (typeof linkStatuses)[number];

/** A caller that has not tried again for this long has given up. */
const ABANDONED_AFTER: Micros = 15_000_000;
/** With `start-first`, an old task still serves for a moment beside its successor. */
const OVERLAP: Micros = 5_000_000;
/** A connection is idle after this time, which exceeds the examples' restart delays and blocking reads. */
const IDLE_AFTER: Micros = 90_000_000;

/** Returns a connection's status. Failures while the target was first starting (`early`) do not count. */
export function statusOf(connection: ConnectionView, now: Micros, early?: EarlyCall): LinkStatus {
  if (early?.isWaiting) return 'waiting';
  const { lastSuccessAt, lastStatus } = connection;
  const lastFailure = early ? null : connection.lastFailure;
  const sinceSuccess = now - (lastSuccessAt ?? Number.NEGATIVE_INFINITY);
  const sinceFailure = now - (lastFailure?.at ?? Number.NEGATIVE_INFINITY);
  if (Math.min(sinceSuccess, sinceFailure) > IDLE_AFTER) return 'idle';
  const share = failingShare({ ...connection, lastFailure }, now);
  const hasServerError = lastStatus >= 500 && sinceSuccess < sinceFailure;
  if (share === 'all' || hasServerError) return 'failing';
  return share === 'some' ? 'flaky' : 'ok';
}

/** Returns true if the caller has stopped using this port, and has reached the same name on another one since. */
export function isSuperseded(
  { from, target, lastFailure }: ConnectionView,
  all: readonly ConnectionView[],
  now: Micros,
): boolean {
  if (!from || !lastFailure || now - lastFailure.at < ABANDONED_AFTER) return false;
  return all.some(
    (other) =>
      other.from?.id === from.id &&
      other.target.host === target.host &&
      other.target.port !== target.port &&
      (other.lastSuccessAt ?? 0) > lastFailure.at,
  );
}

/** Returns true if the container that failed last was replaced, and its successors have had time to fail. */
export function isFailureOfReplacedTasks(
  { from, lastFailure, lastSuccessAt }: ConnectionView,
  snapshot: Snapshot,
): boolean {
  if (from?.kind !== 'service' || !lastFailure || (lastSuccessAt ?? 0) > lastFailure.at) return false;
  const starts = startTimesOf(containersOf(from.id, snapshot));
  return starts.length > 0 && starts.every((at) => at > lastFailure.at && snapshot.now - at >= ABANDONED_AFTER);
}

/** Returns true if all the caller's tasks were replaced since its last use, and the new ones call elsewhere. */
export function isAbandonedByNewTasks({ from, lastSuccessAt }: ConnectionView, snapshot: Snapshot): boolean {
  if (from?.kind !== 'service' || lastSuccessAt === null) return false;
  const hasMovedOn = snapshot.network?.connections.some(
    (one) => one.from?.id === from.id && (one.lastSuccessAt ?? 0) > lastSuccessAt,
  );
  if (!hasMovedOn) return false;
  const containers = containersOf(from.id, snapshot);
  const starts = startTimesOf(containers);
  const hasEndedContainer = containers.some(({ finishedAt }) => (finishedAt ?? 0) >= lastSuccessAt);
  return hasEndedContainer && starts.every((at) => at > lastSuccessAt - OVERLAP);
}

const containersByService = new WeakMap<Snapshot, Map<string | null | undefined, ContainerView[]>>();

export function containersOf(service: string, snapshot: Snapshot): ContainerView[] {
  const groups = cached(containersByService, snapshot, () => {
    const all = snapshot.machines.flatMap(({ power, containers }) => (power ? containers : []));
    return Map.groupBy(all, ({ taskId }) => taskWithId(snapshot, taskId)?.serviceId);
  });
  return groups.get(service) ?? [];
}

const startTimesOf = (containers: readonly ContainerView[]): Micros[] =>
  containers.flatMap(({ state, startedAt }) => (state === 'running' ? (startedAt ?? 0) : []));

export const isProblem = (status: LinkStatus): boolean => status === 'failing' || status === 'flaky';

export const byStatus = (a: { status: LinkStatus }, b: { status: LinkStatus }): number =>
  linkStatuses.indexOf(a.status) - linkStatuses.indexOf(b.status);
