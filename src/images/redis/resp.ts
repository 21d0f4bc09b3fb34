/** RESP, Redis's wire protocol. Source: `redis.io/docs/latest/develop/reference/protocol-spec`. */
import { type Bytes, textOf } from '../../lib/bytes.ts';
import { byteLength } from '../../lib/text/bytes.ts';
import { wordsOf } from './settings.ts';

/** A client without a stream, such as `redis-cli`, reads version 2 as `text`, in which lengths count characters. */
export type Protocol = 2 | 3 | 'text';

/** A number is an integer, and a string is a bulk string. `raw` is already in RESP. The other kinds differ between the versions. */
export type Reply =
  | number
  | string
  | null
  | readonly Reply[]
  | { readonly raw: string }
  | { readonly kind: 'no list' }
  | { readonly kind: 'double' | 'verbatim'; readonly text: string }
  | { readonly kind: 'set' | 'push' | 'several'; readonly items: readonly Reply[] }
  | { readonly kind: 'map' | 'pairs'; readonly items: readonly (readonly [Reply, Reply])[] };

export const status = (text: string): Reply => ({ raw: `+${text}\r\n` });
export const OK = status('OK');
export const NO_LIST: Reply = { kind: 'no list' };

/** Returns text, whose UTF-8 is what a stream carries. */
export function encoded(reply: Reply, protocol: Protocol): string {
  const isNew = protocol === 3;
  const all = (items: readonly Reply[]): string => items.map((item) => encoded(item, protocol)).join('');
  if (reply === null) return isNew ? '_\r\n' : '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${protocol === 'text' ? reply.length : byteLength(reply)}\r\n${reply}\r\n`;
  if ('raw' in reply) return reply.raw;
  if (!('kind' in reply)) return `*${reply.length}\r\n${all(reply)}`;
  switch (reply.kind) {
    case 'no list':
      return isNew ? '_\r\n' : '*-1\r\n';
    case 'double':
      return isNew ? `,${reply.text}\r\n` : encoded(reply.text, protocol);
    case 'verbatim':
      return isNew ? `=${encoded(`txt:${reply.text}`, protocol).slice(1)}` : encoded(reply.text, protocol);
    case 'several':
      return all(reply.items);
    case 'set':
    case 'push':
      return `${!isNew ? '*' : reply.kind === 'set' ? '~' : '>'}${reply.items.length}\r\n${all(reply.items)}`;
    case 'map':
      return isNew ? `%${reply.items.length}\r\n${all(reply.items.flat())}` : encoded(reply.items.flat(), protocol);
    case 'pairs':
      return encoded(isNew ? reply.items : reply.items.flat(), protocol);
  }
}

/** A command's words and the place after it, or what is wrong with it. */
type Parsed = { words: string[]; end: number } | { problem: string };

/** Reads the command that begins at `start`: an array of bulk strings, or else a line. Returns null if it is incomplete. */
export function commandAt(bytes: Bytes, start: number): Parsed | null {
  let at = start;
  const line = (): string | null => {
    const end = bytes.indexOf('\n', at);
    if (end < 0) return null;
    const text = bytes.slice(at, end).trimEnd();
    at = end + 1;
    return text;
  };
  const first = line();
  if (first === null) return null;
  if (first[0] !== '*') return { words: wordsOf(textOf(bytes.slice(start, at))), end: at };
  if (!/^\*-?\d{1,9}$/.test(first)) return { problem: 'invalid multibulk length' };
  const words: string[] = [];
  for (let left = Number(first.slice(1)); left > 0; left--) {
    const head = line();
    if (head === null) return null;
    if (head[0] !== '$') return { problem: `expected '$', got '${head[0] ?? ' '}'` };
    if (!/^\$\d{1,9}$/.test(head)) return { problem: 'invalid bulk length' };
    const end = at + Number(head.slice(1));
    if (end + 2 > bytes.length) return null;
    words.push(textOf(bytes.slice(at, end)));
    at = end + 2;
  }
  return { words, end: at };
}

const MOST_SUMMARIZED = 8;

/** Returns a client's commands as one would type them, a line for each. */
export function redisSummary(bytes: Bytes): string | null {
  if (!/^\*\d+\r\n\$/.test(bytes)) return null;
  const lines: string[] = [];
  let next = commandAt(bytes, 0);
  for (; next && 'words' in next && lines.length < MOST_SUMMARIZED; next = commandAt(bytes, next.end)) {
    const { words } = next;
    const secret = /^(auth|hello|config)$/i.test(words[0] ?? '')
      ? words.findIndex((word) => /^(auth|requirepass)$/i.test(word))
      : -1;
    const shown = secret < 0 ? words : [...words.slice(0, secret + 1), '***'];
    lines.push(shown.map((word) => (/^[^\s"']+$/.test(word) ? word : JSON.stringify(word))).join(' '));
  }
  return lines.join('\n');
}
