/**
 * Converts between bytes, UTF-8 text and base64, in which the Engine API carries binary fields.
 * Source: RFC 4648, 4; Go `encoding/json` (`[]byte`).
 */
import { encodeUtf8 } from './decode-text.ts';
import { textOf } from './text/bytes.ts';

declare function atob(base64: string): string;
declare function btoa(bytes: string): string;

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
  const digits = base64.replace(/[^A-Za-z\d+/]/g, '');
  // A single digit at the end holds no whole byte.
  return Array.from(atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits), (byte) => byte.charCodeAt(0));
}
