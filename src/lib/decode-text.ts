/** Browsers and Node.js both have it, but this folder is compiled without the types of either. */
declare const TextDecoder: new (encoding: string, options: object) => { decode(bytes: Uint8Array): string };
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
/** A lone surrogate becomes U+FFFD. */
export const encodeUtf8 = (text: string): Uint8Array => encoder.encode(text);

/** Invalid bytes become U+FFFD, and a byte order mark stays. */
export const decodeUtf8 = (bytes: Uint8Array): string => decoder.decode(bytes);

/** Decodes a text file: UTF-16 if it has that byte order mark, as PowerShell's files do, and otherwise UTF-8. */
export function decodeText(bytes: Uint8Array): string {
  const mark = ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0);
  const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal: true }).decode(bytes);
}

/** Returns null if the bytes are not text in one of those encodings. */
export function decodeTextOrNull(bytes: Uint8Array): string | null {
  try {
    return decodeText(bytes);
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}
