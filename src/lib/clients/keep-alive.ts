/** Reuses an HTTP client's connections, so that its requests to one origin reach one task. Source: RFC 9112, 9.3. */

import type { CallResult, ConnectCall } from '../../protocol/network-call.ts';
import { headerOf } from '../header-of.ts';
import type { ClientIo } from './client.ts';
import type { Url } from './http.ts';

export interface ConnectionPool {
  /** The prefix of its connections' tokens. */
  name: string;
  opened: number;
  /** The open connections. */
  held: { origin: string; token: string }[];
  /** The connection of the pending request, if an earlier one opened it. */
  reused: string | null;
}

export const emptyPool = (name: string): ConnectionPool => ({ name, opened: 0, held: [], reused: null });

export const originOf = ({ scheme, host, port }: Url): string => `${scheme}://${host.toLowerCase()}:${port}`;

export const asksToClose = (headers: Readonly<Record<string, string>>): boolean =>
  /\bclose\b/i.test(headerOf(headers, 'connection') ?? '');

/** Returns true if the connection stays open after the response, which only a container's HTTP server allows. */
export const staysOpen = (result: CallResult): boolean =>
  result.ok && result.servedBy !== null && result.response.status > 0 && !asksToClose(result.response.headers);

/** Sends a request on the origin's connection, or on a new one, which stays open if `hold` is set. */
export function sendPooled(io: ClientIo, pool: ConnectionPool, origin: string, call: ConnectCall, hold: boolean): void {
  const request = { ...call.request, keepAlive: true as const };
  pool.reused = pool.held.find((one) => one.origin === origin)?.token ?? null;
  if (pool.reused !== null) return io.send(pool.reused, request);
  const token = `${pool.name}-${++pool.opened}`;
  if (hold) pool.held.push({ origin, token });
  io.connect(token, hold ? { ...call, request, hold } : call);
}

/** Ends the pending request, and closes its connection unless that stays open. */
export function finishRequest(io: ClientIo, pool: ConnectionPool, token: string, result: CallResult): void {
  pool.reused = null;
  if (!staysOpen(result)) releaseConnection(io, pool, token);
}

export function releaseConnection(io: ClientIo, pool: ConnectionPool, token: string): void {
  if (pool.held.some((one) => one.token === token)) io.close(token);
  pool.held = pool.held.filter((one) => one.token !== token);
}
