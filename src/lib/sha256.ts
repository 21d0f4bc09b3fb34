/** SHA-256 of a text. Daemons and clients use it to address content. */
import { sha256 as digest } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeUtf8 } from './decode-text.ts';

/** Returns the digest of the text's UTF-8 bytes as 64 hex digits. */
export function sha256(text: string): string {
  return bytesToHex(digest(encodeUtf8(text)));
}
