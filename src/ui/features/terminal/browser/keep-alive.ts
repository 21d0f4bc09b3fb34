/**
 * HTTP keep-alive for the simulated Browser. The next request to the same host and port reuses the connection, and so
 * reaches the same task. Simplified: it keeps one connection for each, where a real browser may open six.
 */

import { staysOpen } from '../../../../lib/clients/keep-alive.ts';
import type { CallResult, ConnectCall } from '../../../../protocol/network-call.ts';
import { type OpenRequest, openRequest } from '../../../state/client-requests.ts';

/** The browser's own limit, for a server that never closes an idle connection. */
const IDLE_MS = 300_000;

type Target = Pick<ConnectCall['target'], 'host' | 'port'>;

/** The last request of each idle connection, and the connection's id. Its server may have closed it since. */
const idleConnections = new Map<string, { request: OpenRequest; flow: number }>();

const keyOf = ({ host, port }: Target): string => `${host}:${port}`;

export interface PageRequest extends Pick<OpenRequest, 'result' | 'close'> {
  /** Returns true once the request has been answered on a connection that an earlier one has opened. */
  isReused(): boolean;
}

/** Sends a request on the target's connection, or on a new one. */
export function sendWithKeepAlive(call: ConnectCall): PageRequest {
  const key = keyOf(call.target);
  const keepAliveCall: ConnectCall = {
    ...call,
    request: { ...call.request, keepAlive: true },
    hold: true,
    idleMs: IDLE_MS,
  };
  const reused = idleConnections.get(key);
  idleConnections.delete(key);
  let request = reused?.request.send(keepAliveCall) ?? openRequest(keepAliveCall);
  let isStopped = false;
  let isReused = false;
  const answer = async (): Promise<CallResult | null> => {
    let result = await request.result;
    if (reused && !isStopped && wasClosed(result)) {
      request = openRequest(keepAliveCall);
      result = await request.result;
    } else isReused = result?.ok === true && result.flow === reused?.flow;
    if (isStopped) return null;
    if (result && staysOpen(result)) idleConnections.set(key, { request, flow: result.flow });
    else request.close();
    return result;
  };
  const close = (): void => {
    isStopped = true;
    request.close();
  };
  return { result: answer(), close, isReused: () => isReused };
}

/** Returns true if a reused connection has ended, so the request is repeated. After a rewind, the result is null. */
const wasClosed = (result: CallResult | null): boolean =>
  result === null || (!result.ok && result.reason === 'connection reset' && result.flow > 0);

export function closeConnection(target: Target): void {
  idleConnections.get(keyOf(target))?.request.close();
  idleConnections.delete(keyOf(target));
}

/** Drops all connections without closing them, because their cluster has been replaced. */
export function forgetConnections(): void {
  idleConnections.clear();
}
