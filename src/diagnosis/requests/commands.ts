/** Recognises the commands of Redis and SQL by their first word. */
import type { Exchange } from '../../protocol/request-story.ts';

/** The first line of a database request holds the credentials. */
export const commandOf = ({ request }: Exchange): string =>
  request.replace(/^startup .*\n?/, '').replaceAll('\\"', '"');

export const isPush = (exchange: Exchange): boolean => /^[LR]PUSH /i.test(commandOf(exchange));

export const isWrite = (exchange: Exchange): boolean =>
  /(^|;\s*)(INSERT|UPDATE|DELETE|SET|INCR|POST|PUT|PATCH) /i.test(commandOf(exchange));

/** Returns true for an answer that is an error: of an HTTP server, of Redis or of a database. */
export const isRejected = ({ ended }: Exchange): boolean =>
  ended !== null && (ended.status >= 400 || (ended.status === 0 && /^(-|\{"ok":false)/.test(ended.answer)));

export const isAnswered = ({ ended }: Exchange): boolean => ended !== null && ended.failure === null;
