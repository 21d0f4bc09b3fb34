/**
 * The server's side of SCRAM-SHA-256 (RFC 5802 and 7677), with which PostgreSQL checks a password.
 * Simplified: the key is derived in one round, and not in 4,096.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { type Bytes, bytesOf } from '../../../lib/bytes.ts';
import { arrayOf, fromArray, Malformed } from './fields.ts';

/** Workers and Node.js have it, but this folder is compiled without their libraries. */
declare function btoa(bytes: string): string;

const SALT = 'swarmscope-salt.';
const ROUNDS = 1;

/** Returns the server's first message, and the start of the text that both sides sign. */
export function challengeOf(first: Bytes, nonce: string): { challenge: Bytes; signed: Bytes } {
  const [, bare, theirs] = /^[ny],,(n=[^,]*,r=([^,]+))$/.exec(first) ?? [];
  if (!bare) throw new Malformed();
  const challenge = `r=${theirs}${nonce},s=${btoa(SALT)},i=${ROUNDS}`;
  return { challenge, signed: `${bare},${challenge}` };
}

/** Returns the server's last message, or null if the client's is not made with this password. */
export function confirmationOf(signed: Bytes, last: Bytes, password: string): Bytes | null {
  const [rest, proof] = last.split(',p=');
  const text = arrayOf(`${signed},${rest}`);
  // This is what matters of SASLprep.
  const key = pbkdf2(sha256, arrayOf(bytesOf(password.normalize('NFKC'))), arrayOf(SALT), { c: ROUNDS, dkLen: 32 });
  const clientKey = hmac(sha256, key, arrayOf('Client Key'));
  const signature = hmac(sha256, sha256(clientKey), text);
  if (proof !== btoa(fromArray(clientKey.map((byte, i) => byte ^ signature[i]!)))) return null;
  return `v=${btoa(fromArray(hmac(sha256, hmac(sha256, key, arrayOf('Server Key')), text)))}`;
}
