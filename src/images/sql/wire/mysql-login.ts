/**
 * MySQL's greeting, and the client's answer to it. Source: its source documentation, "Connection Phase".
 * Simplified: every account uses `mysql_native_password`, and the server offers no compression.
 */
import { sha1 } from '@noble/hashes/legacy.js';
import { type Bytes, bytesOf } from '../../../lib/bytes.ts';
import { mysqlVersion } from '../settings.ts';
import type { Backend, Failure } from './backend.ts';
import { arrayOf, fromArray, type Reader, terminated } from './fields.ts';
import { int, UTF8MB4 } from './mysql-packets.ts';
import { gap } from './outcomes.ts';

export const CAPABILITIES = {
  longPassword: 0x1,
  foundRows: 0x2,
  longFlag: 0x4,
  connectWithDatabase: 0x8,
  protocol41: 0x200,
  ssl: 0x800,
  transactions: 0x2000,
  secureConnection: 0x8000,
  multiStatements: 0x1_0000,
  multiResults: 0x2_0000,
  pluginAuth: 0x8_0000,
  /** Only with this do clients expect the length before a statement's summary. No change of state is reported. */
  sessionTrack: 0x80_0000,
} as const;

export function greeting(
  { id, settings, isMariaDb }: Pick<Backend, 'id' | 'settings' | 'isMariaDb'>,
  scramble: Bytes,
  status: number,
): Bytes {
  const offered = Object.values<number>(CAPABILITIES).reduce((a, b) => a | b) & ~CAPABILITIES.ssl;
  return [
    `\x0a${terminated(mysqlVersion({ settings, isMariaDb }))}${int(id, 4)}${scramble.slice(0, 8)}\0`,
    int(offered, 2) + int(UTF8MB4, 1) + int(status, 2) + int(offered >>> 16, 2),
    `${int(scramble.length + 1, 1)}${int(0, 10)}${scramble.slice(8)}\0mysql_native_password\0`,
  ].join('');
}

function tokenOf(password: string, scramble: Bytes): Bytes {
  const hash = sha1(arrayOf(bytesOf(password)));
  const mask = sha1(arrayOf(scramble + fromArray(sha1(hash))));
  return fromArray(hash.map((byte, i) => byte ^ mask[i]!));
}

/** The numbers of the collations of utf8mb3 and utf8mb4. */
const isUtf8 = (collation: number): boolean => [33, 45, 46, 76, 83].includes(collation) || collation >= 192;

/** `body` is what follows the client's capabilities. */
export function logIn(backend: Backend, scramble: Bytes, capabilities: number, body: Reader): Failure | null {
  if (capabilities & CAPABILITIES.ssl) return gap('TLS to MySQL', 'FATAL');
  body.bytes(4);
  if (!isUtf8(body.unsigned(1))) return gap('a character set other than UTF-8', 'FATAL');
  body.bytes(23);
  const [user, token] = [body.text(), body.bytes(body.unsigned(1))];
  const database = capabilities & CAPABILITIES.connectWithDatabase ? body.text() : '';
  return backend.logIn({ user, database, password: token && ((text) => tokenOf(text, scramble) === token) });
}
