/**
 * The hashes that the simulated `htpasswd` writes.
 * Simplified: they only look like bcrypt and MD5, so a real server does not accept them.
 */
import { encodeBase64 } from '../base64.ts';

const BCRYPT_START = '$2y$05$simulatedsimulatedsalt';
const MD5_START = '$apr1$simulate$';

/** Not a cryptographic hash: FNV-1a, continued for as many characters as are wanted. */
function scramble(password: string, length: number): string {
  let state = 0x811c9dc5;
  const bytes = Array.from({ length }, (_, round) => {
    for (const character of `${round}${password}`) state = Math.imul(state ^ character.codePointAt(0)!, 0x01000193);
    return state >>> 24;
  });
  return encodeBase64(bytes).replaceAll('+', '.').slice(0, length);
}

export const imitatedHash = (password: string, isBcrypt: boolean): string =>
  isBcrypt ? BCRYPT_START + scramble(password, 31) : MD5_START + scramble(password, 22);

export const isImitated = (hash: string): boolean => hash.startsWith(BCRYPT_START) || hash.startsWith(MD5_START);
