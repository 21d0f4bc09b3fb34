/**
 * Generates identifiers as Swarm and Docker do. Source: `swarmkit: identity/randomid.go`; container ids are 64 hex
 * digits.
 */
import type { Random } from './random.ts';

export const BASE36 = '0123456789abcdefghijklmnopqrstuvwxyz';
export const HEX = '0123456789abcdef';

/** 25 characters of base36: the id of a swarm object. */
export function swarmId(random: Random): string {
  return letters(random, BASE36, 25);
}

/** `length` hex digits; a container or image id has 64. */
export function hexId(random: Random, length = 64): string {
  return letters(random, HEX, length);
}

/** `length` characters drawn from `alphabet`. */
export function letters(random: Random, alphabet: string, length: number): string {
  // Builds the string in one piece: one that grew letter by letter is slow to compare, and ids are compared constantly.
  const codes: number[] = [];
  for (let i = 0; i < length; i++) codes.push(alphabet.charCodeAt(random.int(alphabet.length)));
  return String.fromCharCode(...codes);
}

const HEX_BYTES = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Formats 32 bits as eight hex digits. `toString(16)` is many times slower for numbers that are not small integers. */
export function hex32(bits: number): string {
  return (
    HEX_BYTES[bits >>> 24]! + HEX_BYTES[(bits >>> 16) & 255] + HEX_BYTES[(bits >>> 8) & 255] + HEX_BYTES[bits & 255]
  );
}
