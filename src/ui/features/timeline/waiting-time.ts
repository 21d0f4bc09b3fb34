/**
 * The clients' waiting time: the longest among the requests that have just ended. It goes by their end, because of those
 * that have just been sent only the quick ones are known, and every overload would seem to be over.
 */
import type { Micros } from '../../../protocol/events.ts';
import { type RequestHistory, waitOf } from '../../../protocol/request-history.ts';

/** A request counts for at least this long after its end. */
const LEAST_WINDOW: Micros = 2_000_000;

export interface WaitPoint {
  at: Micros;
  wait: Micros;
}

export const hasWaits = ({ groups }: RequestHistory): boolean => groups.at(-1)?.longest !== undefined;

const windowOf = ({ interval }: RequestHistory): Micros => Math.max(LEAST_WINDOW, 2 * interval);

/** A request that ended after `at` counts with its wait up to then. Returns 0 if there is none, and none just before. */
export function waitAt(history: RequestHistory, at: Micros): Micros {
  const from = at - windowOf(history);
  let wait = 0;
  for (const { longest } of history.groups)
    if (longest && longest.endedAt > from) wait = Math.max(wait, waitOf(longest) - Math.max(0, longest.endedAt - at));
  return wait;
}

/** Has about one point for each of the history's intervals, at most. */
export function waitCurve(history: RequestHistory, end: Micros): WaitPoint[] {
  if (!hasWaits(history)) return [];
  const ends = history.groups.flatMap(({ longest }) => longest?.endedAt ?? []);
  const last = Math.min(end, Math.max(...ends) + windowOf(history));
  const moments: Micros[] = [];
  for (let at = Math.min(...ends); at < last; at += windowOf(history) / 2) moments.push(at);
  return [...moments, last].map((at) => ({ at, wait: waitAt(history, at) }));
}
