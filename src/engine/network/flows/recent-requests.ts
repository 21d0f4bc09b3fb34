/**
 * Keeps a summary of the last few finished requests, from which the page draws their routes. It only observes: it emits
 * no event, schedules nothing and draws no random number.
 */
import type { RequestView } from '../../../protocol/network-view.ts';
import { SLOW_ANSWER } from '../../../protocol/request-history.ts';
import type { FlowResult } from '../../runtime/sockets.ts';
import type { Flow } from './flow-state.ts';

/** The limit applies per kind, so that a busy load generator cannot push out a typed request. */
export const MAX_RECENT_REQUESTS = 6;

export interface RecentRequests {
  count: number;
  /** Oldest first. The list is replaced, never edited, so a snapshot can share it. */
  list: readonly RequestView[];
}

/** Adds a finished request. `way` holds the details that the flow itself does not know. */
export function noteRequest(
  recent: RecentRequests,
  flow: Flow,
  result: FlowResult,
  way: Pick<RequestView, 'entry' | 'network' | 'endedAt'>,
): void {
  const { origin, target, server, title } = flow;
  const kind = flow.traced ? 'typed' : flow.load !== null ? 'load' : 'internal';
  const dropped = result.ok ? null : flow.dropped;
  const wire = dropped?.room === 'wire' ? flow.legs.findLast((leg) => leg.wire)?.wire : null;
  const stoppedAt = wire ? wire.to : (dropped?.machine ?? '');
  const request: RequestView = {
    id: ++recent.count,
    kind,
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
    ...(result.ok && result.took >= SLOW_ANSWER && { slowAfter: result.took }),
  };
  const { list } = recent;
  const isFull = list.reduce((sum, other) => sum + Number(other.kind === kind), 0) >= MAX_RECENT_REQUESTS;
  const kept = isFull
    ? list.toSpliced(
        list.findIndex((other) => other.kind === kind),
        1,
      )
    : [...list];
  kept.push(request);
  recent.list = kept;
}
