import { StringDecoder } from 'node:string_decoder';
import { gap } from '../gaps.ts';
import { bufferOf, encodeUtf8 } from '../modules/bytes.ts';

class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text = ''): Uint8Array {
    return encodeUtf8(String(text));
  }
}

class TextDecoder {
  readonly encoding = 'utf-8';
  readonly #decoder = new StringDecoder();

  constructor(label = 'utf-8') {
    if (!/^utf-?8$/i.test(label)) gap(`TextDecoder for ${label}`);
  }

  decode(data: ArrayBuffer | ArrayBufferView = new Uint8Array(), { stream = false } = {}): string {
    const bytes = ArrayBuffer.isView(data) ? bufferOf(data) : Buffer.from(data);
    return (stream ? this.#decoder.write(bytes) : this.#decoder.end(bytes)).replace(/^\uFEFF/, '');
  }
}

export default { TextEncoder, TextDecoder };
