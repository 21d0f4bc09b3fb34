/** `node:crypto`: hashes and chance. The chance is the engine's, so it repeats with the seed. */

import type { ScryptOptions } from 'node:crypto';
import { coded, wrongType } from '../core/errors.ts';
import { call, library, native } from '../core/host.ts';
import { defineLazily } from '../core/lazy.ts';
import { fillGaps, gap } from '../gaps.ts';
import { bufferOf } from './bytes.ts';
import { withCallback } from './callbacks.ts';
import { bytesOf, type Data, keys } from './crypto-keys.ts';

const BLOCK_BYTES: Readonly<Record<string, number>> = {
  md5: 64,
  sha1: 64,
  sha224: 64,
  sha256: 64,
  sha384: 128,
  sha512: 128,
};

const SCRYPT_BYTES = 32 * 2 ** 20;

function algorithmOf(name: string): string {
  const algorithm = String(name).toLowerCase().replace('-', '');
  if (Object.hasOwn(BLOCK_BYTES, algorithm)) return algorithm;
  if (/^(sha|blake|ripemd|rsa|sm3)/.test(algorithm)) gap(`the hash ${name}`);
  throw new Error('Digest method not supported');
}

function digestOf(algorithm: string, parts: readonly Buffer[]): Buffer {
  const bytes = native.hash(algorithm, parts.length === 1 ? parts[0]! : Buffer.concat(parts));
  return Object.setPrototypeOf(bytes, Buffer.prototype);
}

class Hash {
  readonly #parts: Buffer[] = [];
  readonly #finish: (parts: Buffer[]) => Buffer;

  constructor(finish: (parts: Buffer[]) => Buffer) {
    this.#finish = finish;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#parts.push(bytesOf(data, 'data', encoding));
    return this;
  }

  digest(encoding?: BufferEncoding | 'buffer'): Buffer | string {
    const digest = this.#finish(this.#parts);
    return encoding && encoding !== 'buffer' ? digest.toString(encoding) : digest;
  }
}
fillGaps(Hash.prototype, 'crypto.Hash#', 'copy write end read on once pipe setEncoding');

function createHash(name: string): Hash {
  const algorithm = algorithmOf(name);
  return new Hash((parts) => digestOf(algorithm, parts));
}

function createHmac(name: string, secret: Data): Hash {
  const algorithm = algorithmOf(name);
  const given = bytesOf(secret, 'key');
  const key = given.length > BLOCK_BYTES[algorithm]! ? digestOf(algorithm, [given]) : given;
  const padded = (mask: number): Buffer =>
    bufferOf(Uint8Array.from({ length: BLOCK_BYTES[algorithm]! }, (_, index) => (key[index] ?? 0) ^ mask));
  return new Hash((parts) => digestOf(algorithm, [padded(0x5c), digestOf(algorithm, [padded(0x36), ...parts])]));
}

function positive(value: number, name: string): number {
  if (typeof value !== 'number') throw wrongType(name, 'of type number', value);
  if (Number.isSafeInteger(value) && value > 0) return value;
  throw coded('ERR_OUT_OF_RANGE', `The value of "${name}" is out of range. Received ${value}`, RangeError);
}

function derived(password: Data, salt: Data, length: number, method: object): Buffer {
  const secret = { password: bytesOf(password, 'password').toHex(), salt: bytesOf(salt, 'salt').toHex() };
  return bufferOf(native.deriveKey(JSON.stringify({ ...secret, length: positive(length, 'keylen'), ...method })));
}

function pbkdf2Sync(password: Data, salt: Data, rounds: number, length: number, name: string): Buffer {
  const method = { kind: 'pbkdf2', algorithm: algorithmOf(name), rounds: positive(rounds, 'iterations') };
  return derived(password, salt, length, method);
}

function scryptSync(password: Data, salt: Data, length: number, options: ScryptOptions = {}): Buffer {
  const N = positive(options.N ?? options.cost ?? 16_384, 'N');
  const r = positive(options.r ?? options.blockSize ?? 8, 'r');
  const p = positive(options.p ?? options.parallelization ?? 1, 'p');
  const bytes = 128 * r * (N + p + 2);
  if (N < 2 || !Number.isInteger(Math.log2(N)) || bytes > (options.maxmem ?? SCRYPT_BYTES))
    throw coded('ERR_CRYPTO_INVALID_SCRYPT_PARAMS', 'Invalid scrypt params', RangeError);
  if (bytes > SCRYPT_BYTES) gap('crypto.scrypt with more than 32 MB');
  return derived(password, salt, length, { kind: 'scrypt', N, r, p });
}

function randomBytes(size: number): Buffer {
  if (typeof size !== 'number') throw wrongType('size', 'of type number', size);
  return bufferOf(Uint8Array.fromHex(call('randomBytes', Math.floor(size))));
}

function randomUUID(): string {
  const hex = call('randomBytes', 16);
  const variant = '89ab'[Number.parseInt(hex[16]!, 16) % 4];
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`;
}

function randomInt(first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!(max > min)) throw coded('ERR_OUT_OF_RANGE', 'The value of "max" is out of range.', RangeError);
  return min + Math.floor(Math.random() * (max - min));
}

function getRandomValues<View extends ArrayBufferView>(view: View): View {
  bufferOf(view).set(randomBytes(view.byteLength));
  return view;
}

function randomFillSync<View extends ArrayBufferView>(view: View, offset = 0, size = view.byteLength - offset): View {
  getRandomValues(bufferOf(view).subarray(offset, offset + size));
  return view;
}

/** These functions return their result, unless they are given a callback. */
function withOptionalCallback(operation: (...args: never[]) => unknown): unknown {
  return (...args: never[]) => (typeof args.at(-1) === 'function' ? withCallback(operation) : operation)(...args);
}

const subtle = (): unknown => library('part/subtle');

export default defineLazily(
  {
    ...keys,
    createHash,
    getHashes: (): string[] => Object.keys(BLOCK_BYTES),
    getFips: (): number => 0,
    pseudoRandomBytes: withOptionalCallback(randomBytes),
    randomFill: withCallback(randomFillSync),
    createHmac,
    hash: (name: string, data: Data, encoding: BufferEncoding = 'hex') =>
      createHash(name).update(data).digest(encoding),
    randomBytes: withOptionalCallback(randomBytes),
    randomInt: withOptionalCallback(randomInt),
    pbkdf2: withCallback(pbkdf2Sync),
    pbkdf2Sync,
    scrypt: withCallback(scryptSync),
    scryptSync,
    randomUUID,
    randomFillSync,
    getRandomValues,
    timingSafeEqual(a: Data, b: Data): boolean {
      const [first, second] = [bytesOf(a, 'buf1'), bytesOf(b, 'buf2')];
      if (first.length === second.length) return first.equals(second);
      throw coded('ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH', 'Input buffers must have the same byte length', RangeError);
    },
    webcrypto: defineLazily({ randomUUID, getRandomValues }, { subtle }),
  },
  { subtle },
);
