/**
 * The simulated Browser's connections. The next request to the same host and port reuses an idle one, and so reaches
 * the same task. Requests at the same time open up to six, as in a real browser.
 */

import { staysOpen } from '../../../../../lib/clients/keep-alive.ts';
import type { Micros } from '../../../../../protocol/events.ts';
import type { CallResult, ConnectCall } from '../../../../../protocol/network-call.ts';
import { type OpenRequest, openRequest } from '../../../../state/client-requests.ts';

/** The browser's own limit, for a server that never closes an idle connection. */
const IDLE_MS = 300_000;
const MAX_CONNECTIONS = 6;

type Target = Pick<ConnectCall['target'], 'host' | 'port'>;

interface Pool {
  /** The last request of each idle connection, and the connection's id. Its server may have closed it since. */
  idle: { request: OpenRequest; flow: number }[];
  busy: number;
  /** Each starts a request that waits for a connection. */
  waiting: (() => void)[];
}

const pools = new Map<string, Pool>();

function poolOf({ host, port }: Target): Pool {
  const key = `${host}:${port}`;
  if (!pools.has(key)) pools.set(key, { idle: [], busy: 0, waiting: [] });
  return pools.get(key)!;
}

export interface Answered {
  result: CallResult;
  sentAt: Micros;
  /** An earlier request has opened its connection. */
  isReused: boolean;
}

/** Sends a request on an idle connection to its target, or on a new one. Resolves to null if it was aborted. */
export async function sendWithKeepAlive(call: ConnectCall, signal: AbortSignal): Promise<Answered | null> {
  const pool = poolOf(call.target);
  if (pool.busy < MAX_CONNECTIONS) pool.busy += 1;
  else await new Promise<void>((start) => pool.waiting.push(start));
  try {
    return signal.aborted ? null : await sendIn(pool, call, signal);
  } finally {
    const startNext = pool.waiting.shift();
    if (startNext) startNext();
    else pool.busy -= 1;
  }
}

async function sendIn(pool: Pool, call: ConnectCall, signal: AbortSignal): Promise<Answered | null> {
  const held: ConnectCall = { ...call, request: { ...call.request, keepAlive: true }, hold: true, idleMs: IDLE_MS };
  const reused = pool.idle.pop();
  let request = reused?.request.send(held) ?? openRequest(held);
  const close = (): void => request.close();
  signal.addEventListener('abort', close);
  try {
    let result = await request.result;
    if (reused && !signal.aborted && wasClosed(result)) {
      request = openRequest(held);
      result = await request.result;
    }
    if (signal.aborted) return null;
    if (result && staysOpen(result)) pool.idle.push({ request, flow: result.flow });
    else close();
    return result && { result, sentAt: await request.sentAt(), isReused: result.ok && result.flow === reused?.flow };
  } finally {
    signal.removeEventListener('abort', close);
  }
}

/** Returns true if a reused connection has ended, so the request is repeated. After a rewind, the result is null. */
const wasClosed = (result: CallResult | null): boolean =>
  result === null || (!result.ok && result.reason === 'connection reset' && result.flow > 0);

export function closeConnections(target: Target): void {
  for (const { request } of poolOf(target).idle.splice(0)) request.close();
}

/** Drops all connections without closing them, because their cluster has been replaced. */
export function forgetConnections(): void {
  pools.clear();
}
