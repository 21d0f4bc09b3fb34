/** Ulrich Drepper's SHA crypt, `$5$` and `$6$`. */
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesOf } from '../text/bytes.ts';
import { cryptDigits, repeatedTo, stretched } from './crypt-parts.ts';

const DEFAULT_ROUNDS = 5000;

/** Each group has every `count`th byte, rotated by `turn` places more than in the group before. */
const groupsOf = (count: number, turn: number): number[][] =>
  Array.from({ length: count }, (_, group) => [0, 1, 2].map((at) => group + count * ((at + group * turn) % 3)));

const VARIANTS = {
  5: { hash: sha256, groups: [...groupsOf(10, 2), [31, 30]] },
  6: { hash: sha512, groups: [...groupsOf(21, 1), [63]] },
};

export function matchesShaCrypt(stored: string, password: string): boolean {
  const [, variant, rounds = DEFAULT_ROUNDS, saltText = '', digits] =
    /^\$([56])\$(?:rounds=(\d+)\$)?([^$]*)\$(.*)$/.exec(stored) ?? [];
  if (variant !== '5' && variant !== '6') return false;
  const { hash, groups } = VARIANTS[variant];
  const sum = (...parts: number[][]): number[] => [...hash(Uint8Array.from(parts.flat()))];
  const [key, salt] = [[...bytesOf(password)], [...bytesOf(saltText)]];
  const inner = sum(key, salt, key);
  const lengthBits: number[][] = [];
  for (let rest = key.length; rest > 0; rest >>= 1) lengthBits.push(rest & 1 ? inner : key);
  const first = sum(key, salt, repeatedTo(key.length, inner), ...lengthBits);
  const mixed = (bytes: number[], times: number): number[] =>
    repeatedTo(bytes.length, sum(repeatedTo(bytes.length * times, bytes)));
  const digest = stretched(sum, first, mixed(key, key.length), mixed(salt, 16 + first[0]!), Number(rounds));
  return cryptDigits(digest, groups) === digits;
}
