/** Browsers and Node.js both have it, but this folder is compiled without the types of either. */
declare const TextDecoder: new (encoding: string, options: object) => { decode(bytes: Uint8Array): string };
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
/** A lone surrogate becomes U+FFFD. */
export const encodeUtf8 = (text: string): Uint8Array => encoder.encode(text);

/** Invalid bytes become U+FFFD, and a byte order mark stays. */
export const decodeUtf8 = (bytes: Uint8Array): string => decoder.decode(bytes);
