/**
 * Builds the marks (see `mark.ts`) of requests. A route is known only once its request has ended, so it is replayed
 * from then on. A request is `typed` by the user, part of the clients' `load`, or `internal` between containers.
 */
import type { Micros } from '../../../../protocol/events.ts';
import type { RequestView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { earlyCallFor } from '../../../state/early-calls.ts';
import { firstInEachInterval, type Mark, screenToVirtualTime, showsRoutine } from './mark.ts';

export interface RequestMark extends Mark {
  request: RequestView;
  isLabelled: boolean;
  hasFailed: boolean;
  /** The service that was not ready yet. Such a request does not count as failed. */
  waitsFor?: string;
}

const TRAVEL_MS = 1400;
const REST_MS = { answered: 800, typed: 2000, failed: 1100 } as const;
const DOT_GAP_MS = 300;
/** One client request gets a label per interval, which is no multiple of their cycle through the nodes. */
const LABEL_GAP_MS = 2900;

/** Returns a mark that travels a whole route from `since` on and, if `restMs` is set, one that stays at its end. */
export function journeyMarks(key: string, since: Micros, speed: number, restMs = 0, travelMs = TRAVEL_MS): Mark[] {
  const until = since + screenToVirtualTime(travelMs, speed);
  const journey: Mark = { key, phase: 'travels', since, until, start: 0, end: 1, willRest: restMs > 0 };
  if (restMs === 0) return [journey];
  return [
    journey,
    { key, phase: 'rests', since: until, until: until + screenToVirtualTime(restMs, speed), start: 1, end: 1 },
  ];
}

const hasFailed = ({ failure, status, isBadAnswer }: RequestView): boolean =>
  failure !== null || status >= 500 || isBadAnswer === true;

/** The user's own request is always shown with the outcome that the terminal prints. */
function outcomeOf(request: RequestView, snapshot: Snapshot): Pick<RequestMark, 'hasFailed' | 'waitsFor'> {
  const early = request.kind === 'typed' ? undefined : earlyCallFor(snapshot, request);
  return early ? { hasFailed: false, waitsFor: early.target } : { hasFailed: hasFailed(request) };
}

/** Returns how long a request's mark stays at the end of its route. */
function restMsOf({ kind }: RequestView, isFailure: boolean, isLabelled: boolean): number {
  if (kind === 'typed') return REST_MS.typed;
  if (isFailure) return REST_MS.failed;
  return isLabelled ? REST_MS.answered : 0;
}

/** `hidesClientLabels` is set while something else needs the user's attention. */
export function requestMarks(snapshot: Snapshot, speed: number, hidesClientLabels: boolean): RequestMark[] {
  const { now, recentRequests = [], taskLoads = [] } = snapshot;
  const travelTime = screenToVirtualTime(TRAVEL_MS, speed);
  // A nested call ends before its cause does. Only the first call of a chain is drawn, and those for the user's own
  // request are left to its step-by-step replay.
  const isInnerCall = ({ origin, endedAt, id }: RequestView): boolean =>
    origin.kind === 'container' &&
    recentRequests.some(
      (other) =>
        other.kind === 'internal' &&
        other.id > id &&
        other.server?.container === origin.container &&
        other.endedAt - endedAt < travelTime,
    );
  const isDrawn = (one: RequestView): boolean =>
    one.kind === 'typed' ? !one.isCaused : showsRoutine(speed) && !isInnerCall(one);
  // Every typed request is kept. Others are thinned out, separately for each kind and for failed and slow ones.
  const requests = firstInEachInterval(
    recentRequests.filter(isDrawn).sort((a, b) => a.id - b.id),
    screenToVirtualTime(DOT_GAP_MS, speed),
    (one) => [one.kind === 'typed' ? String(one.id) : `${one.kind} ${hasFailed(one)} ${!one.slowAfter}`, one.endedAt],
  );
  const clientRequests = hidesClientLabels ? [] : requests.filter(({ kind }) => kind === 'load');
  const labelled = firstInEachInterval(clientRequests, screenToVirtualTime(LABEL_GAP_MS, speed), ({ endedAt }) => [
    '',
    endedAt,
  ]);
  // Where requests queue, slow answers are too many for a label each.
  const labelsSlow = !hidesClientLabels && taskLoads.length === 0;
  // The user's own requests get their labels first, and of those the latest.
  requests.sort((a, b) => (b.kind === 'typed' ? b.id : 0) - (a.kind === 'typed' ? a.id : 0));
  return requests.flatMap((request) => {
    const { id, kind, slowAfter, endedAt } = request;
    const isLabelled =
      kind === 'typed' || (labelsSlow && kind === 'load' && slowAfter !== undefined) || labelled.includes(request);
    const outcome = outcomeOf(request, snapshot);
    // A container's call waits until the request that may have caused it has arrived.
    const since = kind === 'internal' ? endedAt + travelTime : endedAt;
    return journeyMarks(`request ${id}`, since, speed, restMsOf(request, outcome.hasFailed, isLabelled))
      .filter(({ until }) => until > now)
      .map((mark) => ({ ...mark, request, isLabelled, ...outcome }));
  });
}

/** Returns static marks for the requests that end exactly now, for a user who has jumped to one. */
export function endingRequestMarks({ now, network }: Snapshot): RequestMark[] {
  const resting = { phase: 'rests', since: now, until: now + 1, start: 1, end: 1, isLabelled: true } as const;
  return (network?.requests ?? [])
    .filter(({ endedAt }) => endedAt === now)
    .map((request) => ({ ...resting, key: `request ${request.id}`, request, hasFailed: hasFailed(request) }));
}
