/** The bytes of a stream, as a string with one character for each byte. That is plain data, and cheap to cut and join. */
import { joinedBytes, bytesOf as numbersOf } from './text/bytes.ts';

export type Bytes = string;

/** Encodes a text as UTF-8. */
export function bytesOf(text: string): Bytes {
  return text.replace(/[^\0-\x7f]{1,4096}/gu, (run) => String.fromCharCode(...numbersOf(run)));
}

/** Decodes UTF-8. Invalid bytes are kept as escapes, which `bytesOf` restores. */
export function textOf(bytes: Bytes): string {
  return joinedBytes(bytes.replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(0xdc00 + byte.charCodeAt(0))));
}
