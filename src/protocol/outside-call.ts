/** Builds the HTTP request that a client outside the cluster sends to a node's published port. */
import type { ConnectCall } from './network-call.ts';
import type { ProxyRoute } from './proxy-route.ts';

/** The timeout leaves time for the retransmission after 7 s, which usually gets past a dead task. */
const TIMEOUT_MS = 8000;

/** A `form` is posted. `route` is the site that the request asks a reverse proxy for. */
export function outsideCall(host: string, port: number, form = '', route?: ProxyRoute): ConnectCall {
  const headers: Record<string, string> = form
    ? { 'Content-Type': 'application/x-www-form-urlencoded' }
    : { Accept: '*/*' };
  const address = route?.host ?? (port === 80 ? host : `${host}:${port}`);
  const tls = route?.isSecure && { serverName: route.host ?? host, trusted: null, nowMs: 0 };
  return {
    kind: 'connect',
    target: { host, port, protocol: 'tcp' },
    request: {
      protocol: 'http',
      method: form ? 'POST' : 'GET',
      path: route?.path ?? '/',
      host: address,
      headers,
      body: form,
      ...(tls && { tls }),
    },
    timeoutMs: TIMEOUT_MS,
  };
}
