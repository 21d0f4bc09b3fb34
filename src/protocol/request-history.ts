/** The requests of the load generators over a whole branch. Like outages, they travel beside the snapshots. */
import type { Micros } from './events.ts';

/** An answer is slow from this duration on. One lost SYN already costs twice as much. */
export const SLOW_ANSWER: Micros = 500_000;

/** A wait is shown as trouble from this duration on. Shorter ones also occur while a service keeps up. */
export const LONG_WAIT: Micros = 1_000_000;

export type RequestOutcome = 'answered' | 'slow' | 'failed';

/** Identifies a request well enough to replay it. */
export interface PastRequest {
  readonly flow: number;
  readonly sentAt: Micros;
  readonly endedAt: Micros;
}

/** The requests of one load generator that were sent within one interval and ended alike. */
export interface RequestGroup {
  readonly load: number;
  readonly outcome: RequestOutcome;
  /** The service id and the image of the task that responded. Empty if none did. */
  readonly service: string;
  readonly image: string;
  /** Set if an update left the load balancer with fewer tasks than the service desires, as `stop-first` does. */
  readonly shortage: { readonly serving: number; readonly desired: number } | null;
  readonly count: number;
  readonly first: PastRequest;
  /** The one that took longest. It is noted from the first request on that has met a task with a CPU cost. */
  readonly longest?: PastRequest;
}

export interface RequestHistory {
  /** Intervals begin at the multiples of this duration. */
  readonly interval: Micros;
  /** In the order of their intervals. */
  readonly groups: readonly RequestGroup[];
}

export const NO_REQUESTS: RequestHistory = { interval: 500_000, groups: [] };

export const waitOf = ({ sentAt, endedAt }: PastRequest): Micros => endedAt - sentAt;

export const intervalOf = ({ first }: RequestGroup, interval: Micros): number => Math.floor(first.sentAt / interval);

/** A failure counts as recent for this long after its request was sent. */
const RECENT: Micros = 45_000_000;

/** Returns a request that has failed shortly before `now`. */
export function recentFailure(groups: readonly RequestGroup[], now: Micros): PastRequest | null {
  const failed = groups.findLast(({ outcome, first }) => outcome === 'failed' && first.endedAt <= now)?.first;
  return failed && now - failed.sentAt < RECENT ? failed : null;
}
