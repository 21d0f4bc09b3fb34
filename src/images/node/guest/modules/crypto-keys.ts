/** The keys of `node:crypto`. Only secret ones are simulated, as HMAC and AES take them. */

import { coded, wrongType } from '../core/errors.ts';
import { gap } from '../gaps.ts';
import { bufferOf } from './bytes.ts';

export type Data = string | ArrayBufferView | KeyObject;

export class KeyObject {
  readonly type = 'secret';
  readonly #bytes: Buffer;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get symmetricKeySize(): number {
    return this.#bytes.length;
  }

  get [Symbol.toStringTag](): string {
    return 'KeyObject';
  }

  export(): Buffer {
    return Buffer.from(this.#bytes);
  }
}

export function bytesOf(data: Data, name: string, encoding?: BufferEncoding): Buffer {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (data instanceof KeyObject) return data.export();
  if (ArrayBuffer.isView(data)) return Buffer.isBuffer(data) ? data : bufferOf(data);
  throw wrongType(name, 'of type string or an instance of Buffer, TypedArray, or DataView', data);
}

/** `jsonwebtoken` tries every secret as a key pair first, so one that is none fails as in Node.js. */
function keyOfPair(key: unknown): never {
  const isBytes = typeof key === 'string' || Buffer.isBuffer(key);
  if (isBytes && !key.includes('-----BEGIN'))
    throw coded('ERR_OSSL_UNSUPPORTED', 'error:1E08010C:DECODER routines::unsupported');
  return gap('public and private keys');
}

export const keys = {
  KeyObject,
  createSecretKey: (key: Data, encoding?: BufferEncoding): KeyObject =>
    new KeyObject(Buffer.from(bytesOf(key, 'key', encoding))),
  createPrivateKey: keyOfPair,
  createPublicKey: keyOfPair,
};
