/**
 * Converts between strings and UTF-8 bytes. Invalid bytes (`printf '\xff'`) are kept in strings as U+DC80 to U+DCFF,
 * which nothing else uses.
 * Source of the idea: Python, PEP 383.
 */
import { decodeUtf8, encodeUtf8 } from '../decode-text.ts';

const RAW = 0xdc00;

function isRaw(code: number): boolean {
  return code >= RAW + 0x80 && code <= RAW + 0xff;
}

export function bytesOf(text: string): number[] {
  if (!/[\udc80-\udcff]/.test(text)) return [...encodeUtf8(text)];
  const bytes: number[] = [];
  for (const char of text) {
    const code = char.codePointAt(0)!;
    if (code < 0x80 || isRaw(code)) bytes.push(code & 0xff);
    else bytes.push(...encodeUtf8(char));
  }
  return bytes;
}

/** Returns the character that stands for one byte. */
export function charOfByte(byte: number): string {
  return String.fromCharCode(byte < 0x80 ? byte : RAW + byte);
}

/** Returns the text's length in bytes. */
export function byteLength(text: string): number {
  let bytes = 0;
  for (const char of text) {
    const code = char.codePointAt(0)!;
    bytes += code < 0x80 || isRaw(code) ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }
  return bytes;
}

/** Decodes UTF-8, keeping invalid bytes as escapes. */
export function textOf(bytes: readonly number[]): string {
  return joinedBytes(bytes.map(charOfByte).join(''));
}

/** An escaped lead byte with its continuation bytes. */
const SEQUENCE = /[\udcc2-\udcdf][\udc80-\udcbf]|[\udce0-\udcef][\udc80-\udcbf]{2}|[\udcf0-\udcf4][\udc80-\udcbf]{3}/gu;

/** Recombines escaped bytes that were written one by one into characters. */
export function joinedBytes(text: string): string {
  return text.replace(SEQUENCE, (escaped) => {
    const char = decodeUtf8(Uint8Array.from(bytesOf(escaped)));
    // An overlong form or a surrogate decodes to several replacement characters.
    return [...char].length === 1 ? char : escaped;
  });
}
