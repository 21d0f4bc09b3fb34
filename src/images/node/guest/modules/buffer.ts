/** The package `buffer`, with fast conversions, `base64url`, and Node's errors for wrong types. */

import copy from 'buffer/index.js';
import { coded, received } from '../core/errors.ts';
import { decodeUtf8, encodeUtf8, utf8Characters } from './bytes.ts';

const { Buffer } = copy;
const { from, byteLength, isEncoding } = Buffer;
const { toString: slowToString, inspect } = Buffer.prototype;

const isUtf8 = (encoding: unknown): boolean => !encoding || encoding === 'utf8' || encoding === 'utf-8';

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
    if (encoding === 'hex') return bytes.toHex();
    if (encoding === 'base64') return bytes.toBase64();
    if (encoding === 'base64url') return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
    return (isUtf8(encoding) ? decodeUtf8(bytes) : null) ?? slowToString.call(bytes, encoding);
  },
  [Symbol.for('nodejs.util.inspect.custom')]: inspect,
});

export default { ...copy, atob, btoa, constants: { MAX_LENGTH: copy.kMaxLength, MAX_STRING_LENGTH: 2 ** 29 - 24 } };
