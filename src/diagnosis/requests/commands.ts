/** Classifies an exchange (a request and its answer). Redis and SQL commands are recognised by their first word. */
import { tlsError } from '../../lib/clients/curl-tls.ts';
import type { Exchange } from '../../protocol/request-story.ts';

/** Returns the request's text, without a database request's first line, which holds the credentials. */
export const commandOf = ({ request }: Exchange): string =>
  request.replace(/^startup .*\n?/, '').replaceAll('\\"', '"');

export const isPush = (exchange: Exchange): boolean => /^[LR]PUSH /i.test(commandOf(exchange));

export const isWrite = (exchange: Exchange): boolean =>
  /(^|;\s*)(INSERT|UPDATE|DELETE|SET|INCR|POST|PUT|PATCH) /i.test(commandOf(exchange));

/** Returns true if the client only tests whether the port is open, as `nc -z` does. */
export const isProbe = ({ request, flow }: Exchange): boolean => request === '' && flow.target.protocol === 'tcp';

/** Returns true if the TLS handshake fails, after which the client reads no answer. */
export const failsHandshake = ({ handshake }: Pick<Exchange, 'handshake'>): boolean =>
  handshake !== undefined && tlsError(handshake.hello, handshake) !== null;

/** Returns true for an answer that is an error: of TLS, an HTTP server, Redis or a database, or in a visitor's eyes. */
export function isRejected(exchange: Exchange): boolean {
  const { ended } = exchange;
  if (failsHandshake(exchange) || exchange.isNotHttp || exchange.flow.isBadAnswer) return true;
  if (!ended || isProbe(exchange)) return false;
  // Without an HTTP status, an error begins with `-` (Redis) or `{"ok":false` (a database).
  return ended.status >= 400 || (ended.status === 0 && /^(-|\{"ok":false)/.test(ended.answer));
}

export const isAnswered = ({ ended }: Exchange): boolean => ended !== null && ended.failure === null;
