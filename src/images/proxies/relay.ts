/**
 * The forwarding that nginx, HAProxy and Traefik share. It passes a client's request to an upstream server over a new
 * connection, and the answer back. If the client asks to keep its connection open (`hold`), the two connections are
 * paired as a tunnel, unless they carry HTTP requests that the proxy reads one by one.
 * Simplified: each request opens a new upstream connection, and one timeout covers connecting and waiting. A stream of
 * bytes has it only for connecting.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import type { AppRequest, FlowResult, IncomingRequest } from '../../engine/runtime/sockets.ts';
import type { Micros } from '../../protocol/events.ts';

/** A request that waits for its upstream. Each proxy adds what it needs to retry and to answer. */
export interface Exchange {
  readonly incoming: IncomingRequest;
  /** The part of the configuration that chose the upstream, for the captions. */
  rule?: string | undefined;
}

export interface RelayState<Waiting extends Exchange> {
  /** By the client's connection. */
  waiting: Record<string, Waiting>;
  /** Upstream connections by the client's held connection. */
  tunnels: Record<string, { upstream: number; tls: AppRequest['tls'] }>;
}

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

const TOKEN = 'relay/';

/** nginx's default `worker_connections`. The limit also ends a loop in which a proxy passes requests to itself. */
export const MAX_WAITING = 512;

export function isFull({ waiting }: RelayState<Exchange>): boolean {
  return Object.keys(waiting).length >= MAX_WAITING;
}

/** Opens the upstream connection and notes the exchange. `readsHttp` is false for a proxy in TCP mode. */
export function forward<Waiting extends Exchange>(
  { sockets }: ProgramContext,
  state: RelayState<Waiting>,
  exchange: Waiting,
  { host, port }: Endpoint,
  request: AppRequest,
  timeout: Micros,
  readsHttp = true,
): void {
  const { incoming } = exchange;
  const { connection } = incoming;
  const hold = incoming.hold && !(readsHttp && incoming.request.keepAlive);
  state.waiting[connection] = exchange;
  const upstream = sockets.connect(`${TOKEN}${connection}`, { host, port, protocol: 'tcp' }, request, {
    timeout,
    hold,
    relays: connection,
    rule: exchange.rule,
  });
  if (hold) state.tunnels[connection] = { upstream, tls: request.tls };
}

/** Sends a request through its connection's tunnel. Returns false if there is none. */
export function tunnelled(
  { sockets }: ProgramContext,
  state: RelayState<Exchange>,
  incoming: IncomingRequest,
): boolean {
  const tunnel = state.tunnels[incoming.connection];
  if (tunnel) sockets.send(tunnel.upstream, `${TOKEN}${incoming.connection}`, { ...incoming.request, tls: tunnel.tls });
  return tunnel !== undefined;
}

/**
 * Takes out the exchange that waits for this answer. Null if there is none; an answer in a tunnel is passed on here.
 */
export function exchangeOf<Waiting extends Exchange>(
  { sockets }: ProgramContext,
  state: RelayState<Waiting>,
  token: string,
  result: FlowResult,
): Waiting | null {
  const connection = clientOf(token);
  const exchange = state.waiting[connection];
  delete state.waiting[connection];
  if (!exchange && connection in state.tunnels) {
    if (result.ok) sockets.respond(connection, result.response);
    else sockets.hangUp(connection);
  }
  if (!result.ok || !result.servedBy) delete state.tunnels[connection];
  return exchange ?? null;
}

/** The handlers that keep both ends of a tunnel in step. */
export const tunnelHandlers: Pick<Program<RelayState<Exchange>>, 'chunk' | 'closed' | 'hungUp'> = {
  chunk: ({ sockets }, _state, token, body) => sockets.push(clientOf(token), body),
  closed({ sockets }, state, token) {
    delete state.tunnels[clientOf(token)];
    sockets.hangUp(clientOf(token));
  },
  hungUp({ sockets }, state, connection) {
    const upstream = state.tunnels[connection]?.upstream;
    if (upstream === undefined) return;
    delete state.tunnels[connection];
    delete state.waiting[connection];
    sockets.hangUp(upstream);
  },
};

function clientOf(token: string): number {
  return Number(token.slice(TOKEN.length));
}

/** Returns true if the request never reached a server, so that it is safe to send it again. */
export function neverConnected(result: FlowResult & { ok: false }): boolean {
  return result.reason === 'timed out' ? result.dropped !== null : result.reason !== 'connection reset';
}

/** Parses `host` or `host:port`. */
export function endpointOf(text: string, defaultPort: number): Endpoint {
  const [, host = text, port] = /^(.*):(\d+)$/.exec(text) ?? [];
  return { host, port: port === undefined ? defaultPort : Number(port) };
}
