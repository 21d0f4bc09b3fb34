/**
 * Remembers the latest failed request of the user and of a program, so that the diagnosis can explain it. It only
 * observes: it emits no event and schedules nothing.
 */

import { endOfLog } from '../../../lib/error-line.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { FailedRequest, FlowOrigin } from '../../../protocol/network-view.ts';
import type { Container } from '../../runtime/container.ts';
import { askerOf } from '../../runtime/process-context.ts';
import type { FlowResult } from '../../runtime/sockets.ts';
import type { NodeNetwork } from '../node-network.ts';
import type { Flow } from './flow-state.ts';
import { relayOf } from './relays.ts';

const LOG_LINES = 5;
/** After `docker run curl ...` without `-t`, only a request within 5 s counts as the user's. */
const ONE_OFF_WITHIN: Micros = 5_000_000;

export interface Hosts {
  container(machine: string, id: string): Container | undefined;
  node(machine: string): NodeNetwork;
}

/**
 * Takes a traced flow (a connection) that has just got its result. A failure is kept as `failedRequest` if the user
 * sent it, and as `failedCall` if a program did. The user's next success clears the former.
 */
export function noteOutcome(
  failed: { failedRequest?: FailedRequest | undefined; failedCall?: FailedRequest | undefined },
  flow: Flow,
  result: FlowResult,
  at: Micros,
  hosts: Hosts,
): void {
  const isOwn = isUsers(flow, hosts);
  if (result.ok && result.response.status < 400) {
    if (isOwn) failed.failedRequest = undefined;
    return;
  }
  const { event, origin, target, server, dropped, askedAt, lines } = flow;
  const container = server && hosts.container(server.machine, server.container);
  const log = endOfLog(container?.logs ?? [], LOG_LINES).flatMap((line) => (line.at >= askedAt ? line.text : []));
  const { failedCall: call } = failed;
  // If the server's own call failed during this request, that is the deeper cause.
  const isServersCall =
    call?.origin.kind === 'container' && call.origin.container === server?.container && call.at >= askedAt;
  const relay = result.ok ? relayOf(flow, result.response.status) : undefined;
  failed[isOwn ? 'failedRequest' : 'failedCall'] = {
    event,
    at,
    origin,
    target,
    caller: callerOf(flow, hosts),
    result: result.ok ? result.response.status : result.reason,
    drop:
      dropped && !result.ok
        ? { machine: dropped.machine, reason: dropped.reason, detail: dropped.detailCode ?? null }
        : null,
    refusal: (!result.ok && flow.refusal) || null,
    server: container ? { machine: server.machine, name: container.config.name, log, ...(lines && { lines }) } : null,
    call: isServersCall ? (call.call ?? call) : null,
    ...(relay && { relay }),
  };
}

/** Describes a name that the user's tool in a container could not resolve, as a request without a port. */
export function failedLookup(
  origin: FlowOrigin,
  name: string,
  event: EventId,
  at: Micros,
  hosts: Hosts,
): FailedRequest {
  const target = { host: name, port: 0, protocol: 'udp' } as const;
  const caller = callerOf({ origin }, hosts);
  return {
    event,
    at,
    origin,
    target,
    caller,
    result: 'name not found',
    drop: null,
    refusal: null,
    server: null,
    call: null,
  };
}

function callerOf({ origin }: Pick<Flow, 'origin'>, hosts: Hosts): FailedRequest['caller'] {
  if (origin.kind !== 'container') return null;
  const container = hosts.container(origin.machine, origin.container);
  const sandbox = container && hosts.node(origin.machine).sandboxOf(origin.container);
  const networks = sandbox?.host ? ['host'] : (sandbox?.interfaces.map(({ networkName }) => networkName) ?? []);
  return { name: container?.config.name ?? '', networks };
}

/** In a container, the user sends requests by `docker exec`, or by a `docker run` of a client or a shell. */
export function isUsers({ origin, reply, openedAt }: Flow, hosts: Hosts): boolean {
  if (origin.kind !== 'container') return true;
  const container = hosts.container(origin.machine, origin.container);
  const asker = container && reply && askerOf(container, reply.token);
  if (!asker) return false;
  // The main process has no token. Any other is an exec, or a health check (`probe/`).
  if (asker.token !== null) return !asker.token.startsWith('probe/');
  const { taskId, listening, config, startedAt } = container;
  if (taskId !== null || listening.length > 0 || 'com.docker.compose.service' in config.labels) return false;
  return config.tty || openedAt - (startedAt ?? 0) < ONE_OFF_WITHIN;
}
