/** `crypto.subtle`, as far as a login by SCRAM needs it: digests, HMAC and PBKDF2. */

import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { fillGaps, gap } from '../gaps.ts';
import { bufferOf } from '../modules/bytes.ts';

type Data = ArrayBuffer | ArrayBufferView;
type Named = string | { name: string };
type Algorithm = string | { name: string; hash?: Named; salt?: Data; iterations?: number };

const nameOf = (named: Named): string => (typeof named === 'string' ? named : named.name).toUpperCase();
const bytesOf = (data: Data): Buffer => (ArrayBuffer.isView(data) ? bufferOf(data) : Buffer.from(data));
const resultOf = (bytes: Uint8Array): ArrayBuffer => new Uint8Array(bytes).buffer;

function only(wanted: readonly string[], algorithm: Algorithm): Exclude<Algorithm, string> {
  if (!wanted.includes(nameOf(algorithm))) gap(`crypto.subtle with ${nameOf(algorithm)}`);
  return typeof algorithm === 'string' ? { name: algorithm } : algorithm;
}

const secrets = new WeakMap<object, { bytes: Buffer; hash: Named | undefined }>();

const subtle = {
  digest: async (algorithm: Named, data: Data): Promise<ArrayBuffer> =>
    resultOf(createHash(nameOf(algorithm)).update(bytesOf(data)).digest()),

  async importKey(format: string, data: Data, algorithm: Algorithm, extractable: boolean, usages: string[]) {
    if (format !== 'raw') gap(`keys in the format ${format}`);
    const { name, hash } = only(['HMAC', 'PBKDF2'], algorithm);
    const key = { type: 'secret', algorithm: { name }, extractable, usages };
    secrets.set(key, { bytes: Buffer.from(bytesOf(data)), hash });
    return key;
  },

  async sign(algorithm: Algorithm, key: object, data: Data): Promise<ArrayBuffer> {
    only(['HMAC'], algorithm);
    const { bytes, hash } = secrets.get(key)!;
    return resultOf(createHmac(nameOf(hash!), bytes).update(bytesOf(data)).digest());
  },

  async deriveBits(algorithm: Algorithm, key: object, bits: number): Promise<ArrayBuffer> {
    const { hash, salt, iterations } = only(['PBKDF2'], algorithm);
    return resultOf(pbkdf2Sync(secrets.get(key)!.bytes, bytesOf(salt!), iterations!, bits / 8, nameOf(hash!)));
  },
};
fillGaps(subtle, 'crypto.subtle.', 'decrypt deriveKey encrypt exportKey generateKey unwrapKey verify wrapKey');

export default subtle;
