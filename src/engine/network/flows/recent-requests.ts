/**
 * Keeps a summary of the last few finished requests, from which the page draws their routes. It only observes: it emits
 * no event, schedules nothing and draws no random number.
 */
import type { RequestView } from '../../../protocol/network-view.ts';
import { SLOW_ANSWER } from '../../../protocol/request-history.ts';
import type { FlowResult } from '../../runtime/sockets.ts';
import { type Flow, isReused } from './flow-state.ts';

/** The limit applies per kind, so that a busy load generator cannot push out a typed request. */
export const MAX_RECENT_REQUESTS = 6;

const KINDS: readonly RequestView['kind'][] = ['typed', 'load', 'internal'];
/** At this length the list is cut back to the latest requests of each kind. */
const THIN_AT = 16 * MAX_RECENT_REQUESTS;

const MAX_SAMPLES = 32;
/** The least time between two samples. Clients dial the nodes in turn, so an even interval could always meet the same node. */
const SAMPLE_GAP = { otherEntry: 300_000, sameEntry: 450_000 } as const;

export interface RecentRequests {
  count: number;
  /** Oldest first. It is thinned out only now and then, so read it with `latestRequests`. */
  list: RequestView[];
  /** Few enough to draw, over a longer time; oldest first. Failures and slow answers are `troubled`, so that they are not crowded out. */
  samples: Record<RequestView['kind'] | 'troubled', RequestView[]>;
}

/** Adds a finished request. `way` holds the details that the flow itself does not know. */
export function noteRequest(
  recent: RecentRequests,
  flow: Flow,
  result: FlowResult,
  way: Pick<RequestView, 'entry' | 'network' | 'endedAt'>,
): void {
  const { origin, target, server, title } = flow;
  // `typed`: the user's request or one that it caused. `internal`: a program's own.
  const kind = flow.traced ? 'typed' : flow.load !== null ? 'load' : 'internal';
  const dropped = result.ok ? null : flow.dropped;
  // A `room` is the place of a drop. A packet lost on the wire between two hosts counts as stopped at its destination.
  const wire = dropped?.room === 'wire' ? flow.legs.findLast((leg) => leg.wire)?.wire : null;
  const stoppedAt = wire ? wire.to : (dropped?.machine ?? '');
  const request: RequestView = {
    id: ++recent.count,
    kind,
    isReused: flow.isOwn && isReused(flow),
    isCaused: flow.traced && !flow.isOwn && origin.kind === 'container',
    origin,
    target,
    title,
    entry: way.entry,
    network: way.network,
    endedAt: way.endedAt,
    entered: !wire || wire.encapsulation !== null || server !== null,
    server: server && { machine: server.machine, container: server.container },
    lostTowards: stoppedAt === '' || stoppedAt === way.entry ? null : stoppedAt,
    status: result.ok ? result.response.status : 0,
    failure: result.ok ? null : result.reason,
  };
  if (recent.list.length >= THIN_AT) recent.list = latestRequests(recent);
  // For a request that timed out because of overload, this is the server to blame.
  const overloaded =
    dropped?.reason === 'overloaded' && request.failure === 'timed out' && (request.server ?? flow.turnedAwayBy);
  const blamed = overloaded ? { ...request, overloaded } : request;
  const judged = flow.isBadAnswer ? { ...blamed, isBadAnswer: true as const } : blamed;
  recent.list.push(result.ok && result.took >= SLOW_ANSWER ? { ...judged, slowAfter: result.took } : judged);
  sample(recent, recent.list.at(-1)!);
}

/** Adds the request to its list of samples, unless it follows the last one too closely. */
function sample({ samples }: RecentRequests, request: RequestView): void {
  const { kind, failure, status, isBadAnswer, slowAfter, entry, endedAt } = request;
  const list = samples[kind !== 'typed' && (failure || status >= 500 || isBadAnswer || slowAfter) ? 'troubled' : kind];
  const last = list.at(-1);
  const gap = kind === 'typed' ? 0 : SAMPLE_GAP[entry === last?.entry ? 'sameEntry' : 'otherEntry'];
  if (last && endedAt - last.endedAt < gap) return;
  if (list.push(request) > (kind === 'typed' ? MAX_RECENT_REQUESTS : MAX_SAMPLES)) list.shift();
}

/** Returns a new list with the last requests of each kind, oldest first. */
export function latestRequests({ list }: RecentRequests): RequestView[] {
  return KINDS.flatMap((kind) => list.filter((one) => one.kind === kind).slice(-MAX_RECENT_REQUESTS)).sort(
    (a, b) => a.id - b.id,
  );
}
