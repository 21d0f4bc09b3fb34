/**
 * The format of a share link, which follows `#s=` in the URL: a format prefix, then the saved session as JSON, deflated and
 * encoded as base64url. Packing 2 stores the inputs in columns.
 */
import { t } from '@lingui/core/macro';
import { InvalidSessionError, MAX_SESSION_SIZE } from '../persistence/saved-session.ts';

export const LINK_PREFIX = '2.';
/** Packing 1 has no columns. It is still read. */
export const LINK_PREFIX_V1 = '1.';

/**
 * Inputs by column. A waiting command repeats the same three requests five times a second. In columns they compress to almost nothing, so a
 * link stays short enough for a chat or a QR code.
 */
export interface InputColumns {
  /** The distinct inputs, without their times and ids. */
  what: Record<string, unknown>[];
  /** For each input, its index in `what`. */
  of: number[];
  /** `at`, `after` and `id` hold differences from the previous input. `id` is null for an input without one. */
  at: number[];
  after: number[];
  id: (number | null)[];
}

export async function compress(text: string): Promise<string> {
  const bytes = streamOf(new TextEncoder().encode(text));
  return toBase64url(await readAll(bytes.pipeThrough(new CompressionStream('deflate-raw'))));
}

/** Rejects if the text is not deflated UTF-8 in base64url. */
export async function decompress(text: string): Promise<string> {
  const bytes = streamOf(fromBase64url(text)).pipeThrough(new DecompressionStream('deflate-raw'));
  return new TextDecoder('utf-8', { fatal: true }).decode(await readAll(bytes));
}

function streamOf(bytes: Uint8Array<ArrayBuffer>): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(controller) {
      controller.enqueue(bytes);
      controller.close();
    },
  });
}

/** Reads a stream up to the size limit, because a small link could decompress to more than fits in memory. */
async function readAll(stream: ReadableStream<Uint8Array>): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array[] = [];
  let length = 0;
  const reader = stream.getReader();
  for (;;) {
    const { value, done } = await reader.read();
    if (done) break;
    length += value.length;
    if (length > MAX_SESSION_SIZE) {
      await reader.cancel();
      throw new InvalidSessionError(t`This session is too long to be read.`);
    }
    parts.push(value);
  }
  const all = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** Bytes per call of `String.fromCharCode`, whose number of arguments is limited. */
const CHUNK = 8192;

function toBase64url(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += CHUNK) text += String.fromCharCode(...bytes.subarray(at, at + CHUNK));
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64url(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
