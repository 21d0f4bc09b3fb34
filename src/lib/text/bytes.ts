/**
 * Converts between strings and UTF-8 bytes. Invalid bytes (`printf '\xff'`) are kept in strings as U+DC80 to U+DCFF,
 * which nothing else uses.
 * Source of the idea: Python, PEP 383.
 */
import { encodeUtf8 } from '../decode-text.ts';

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
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; ) {
    const length = sequenceLength(bytes, at);
    parts.push(length === 0 ? String.fromCharCode(RAW + bytes[at]!) : String.fromCodePoint(codeAt(bytes, at, length)));
    at += length || 1;
  }
  return parts.join('');
}

/** Recombines escaped bytes that were written one by one into characters. */
export function joinedBytes(text: string): string {
  return /[\udc80-\udcff]/.test(text) ? textOf(bytesOf(text)) : text;
}

/** Returns the length of the UTF-8 sequence at `at`, or 0 if it is invalid. */
function sequenceLength(bytes: readonly number[], at: number): number {
  const first = bytes[at]!;
  if (first < 0x80) return 1;
  const length = first >= 0xf5 || first < 0xc2 ? 0 : first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  for (let next = 1; next < length; next++) if (((bytes[at + next] ?? 0) & 0xc0) !== 0x80) return 0;
  const code = codeAt(bytes, at, length);
  const isOverlong = length > 2 && code < (length === 3 ? 0x800 : 0x10000);
  return isOverlong || (code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff ? 0 : length;
}

function codeAt(bytes: readonly number[], at: number, length: number): number {
  let code = length <= 1 ? bytes[at]! : bytes[at]! & (0xff >> (length + 1));
  for (let next = 1; next < length; next++) code = (code << 6) | (bytes[at + next]! & 0x3f);
  return code;
}
