/** Says in a line what a client has sent to a SQL server. It shows no password, and no value of a parameter. */
import { type Bytes, textOf } from '../../../lib/bytes.ts';

const MOST_BYTES = 1000;

const shown = (bytes: Bytes): string => textOf(bytes.slice(0, MOST_BYTES)).replace(/\s+/g, ' ').trim();

const POSTGRES: Readonly<Record<string, (parts: string[]) => string>> = {
  Q: ([text]) => text!,
  P: ([, text]) => text ?? '',
  B: ([, statement]) => `EXECUTE ${statement}`,
  E: () => 'FETCH',
  S: () => 'sync',
  p: () => 'password',
  X: () => 'quit',
};

export function postgresSummary(bytes: Bytes): string | null {
  if (bytes.startsWith('\0\0') && bytes.startsWith('\x04\xd2\x16', 4))
    return bytes[7] === '.' ? 'cancel' : 'encryption?';
  if (bytes.startsWith('\0\0') && bytes.startsWith('\0\x03\0\0', 4))
    return `login ${shown(/\0user\0([^\0]*)/.exec(bytes)?.[1] ?? '')}`;
  const read = bytes[1] === '\0' && bytes.length > 4 ? POSTGRES[bytes[0]!] : undefined;
  const length = (bytes.charCodeAt(2) << 16) + (bytes.charCodeAt(3) << 8) + bytes.charCodeAt(4);
  return read && length >= 4 && length < bytes.length ? shown(read(bytes.slice(5, MOST_BYTES).split('\0'))) : null;
}

const MYSQL: Readonly<Record<number, (rest: Bytes) => string>> = {
  1: () => 'quit',
  3: (text) => text,
  14: () => 'ping',
  22: (text) => `PREPARE ${text}`,
  23: (rest) => `EXECUTE statement ${rest.charCodeAt(0) + 256 * rest.charCodeAt(1)}`,
};

export function mysqlSummary(bytes: Bytes): string | null {
  const length = bytes.charCodeAt(0) + (bytes.charCodeAt(1) << 8) + (bytes.charCodeAt(2) << 16);
  if (length !== bytes.length - 4) return null;
  if (bytes[3] === '\x01' && length > 32) return `login ${shown(bytes.slice(36).split('\0')[0]!)}`;
  const read = bytes[3] === '\0' ? MYSQL[bytes.charCodeAt(4)] : undefined;
  return read ? shown(read(bytes.slice(5, MOST_BYTES))) : null;
}
