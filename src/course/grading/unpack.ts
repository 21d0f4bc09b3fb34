/** Lists the result files that a teacher has chosen, including those inside zip files, within generous size limits. */
import { t } from '@lingui/core/macro';
import type { UnzipFileInfo } from 'fflate';
import { bytesOf } from '../../lib/blob-bytes.ts';
import { retrying } from '../../lib/retry.ts';
import { decodeTextFile } from '../opening/text-file.ts';
import type { RejectedFile } from './roster.ts';
import { isSystemFile } from './system-file.ts';

export interface Limits {
  files: number;
  fileBytes: number;
  /** The size of all chosen zip files together, and also that of all files together once they are unpacked. */
  totalBytes: number;
}

export const LIMITS: Limits = { files: 2000, fileBytes: 40_000_000, totalBytes: 300_000_000 };
/** Zips nest this deep, because a learning platform's zip may hold a file that a student has zipped. */
const MAX_DEPTH = 2;

export type UnpackedFile = { file: string; blob: Blob } | RejectedFile;

/** A file whose content is unpacked only once its size has been accepted. */
interface Entry {
  path: string;
  size: number;
  /** Returns null if the file cannot be read. */
  open(): Blob | null;
}

/** Yields each file, or why it is rejected. A file in a zip has the zip's path as its folder. */
export async function* unpackFiles(
  chosen: readonly { path: string; file: Blob | null }[],
  limits: Limits = LIMITS,
): AsyncGenerator<UnpackedFile> {
  const queue = chosen.map(({ path, file }) => ({ path, size: file?.size ?? 0, open: () => file, depth: 0 }));
  let files = 0;
  let bytes = 0;
  let zippedBytes = 0;
  for (const { path: file, size, open, depth } of queue) {
    if (file.endsWith('/') || file.split('/').some(isSystemFile)) continue;
    const isZip = /\.zip$/i.test(file) && depth < MAX_DEPTH;
    if (size > (isZip ? limits.totalBytes : limits.fileBytes)) {
      yield { file, reason: t`This file is too large.` };
      continue;
    }
    files += 1;
    if (!isZip || depth > 0) bytes += size;
    else zippedBytes += size;
    if (files > limits.files || Math.max(bytes, zippedBytes) > limits.totalBytes) {
      const megabytes = limits.totalBytes / 1_000_000;
      const maxFiles = limits.files;
      yield {
        file,
        reason: t`This file and those after it were not read. Add at most ${maxFiles} files and ${megabytes} MB at a time.`,
      };
      return;
    }
    const blob = open();
    if (!blob) yield { file, reason: t`This file cannot be read.` };
    else if (!isZip) yield { file, blob };
    else {
      const entries = await entriesIn(blob, limits.files);
      if (typeof entries === 'string') yield { file, reason: entries };
      else queue.push(...entries.map((entry) => ({ ...entry, path: `${file}/${entry.path}`, depth: depth + 1 })));
    }
  }
}

/** Resolves to the reason if the zip cannot be opened. fflate never unpacks more than the size that an entry states. */
async function entriesIn(zip: Blob, maxFiles: number): Promise<Entry[] | string> {
  const { unzipSync } = await retrying(() => import('./unzip.ts'));
  const bytes = (await bytesOf(zip)) ?? new Uint8Array();
  const unzip = (isWanted: (info: UnzipFileInfo, index: number) => boolean): Uint8Array<ArrayBuffer>[] | null => {
    let index = 0;
    try {
      return Object.values(
        unzipSync(bytes, { filter: (info) => isWanted(info, index++) }),
      ) as Uint8Array<ArrayBuffer>[];
    } catch {
      // The caller reports the file. fflate's messages, such as "invalid distance", would not help a teacher.
      return null;
    }
  };
  // The first pass only lists the entries: its filter accepts none, so nothing is unpacked.
  const listed: UnzipFileInfo[] = [];
  // A platform adds an entry for each student's folder, and macOS one for each file's attributes.
  const maxEntries = 4 * maxFiles;
  const isListed = unzip((info) => {
    if (listed.push(info) > maxEntries) throw new RangeError('too many entries');
    return false;
  });
  if (listed.length > maxEntries) return t`This zip holds too many files.`;
  if (!isListed) return t`This zip is damaged or incomplete.`;
  return listed.map(({ name, size, originalSize }, wanted) => ({
    path: decodedName(name)
      .replaceAll('\\', '/')
      .replace(/^(\.?\/)+/, ''),
    size: Math.max(size, originalSize),
    open() {
      const content = unzip((_, index) => index === wanted);
      return content && new Blob(content);
    },
  }));
}

/** Decodes and normalises a name. `zip -r` writes unmarked UTF-8, which fflate reads as Latin-1; macOS uses NFD. */
function decodedName(name: string): string {
  const codes = Array.from(name, (character) => character.charCodeAt(0));
  const decoded = codes.every((code) => code <= 0xff) ? decodeTextFile(Uint8Array.from(codes)) : null;
  return (decoded ?? name).normalize();
}
