/** Derives keys from passwords for the guest, in which that would take minutes. */
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { type CHash, hexToBytes } from '@noble/hashes/utils.js';
import { hashSync } from 'bcryptjs';
import * as v from 'valibot';
import { memoized } from '../../../lib/memoized.ts';
import type { KeySettings } from '../bridge.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
const shared = { password: v.string(), salt: v.string(), length: count };

const SETTINGS: v.GenericSchema<unknown, KeySettings> = v.variant('kind', [
  v.object({ kind: v.literal('pbkdf2'), ...shared, algorithm: v.string(), rounds: count }),
  v.object({ kind: v.literal('scrypt'), ...shared, N: count, r: count, p: count }),
]);

/** For one block of a hash. */
const INSTRUCTIONS = 30;
/** Node's default. */
const MOST_SCRYPT_BYTES = 33 * 2 ** 20;

const lastKeys = memoized((): { key?: Uint8Array } => ({}), 16);

/** For one round, of which a cost of 10 has 1,024. */
const BCRYPT_INSTRUCTIONS = 6000;

/** `charge` hears the price first, and returns false if that is too much. Then the hash is empty. */
export function bcrypt(password: string, salt: string, charge: (instructions: number) => boolean): string {
  return charge(BCRYPT_INSTRUCTIONS * 2 ** Number(salt.split('$')[2])) ? hashSync(password, salt) : '';
}

/** `charge` hears the price first, and returns false if that is too much. Then the key is empty. */
export function deriveKey(
  json: string,
  hashes: ReadonlyMap<string, CHash>,
  charge: (instructions: number) => boolean,
): Uint8Array {
  const settings = v.parse(SETTINGS, JSON.parse(json));
  const [password, salt, dkLen] = [hexToBytes(settings.password), hexToBytes(settings.salt), settings.length];
  if (settings.kind === 'scrypt') {
    const { N, r, p } = settings;
    if (!charge(INSTRUCTIONS * (2 * N * r * p + dkLen))) return new Uint8Array();
    return scrypt(password, salt, { N, r, p, dkLen, maxmem: MOST_SCRYPT_BYTES });
  }
  const hash = hashes.get(settings.algorithm)!;
  if (!charge(INSTRUCTIONS * 4 * settings.rounds * Math.ceil(dkLen / hash.outputLen))) return new Uint8Array();
  // Every connection of a pool logs in with the same key.
  return (lastKeys(json).key ??= pbkdf2(hash, password, salt, { c: settings.rounds, dkLen }));
}
