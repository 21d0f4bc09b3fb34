/** `node:zlib`, without Brotli and Zstandard. Simplified: a stream works on all of its input at its end. */

import { Transform } from 'node:stream';
import * as fflate from 'fflate/browser';
import { coded } from '../core/errors.ts';
import { bufferOf } from './bytes.ts';
import { withCallback } from './callbacks.ts';

type Convert = (bytes: Uint8Array) => Uint8Array;

const FORMATS: Readonly<Record<string, Convert>> = {
  Deflate: fflate.zlibSync,
  DeflateRaw: fflate.deflateSync,
  Gzip: (bytes) => fflate.gzipSync(bytes, { mtime: 0 }),
  Inflate: fflate.unzlibSync,
  InflateRaw: fflate.inflateSync,
  Gunzip: fflate.gunzipSync,
  Unzip: fflate.decompressSync,
};

const flags = {
  ...{ Z_NO_FLUSH: 0, Z_PARTIAL_FLUSH: 1, Z_SYNC_FLUSH: 2, Z_FULL_FLUSH: 3, Z_FINISH: 4 },
  ...{ Z_NO_COMPRESSION: 0, Z_BEST_SPEED: 1, Z_BEST_COMPRESSION: 9, Z_DEFAULT_COMPRESSION: -1 },
  ...{ Z_DEFAULT_STRATEGY: 0, Z_DEFAULT_WINDOWBITS: 15, Z_DEFAULT_CHUNK: 16_384 },
};

function converted(convert: Convert, data: string | Uint8Array): Buffer {
  const bytes = Uint8Array.from(Buffer.from(data));
  try {
    return bufferOf(convert(bytes));
  } catch (cause) {
    throw coded('Z_DATA_ERROR', (cause as Error).message, Error, { errno: -3 });
  }
}

function streamOf(convert: Convert): Transform {
  const chunks: Buffer[] = [];
  const stream = new Transform({
    transform(chunk, _encoding, done) {
      chunks.push(chunk);
      done();
    },
    flush: (done) => withCallback(() => converted(convert, Buffer.concat(chunks)))(done as never),
  });
  return Object.assign(stream, { close: () => stream.destroy() });
}

const forms = Object.entries(FORMATS).flatMap(([name, convert]) => {
  const verb = name[0]!.toLowerCase() + name.slice(1);
  const atOnce = (data: string | Uint8Array): Buffer => converted(convert, data);
  return [
    [`${verb}Sync`, atOnce],
    [verb, withCallback(atOnce)],
    [`create${name}`, () => streamOf(convert)],
  ];
});

export default {
  ...Object.fromEntries(forms),
  ...flags,
  constants: { ...flags, BROTLI_OPERATION_FLUSH: 1, BROTLI_PARAM_MODE: 0, BROTLI_PARAM_QUALITY: 1, ZSTD_e_flush: 1 },
};
