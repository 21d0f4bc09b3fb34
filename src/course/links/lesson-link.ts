/**
 * Packs a lesson's file for what follows `#l=` in a link: a format prefix, then the text deflated with a preset
 * dictionary and encoded as base64url. A lesson is too short to repeat itself much, so the dictionary is what keeps a
 * lecture within a QR code.
 */
import { t } from '@lingui/core/macro';
import { concatBytes } from '@noble/hashes/utils.js';
import { deflateSync, Inflate, strToU8 } from 'fflate';
import { fromBase64url, TooLarge, toBase64url } from '../../sandbox/saved/link-packing.ts';
import { MAX_LESSON } from '../format/lesson-schema.ts';
import { BadLesson } from '../format/markdown/mistake.ts';
import { DICTIONARY } from './dictionary.ts';

const PREFIX = '1.';
/** Deflate expands about a thousand times at most, so the size is checked after every few megabytes. */
const CHUNK_BYTES = 4096;
/** A character of a JavaScript string takes at most three bytes of UTF-8. */
const MAX_BYTES = 3 * MAX_LESSON;

export function packLesson(file: string): string {
  return PREFIX + toBase64url(deflateSync(strToU8(file), { level: 9, dictionary: strToU8(DICTIONARY) }));
}

/** Returns the lesson's file. Throws `BadLesson`. */
export function unpackLesson(packed: string): string {
  if (/^\d+\./.test(packed) && !packed.startsWith(PREFIX))
    throw new BadLesson(t`This link was made with a later version of Swarmscope.`);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(inflate(fromBase64url(packed.slice(PREFIX.length))));
  } catch (cause) {
    const damaged = t`This link is incomplete or was changed. Copy all of it, or ask for the lesson as a file.`;
    throw new BadLesson(cause instanceof TooLarge ? t`This lesson file is too large.` : damaged, { cause });
  }
}

function inflate(bytes: Uint8Array): Uint8Array {
  if (bytes.length === 0) throw new Error('the link is empty');
  const parts: Uint8Array[] = [];
  let length = 0;
  const inflater = new Inflate({ dictionary: strToU8(DICTIONARY) }, (part) => {
    length += part.length;
    if (length > MAX_BYTES) throw new TooLarge();
    parts.push(part);
  });
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    inflater.push(bytes.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= bytes.length);
  return concatBytes(...parts);
}
