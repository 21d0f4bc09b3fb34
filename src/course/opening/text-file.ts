/** The one place where the bytes of a user's file become text, in the page and in Node.js. Nothing is guessed. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { t } from '@lingui/core/macro';

/** Browsers and Node.js both have it, but this folder is compiled without the types of either. */
declare const TextDecoder: new (
  encoding: string,
  options: { fatal: true },
) => { decode(bytes: Uint8Array, options: { stream: boolean }): string };

/**
 * Decodes UTF-8, or UTF-16 with its byte order mark. Returns null for any other encoding, and for binary content.
 * `isCut` says that the bytes are only the start of a file, and may end within a character.
 */
export function decodeTextFile(bytes: Uint8Array, { isCut = false } = {}): string | null {
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes, { stream: isCut });
    return text.includes('\0') ? null : text;
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** Returns the message for a file that `decodeTextFile` refuses. */
export const encodingProblem = (): string =>
  t`This file is not text, or its encoding is not UTF-8 or UTF-16. Save it as text with the encoding UTF-8.`;
