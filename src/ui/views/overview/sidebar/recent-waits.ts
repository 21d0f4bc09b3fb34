/**
 * Computes the points of the curve of the clients' waiting time over the last minute. Each point is the longest wait
 * among the requests that ended just before it. Selecting them by their start would make every overload seem to be
 * over, because of the requests that were just sent only the quick ones have a result yet.
 */
import type { Micros } from '../../../../protocol/events.ts';
import { type RequestHistory, waitOf } from '../../../../protocol/request-history.ts';

const SPAN: Micros = 60_000_000;
const POINTS = 31;

/** Returns evenly spaced waits, the last at `now`. Empty unless a request has reached a task with a CPU cost. */
export function recentWaits({ groups, interval }: RequestHistory, now: Micros): Micros[] {
  const step = SPAN / (POINTS - 1);
  const window = Math.max(step, 2 * interval);
  const requests = groups.flatMap(({ longest }) =>
    longest && longest.endedAt <= now && longest.endedAt > now - SPAN - window ? longest : [],
  );
  if (requests.length === 0) return [];
  return Array.from({ length: POINTS }, (_, index) => {
    const at = now - SPAN + index * step;
    return Math.max(0, ...requests.filter(({ endedAt }) => endedAt <= at && endedAt > at - window).map(waitOf));
  });
}
