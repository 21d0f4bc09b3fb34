/** Tells what an exchange asked and how it went. Commands of Redis and SQL are recognised by their first word. */
import { tlsError } from '../../lib/clients/curl-tls.ts';
import type { Exchange } from '../../protocol/request-story.ts';

/** The first line of a database request holds the credentials. */
export const commandOf = ({ request }: Exchange): string =>
  request.replace(/^startup .*\n?/, '').replaceAll('\\"', '"');

export const isPush = (exchange: Exchange): boolean => /^[LR]PUSH /i.test(commandOf(exchange));

export const isWrite = (exchange: Exchange): boolean =>
  /(^|;\s*)(INSERT|UPDATE|DELETE|SET|INCR|POST|PUT|PATCH) /i.test(commandOf(exchange));

/** It only tests whether the port is open, as `nc -z` does. */
export const isProbe = ({ request, flow }: Exchange): boolean => request === '' && flow.target.protocol === 'tcp';

/** The client reads no answer after such a handshake. */
export const failsHandshake = ({ handshake }: Pick<Exchange, 'handshake'>): boolean =>
  handshake !== undefined && tlsError(handshake.hello, handshake) !== null;

/** Returns true for an answer that is an error: of TLS, an HTTP server, Redis or a database, or in a visitor's eyes. */
export function isRejected(exchange: Exchange): boolean {
  const { ended } = exchange;
  if (failsHandshake(exchange) || exchange.isNotHttp || exchange.flow.isBadAnswer) return true;
  if (!ended || isProbe(exchange)) return false;
  return ended.status >= 400 || (ended.status === 0 && /^(-|\{"ok":false)/.test(ended.answer));
}

export const isAnswered = ({ ended }: Exchange): boolean => ended !== null && ended.failure === null;
