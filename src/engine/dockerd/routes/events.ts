/**
 * `/events`: sends past events from `since`, then streams new ones up to `until`. `moby:
 * daemon/server/router/system/system_routes.go`
 */

import type { Filters } from '../../manager/controlapi/control-request.ts';
import { parseTimestamp } from '../convert/time.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter } from '../errors.ts';
import { eventMatches, eventMessage } from '../event-log.ts';
import { parseFilters } from '../filters.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';

export const events: Route = {
  start(daemon, call) {
    const { filters: text, since, until } = call.request.query ?? {};
    const filters = parseFilters(text, 'any');
    const from = timestampParam(daemon, since);
    const to = timestampParam(daemon, until);
    daemon.stream(call);
    if (from !== null) sendPast(daemon, call, from, to, filters);
    if (to !== null && to <= daemon.host.now) return daemon.endStream(call);
    daemon.state.eventStreams.set(call.id, { filters });
    if (to !== null) daemon.later(call, 'over', to - daemon.host.now);
  },
  stages: { over: (daemon, call) => daemon.endStream(call) },
};

function timestampParam(daemon: Daemon, text: string | undefined): number | null {
  if (!text) return null;
  const at = parseTimestamp(daemon.host.epochMs, text);
  if (at === null) throw invalidParameter(`invalid time: ${text}`);
  return at;
}

function sendPast({ host, state }: Daemon, call: Call, from: number, to: number | null, filters: Filters): void {
  const nanosAt = (at: number) => (host.epochMs + at / 1000) * 1e6;
  for (const event of state.events.map(eventMessage)) {
    const isInside = event.timeNano >= nanosAt(from) && (to === null || event.timeNano <= nanosAt(to));
    if (isInside && eventMatches(event, filters)) host.chunk(call.id, { json: event });
  }
}
