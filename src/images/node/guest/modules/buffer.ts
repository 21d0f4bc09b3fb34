/** The package `buffer`, with fast conversions, `base64url`, and Node's errors for wrong types. */

import copy from 'buffer/index.js';
import { coded, received } from '../core/errors.ts';
import { charactersOf, decodeUtf8, encodeUtf8, fromCharacters, utf8Characters } from './bytes.ts';

const { Buffer } = copy;
const { from, byteLength, isEncoding } = Buffer;
const { toString: slowToString, write: slowWrite, inspect } = Buffer.prototype;

const isUtf8 = (encoding: unknown): boolean => !encoding || encoding === 'utf8' || encoding === 'utf-8';

/** Makes the views of `subarray`, without the checks of `Buffer`'s own constructor. */
function View(memory: ArrayBuffer | number, start?: number, length?: number): Buffer {
  return Reflect.construct(Uint8Array, [memory, start, length], Buffer);
}
Object.defineProperty(Buffer, Symbol.species, { value: View, configurable: true });

Object.assign(Buffer, {
  from(value: unknown, ...rest: unknown[]): Buffer {
    if (typeof value === 'string') {
      if (isUtf8(rest[0])) return Object.setPrototypeOf(encodeUtf8(value), Buffer.prototype);
      if (rest[0] === 'base64url') return from(value, 'base64');
    } else if (typeof value !== 'object' || value === null) {
      const expected = 'of type string or an instance of Buffer, ArrayBuffer, or Array or an Array-like Object';
      throw coded('ERR_INVALID_ARG_TYPE', `The first argument must be ${expected}. ${received(value)}`, TypeError);
    }
    return Reflect.apply(from, Buffer, [value, ...rest]);
  },
  byteLength: (value: string, encoding?: BufferEncoding): number =>
    typeof value === 'string' && isUtf8(encoding) ? utf8Characters(value).length : byteLength(value, encoding),
  isEncoding: (encoding: string): boolean => encoding === 'base64url' || isEncoding(encoding),
});

Object.assign(Buffer.prototype, {
  toString(this: Buffer, encoding?: BufferEncoding, start?: number, end?: number): string {
    const bytes = start === undefined && end === undefined ? this : this.subarray(Math.max(0, start ?? 0), end);
    if (isUtf8(encoding)) return decodeUtf8(bytes) ?? slowToString.call(bytes);
    if (encoding === 'hex') return bytes.toHex();
    if (encoding === 'base64') return bytes.toBase64();
    if (encoding === 'base64url') return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
    if (encoding === 'latin1' || encoding === 'binary') return charactersOf(bytes);
    return slowToString.call(bytes, encoding);
  },
  slice: Uint8Array.prototype.subarray,
  /** The databases' clients write most of their messages so. */
  write(this: Buffer, text: string, offset?: number, length?: number | string, encoding?: string): number {
    const isSized = typeof length === 'number';
    if (
      typeof text === 'string' &&
      Number.isInteger(offset) &&
      offset! >= 0 &&
      isUtf8(isSized ? encoding : (length ?? encoding))
    ) {
      const bytes = utf8Characters(text);
      if (bytes.length <= this.length - offset! && !(isSized && bytes.length > length)) {
        this.set(fromCharacters(bytes), offset);
        return bytes.length;
      }
    }
    return Reflect.apply(slowWrite, this, [text, offset, length, encoding]);
  },
  [Symbol.for('nodejs.util.inspect.custom')]: inspect,
});

// Parsers call these undocumented methods for their speed.
for (const encoding of ['ascii', 'base64', 'base64url', 'hex', 'latin1', 'ucs2', 'utf8'] as const)
  Object.assign(Buffer.prototype, {
    [`${encoding}Slice`](this: Buffer, start?: number, end?: number): string {
      return this.toString(encoding, start, end);
    },
    [`${encoding}Write`](this: Buffer, text: string, offset = 0, length = this.length - offset): number {
      return this.write(text, offset, length, encoding);
    },
  });

const kStringMaxLength = 2 ** 29 - 24;

export default {
  ...copy,
  atob,
  btoa,
  isUtf8: (bytes: Uint8Array): boolean => decodeUtf8(bytes) !== null,
  kStringMaxLength,
  constants: { MAX_LENGTH: copy.kMaxLength, MAX_STRING_LENGTH: kStringMaxLength },
};
