/** Judges a connection by its latest outcomes. */
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { taskWithId } from '../../state/rows.ts';

/**
 * From worst to best. `expected`: an inferred call that has not been made yet. `unused`: a published port that no client has
 * called. `off`: an inferred call that the user has switched off.
 */
const linkStatuses = ['failing', 'flaky', 'ok', 'expected', 'idle', 'unused', 'off'] as const;
export type LinkStatus = (typeof linkStatuses)[number];

/** A connection is flaky rather than failing while its last success is younger than this. */
const RECENT_SUCCESS: Micros = 3_000_000;
const RECENT_FAILURE: Micros = 6_000_000;
const ABANDONED_AFTER: Micros = 15_000_000;
/** Longer than the restart delays and blocking reads of the example applications. */
const IDLE_AFTER: Micros = 90_000_000;

export function statusOf({ lastSuccessAt, lastFailure, lastStatus }: ConnectionView, now: Micros): LinkStatus {
  const sinceSuccess = now - (lastSuccessAt ?? Number.NEGATIVE_INFINITY);
  const sinceFailure = now - (lastFailure?.at ?? Number.NEGATIVE_INFINITY);
  if (Math.min(sinceSuccess, sinceFailure) > IDLE_AFTER) return 'idle';
  if (sinceFailure <= sinceSuccess) return sinceSuccess < RECENT_SUCCESS ? 'flaky' : 'failing';
  if (lastStatus >= 500) return 'failing';
  return sinceFailure < RECENT_FAILURE ? 'flaky' : 'ok';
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

/** Returns true if the last failure was that of a container which has been replaced, and its successors have had time to fail. */
export function isOfReplacedTasks({ from, lastFailure, lastSuccessAt }: ConnectionView, snapshot: Snapshot): boolean {
  if (from?.kind !== 'service' || !lastFailure || (lastSuccessAt ?? 0) > lastFailure.at) return false;
  const starts = snapshot.machines.flatMap(({ power, containers }) =>
    containers.flatMap(({ state, taskId, startedAt }) =>
      power && state === 'running' && taskWithId(snapshot, taskId)?.serviceId === from.id ? (startedAt ?? 0) : [],
    ),
  );
  return starts.length > 0 && starts.every((at) => at > lastFailure.at && snapshot.now - at >= ABANDONED_AFTER);
}

export const isProblem = (status: LinkStatus): boolean => status === 'failing' || status === 'flaky';

export const byStatus = (a: { status: LinkStatus }, b: { status: LinkStatus }): number =>
  linkStatuses.indexOf(a.status) - linkStatuses.indexOf(b.status);
