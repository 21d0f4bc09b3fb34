/**
 * The files of one package as a text: a line of JSON that lists their paths and sizes, followed by their bytes, deflated
 * and in base64. A file that is not text has the size null.
 */
import { fromBase64 } from '@exodus/bytes/base64.js';
import { inflateSync } from 'fflate';
import * as v from 'valibot';
import { decodeUtf8 } from '../../../lib/decode-text.ts';
import type { Package } from '../../../protocol/dependencies.ts';

const LISTING = v.array(v.tuple([v.string(), v.nullable(v.pipe(v.number(), v.safeInteger(), v.minValue(0)))]));
const NEWLINE = 10;

export const archiveHead = (listing: v.InferOutput<typeof LISTING>): string => `${JSON.stringify(listing)}\n`;

export interface Unpacked {
  /** Null for a file that is not text. */
  readonly files: ReadonlyMap<string, Uint8Array | null>;
  /** The names in each folder. The package's own is the empty path. */
  readonly folders: ReadonlyMap<string, ReadonlySet<string>>;
}

/** Throws if the archive is damaged. */
export function unpack({ archive, bytes }: Package): Unpacked {
  const all = inflateSync(fromBase64(archive), { out: new Uint8Array(bytes) });
  let at = all.indexOf(NEWLINE) + 1;
  const files = new Map<string, Uint8Array | null>();
  const folders = new Map<string, Set<string>>();
  for (const [path, size] of v.parse(LISTING, JSON.parse(decodeUtf8(all.subarray(0, at))))) {
    files.set(path, size === null ? null : all.subarray(at, (at += size)));
    const names = path.split('/');
    for (const [depth, name] of names.entries()) {
      const folder = names.slice(0, depth).join('/');
      folders.set(folder, (folders.get(folder) ?? new Set<string>()).add(name));
    }
  }
  return { files, folders };
}
