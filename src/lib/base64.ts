/**
 * The Engine API carries bytes as base64, and text as base64 of its UTF-8. Source: RFC 4648, 4; Go `encoding/json`
 * (`[]byte`).
 */
import { encodeUtf8 } from './decode-text.ts';
import { textOf } from './text/bytes.ts';

declare function btoa(bytes: string): string;

const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Encodes a string as UTF-8. A lone surrogate becomes U+FFFD. */
export function utf8Bytes(text: string): number[] {
  return [...encodeUtf8(text)];
}

export function encodeBase64(bytes: readonly number[]): string {
  return btoa(bytes.map((byte) => String.fromCharCode(byte)).join(''));
}

/** Decodes base64 as UTF-8 text. Invalid bytes become U+FFFD. */
export function decodeBase64Text(base64: string): string {
  return textOf(decodeBase64(base64)).replace(/\p{Surrogate}/gu, '\ufffd');
}

/** Decodes base64 to bytes, skipping characters outside the alphabet. */
export function decodeBase64(base64: string): number[] {
  const bytes: number[] = [];
  let [bits, count] = [0, 0];
  for (const digit of base64) {
    const value = digits.indexOf(digit);
    if (value < 0) continue;
    bits = ((bits << 6) | value) & 0xffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes.push((bits >> count) & 0xff);
  }
  return bytes;
}
