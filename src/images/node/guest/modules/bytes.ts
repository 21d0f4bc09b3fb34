/** Converts between text and bytes with QuickJS's built-in functions, since a loop over characters is too slow here. */

import { wrongType } from '../core/errors.ts';

const BEYOND_ASCII = /[^\0-\x7f]/;

/** Returns a string with one character for each byte of the text's UTF-8. */
export function utf8Characters(text: string): string {
  return BEYOND_ASCII.test(text) ? unescape(encodeURIComponent(text.toWellFormed())) : text;
}

/** These two convert between bytes and a string with one character for each. */
export const charactersOf = (bytes: Uint8Array): string => atob(bytes.toBase64());
export const fromCharacters = (characters: string): Uint8Array => Uint8Array.fromBase64(btoa(characters));

export const encodeUtf8 = (text: string): Uint8Array => fromCharacters(utf8Characters(text));

/** Returns null if the bytes are not UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string | null {
  const characters = charactersOf(bytes);
  if (!BEYOND_ASCII.test(characters)) return characters;
  try {
    return decodeURIComponent(escape(characters));
  } catch (error) {
    if (error instanceof URIError) return null;
    throw error;
  }
}

/** Shares the memory. */
export function bufferOf(view: ArrayBufferView): Buffer {
  return Buffer.from(view.buffer, view.byteOffset, view.byteLength);
}

/** Files and connections carry text. `argument` names the data in the error about a wrong type. */
export function textOf(data: unknown, argument: string, encoding?: BufferEncoding | null): string {
  if (typeof data === 'string') return encoding ? Buffer.from(data, encoding).toString() : data;
  if (ArrayBuffer.isView(data)) return (Buffer.isBuffer(data) ? data : bufferOf(data)).toString();
  const views = argument === 'chunk' ? 'Buffer or Uint8Array' : 'Buffer, TypedArray, or DataView';
  throw wrongType(argument, `of type string or an instance of ${views}`, data);
}
