/** Packs text for the fragment of a link: deflated, and encoded as base64url. */
import { concatBytes } from '@noble/hashes/utils.js';
import { encodeBase64 } from '../../lib/base64.ts';

export class TooLarge extends Error {}

export async function compress(text: string): Promise<string> {
  const bytes = streamOf(new TextEncoder().encode(text));
  return toBase64url(await readAll(bytes.pipeThrough(new CompressionStream('deflate-raw'))));
}

/** Rejects if the text is not deflated UTF-8 in base64url, and with `TooLarge` if it holds more than `maxBytes`. */
export async function decompress(text: string, maxBytes: number): Promise<string> {
  const bytes = streamOf(fromBase64url(text)).pipeThrough(new DecompressionStream('deflate-raw'));
  return new TextDecoder('utf-8', { fatal: true }).decode(await readAll(bytes, maxBytes));
}

function streamOf(bytes: Uint8Array<ArrayBuffer>): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(controller) {
      controller.enqueue(bytes);
      controller.close();
    },
  });
}

/** Rejects with `TooLarge` at the size limit, because a small link could decompress to more than fits in memory. */
export async function readAll(stream: ReadableStream<Uint8Array>, maxBytes = Infinity): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let length = 0;
  const reader = stream.getReader();
  for (;;) {
    const { value, done } = await reader.read();
    if (done) break;
    length += value.length;
    if (length > maxBytes) {
      await reader.cancel();
      throw new TooLarge();
    }
    parts.push(value);
  }
  return concatBytes(...parts);
}

export function toBase64url(bytes: Uint8Array): string {
  return encodeBase64([...bytes])
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}

export function fromBase64url(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
