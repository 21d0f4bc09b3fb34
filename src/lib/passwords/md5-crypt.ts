/** Poul-Henning Kamp's MD5 crypt, which Apache uses with another prefix. */
import { md5 } from '@noble/hashes/legacy.js';
import { bytesOf } from '../text/bytes.ts';
import { cryptDigits, repeatedTo, stretched } from './crypt-parts.ts';

const ROUNDS = 1000;
/** The order in which the digest's bytes are encoded. */
const GROUPS = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];

export function md5Crypt(prefix: string, saltText: string, password: string): string {
  const sum = (...parts: number[][]): number[] => [...md5(Uint8Array.from(parts.flat()))];
  const [key, salt] = [[...bytesOf(password)], [...bytesOf(saltText)]];
  const lengthBits: number[] = [];
  for (let rest = key.length; rest > 0; rest >>= 1) lengthBits.push(rest & 1 ? 0 : key[0]!);
  const first = sum(key, [...bytesOf(prefix)], salt, repeatedTo(key.length, sum(key, salt, key)), lengthBits);
  return `${prefix}${saltText}$${cryptDigits(stretched(sum, first, key, salt, ROUNDS), GROUPS)}`;
}
