/** The marks of requests. A request's way is known only once it has ended, so it is retraced from then on, by its age. */
import type { Micros } from '../../../../protocol/events.ts';
import type { RequestView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { earlyCallFor } from '../../../state/early-calls.ts';
import { firstInEachInterval, type Mark, shownFor, showsRoutine } from './mark.ts';

export interface RequestMark extends Mark {
  request: RequestView;
  isLabelled: boolean;
  hasFailed: boolean;
  /** The service that it came too early for. Such a request does not count as failed. */
  waitsFor?: string;
}

const TRAVEL_MS = 1400;
const REST_MS = { answered: 800, typed: 2000, failed: 1100 } as const;
const DOT_GAP_MS = 300;
/** One of the clients' requests gets a label in each such interval, which is no multiple of their round of the nodes. */
const LABEL_GAP_MS = 2900;

/** Returns a journey along a whole route that begins at `since`, and the rest at its end. */
export function retraced(key: string, since: Micros, speed: number, restMs = 0, travelMs = TRAVEL_MS): Mark[] {
  const until = since + shownFor(travelMs, speed);
  const journey: Mark = { key, phase: 'travels', since, until, start: 0, end: 1, willRest: restMs > 0 };
  if (restMs === 0) return [journey];
  return [journey, { key, phase: 'rests', since: until, until: until + shownFor(restMs, speed), start: 1, end: 1 }];
}

const hasFailed = ({ failure, status, isBadAnswer }: RequestView): boolean =>
  failure !== null || status >= 500 || isBadAnswer === true;

/** The user's own request is always shown with the outcome that the terminal prints. */
function outcomeOf(request: RequestView, snapshot: Snapshot): Pick<RequestMark, 'hasFailed' | 'waitsFor'> {
  const early = request.kind === 'typed' ? undefined : earlyCallFor(snapshot, request);
  return early ? { hasFailed: false, waitsFor: early.target } : { hasFailed: hasFailed(request) };
}

/** `isCalmed`: something else is being shown, so the clients' requests get no label. */
export function requestMarks(snapshot: Snapshot, speed: number, isCalmed: boolean): RequestMark[] {
  const { now, recentRequests = [], taskLoads = [] } = snapshot;
  const travel = shownFor(TRAVEL_MS, speed);
  // A call ends before its cause does. So of a chain, only the first call is drawn, and those for the user's own request are left to its story.
  const isInnerCall = ({ origin, endedAt, id }: RequestView): boolean =>
    origin.kind === 'container' &&
    recentRequests.some(
      (one) =>
        one.kind === 'internal' &&
        one.id > id &&
        one.server?.container === origin.container &&
        one.endedAt - endedAt < travel,
    );
  const isDrawn = (one: RequestView): boolean =>
    one.kind === 'typed' ? !one.isCaused : showsRoutine(speed) && !isInnerCall(one);
  const requests = firstInEachInterval(
    recentRequests.filter(isDrawn).sort((a, b) => a.id - b.id),
    shownFor(DOT_GAP_MS, speed),
    (one) => [one.kind === 'typed' ? String(one.id) : `${one.kind} ${hasFailed(one)} ${!one.slowAfter}`, one.endedAt],
  );
  const ofClients = isCalmed ? [] : requests.filter(({ kind }) => kind === 'load');
  const named = firstInEachInterval(ofClients, shownFor(LABEL_GAP_MS, speed), ({ endedAt }) => ['', endedAt]);
  // Where requests queue, slow answers are too many for a label each.
  const namesSlow = !isCalmed && taskLoads.length === 0;
  // The user's own requests get their labels first, and of those the latest.
  requests.sort((a, b) => (b.kind === 'typed' ? b.id : 0) - (a.kind === 'typed' ? a.id : 0));
  return requests.flatMap((request) => {
    const { id, kind, slowAfter, endedAt } = request;
    const isLabelled =
      kind === 'typed' || (namesSlow && kind === 'load' && slowAfter !== undefined) || named.includes(request);
    const outcome = outcomeOf(request, snapshot);
    const rest = kind === 'typed' ? 'typed' : outcome.hasFailed ? 'failed' : isLabelled ? 'answered' : null;
    // A container's call waits until the request that may have caused it has arrived.
    const since = kind === 'internal' ? endedAt + travel : endedAt;
    return retraced(`request ${id}`, since, speed, rest ? REST_MS[rest] : 0)
      .filter(({ until }) => until > now)
      .map((mark) => ({ ...mark, request, isLabelled, ...outcome }));
  });
}

/** Returns the requests that end at this very moment, at rest, for a user who has gone there to see one. */
export function endingRequestMarks({ now, network }: Snapshot): RequestMark[] {
  const rest = { phase: 'rests', since: now, until: now + 1, start: 1, end: 1, isLabelled: true } as const;
  return (network?.requests ?? [])
    .filter(({ endedAt }) => endedAt === now)
    .map((request) => ({ ...rest, key: `request ${request.id}`, request, hasFailed: hasFailed(request) }));
}
