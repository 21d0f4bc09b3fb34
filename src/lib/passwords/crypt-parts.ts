/** The steps that MD5 crypt and SHA crypt have in common. */

export const CRYPT_DIGITS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Hashes its parts, one after the other. */
export type Sum = (...parts: number[][]) => number[];

export const repeatedTo = (length: number, bytes: readonly number[]): number[] =>
  Array.from({ length }, (_, index) => bytes[index % bytes.length]!);

export function stretched(sum: Sum, first: number[], key: number[], salt: number[], rounds: number): number[] {
  let digest = first;
  for (let i = 0; i < rounds; i++)
    digest = sum(i & 1 ? key : digest, i % 3 ? salt : [], i % 7 ? key : [], i & 1 ? digest : key);
  return digest;
}

/** Encodes the digest's bytes in the order of `groups`, each group from its lowest bits. */
export function cryptDigits(digest: readonly number[], groups: readonly (readonly number[])[]): string {
  const digits = groups.flatMap((group) => {
    const bits = group.reduce((value, index) => (value << 8) | digest[index]!, 0);
    return Array.from({ length: group.length + 1 }, (_, i) => CRYPT_DIGITS[(bits >> (6 * i)) & 63]);
  });
  return digits.join('');
}
