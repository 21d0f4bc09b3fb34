/**
 * The key that locks the managers' disks when autolock is on. `swarmkit: manager/encryption/encryption.go`
 *
 * Simplified: nothing is encrypted; a disk only records which key unlocks it.
 */
import { letters } from '../../kernel/ids.ts';
import type { Random } from '../../kernel/random.ts';

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** 43 base64 digits hold 258 bits, so a 256-bit key uses only four bits of the last digit. */
const BASE64_LAST = 'AEIMQUYcgkosw048';
/** Matches base64 of any length: a key of another length is wrong, not malformed. */
const UNLOCK_KEY = /^SWMKEY-1-(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2,3})?$/;

/** A key of 256 bits. */
export function newUnlockKey(rng: Random): string {
  return `SWMKEY-1-${letters(rng, BASE64, 42)}${letters(rng, BASE64_LAST, 1)}`;
}

/** Returns true if the text has the form of an unlock key. */
export function isUnlockKey(text: string): boolean {
  return UNLOCK_KEY.test(text);
}
