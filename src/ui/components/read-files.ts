/**
 * Reads the files or the folder that the user has chosen or dropped into a map from path to text. It skips what a stack
 * cannot need (binary or large files, folders such as `.git`), and says what it skipped and why.
 */

import { t } from '@lingui/core/macro';
import { MAX_FILE_BYTES, SKIPPED_FOLDERS } from '../../course/opening/project-folder.ts';
import { decodeTextFile, encodingProblem } from '../../course/opening/text-file.ts';
import { bytesOf } from '../../lib/blob-bytes.ts';
import { retrying } from '../../lib/retry.ts';
import type { Dependencies } from '../../protocol/dependencies.ts';
import type { PackageFolder } from '../../stacks/dependencies/read-dependencies.ts';
import type { ChosenFile } from './chosen-files.ts';

export const MAX_TOTAL_BYTES = 5_000_000;
const MAX_FILES = 1000;
/** A file has to be read to tell that it is not text, so this also counts the files that are then skipped. */
const MAX_READ_BYTES = 100_000_000;

export interface ReadFiles {
  files: Record<string, string>;
  /** The folder that holds them all. The paths do not include it. */
  name?: string;
  /** One phrase for each reason, such as "film.mp4 (over 500 kB)". */
  skipped: string[];
  /** The paths of the skipped files, without those in skipped folders. */
  unread: string[];
  /** The packages from `node_modules` that the files need. */
  dependencies?: Dependencies;
}

type Reason = 'folder' | 'undecoded' | 'large' | 'unreadable' | 'limit';

export async function readFiles(chosen: readonly ChosenFile[], { withPackages = false } = {}): Promise<ReadFiles> {
  const topFolder = chosen[0]?.path.split('/')[0];
  const name = chosen.every(({ path }) => path.startsWith(`${topFolder}/`)) ? topFolder : undefined;
  const ordered = chosen
    .map((one) => ({ ...one, path: name ? one.path.slice(name.length + 1) : one.path }))
    .sort((a, b) => rankOf(a.path) - rankOf(b.path) || (a.path < b.path ? -1 : 1));
  const texts: [string, string][] = [];
  const skipped = new Map<Reason, Set<string>>();
  const skip = (reason: Reason, path: string) => skipped.set(reason, (skipped.get(reason) ?? new Set()).add(path));
  const packageFolders = new Map<string, PackageFolder>();
  let keptBytes = 0;
  let readBytes = 0;
  for (const { path, file, packages } of ordered) {
    const folders = path.split('/').slice(0, -1);
    const folder = folders.find((part) => SKIPPED_FOLDERS.includes(part));
    if (packages && withPackages) packageFolders.set(path.replace(/node_modules\/$/, ''), packages);
    else if (folder) skip('folder', folder);
    else if (isEssential(path)) texts.push([path, await readEssential(path, file)]);
    else if (file && file.size > MAX_FILE_BYTES) skip('large', path);
    else if (texts.length >= MAX_FILES || keptBytes + (file?.size ?? 0) > MAX_TOTAL_BYTES) skip('limit', path);
    else if (readBytes + (file?.size ?? 0) > MAX_READ_BYTES) skip('limit', path);
    else {
      readBytes += file?.size ?? 0;
      const bytes = await bytesOf(file);
      const text = bytes && decodeTextFile(bytes);
      if (!bytes) skip('unreadable', path);
      else if (text === null) skip('undecoded', path);
      else {
        texts.push([path, text]);
        keptBytes += bytes.length;
      }
    }
  }
  const files = Object.fromEntries(texts);
  const dependencies = packageFolders.size > 0 && (await readPackages(files, packageFolders));
  return {
    files,
    ...(dependencies && { dependencies }),
    ...(name && { name }),
    unread: [...skipped].flatMap(([reason, paths]) => (reason === 'folder' ? [] : [...paths])),
    skipped: [...skipped].map(([reason, paths]) => describeSkipped(reason, [...paths])),
  };
}

/** Rejects instead of skipping a file, because a package with a hole in it would fail like a mistake of the user's. */
async function readPackages(
  files: ReadFiles['files'],
  folders: ReadonlyMap<string, PackageFolder>,
): Promise<Dependencies | undefined> {
  const { readDependencies } = await retrying(() => import('../../stacks/dependencies/read-dependencies.ts'));
  return readDependencies(files, folders).catch((cause: unknown) => {
    if (!(cause instanceof DOMException)) throw cause;
    throw new Error(t`A file in node_modules cannot be read. Let npm install finish, and drop the folder again.`, {
      cause,
    });
  });
}

/** Returns true for `.env` and the ignore files, which are read even beyond the limits on all files together. */
const isEssential = (path: string): boolean => /(^|\/)\.(env|gitignore)$|\.dockerignore$/.test(path);

/** Orders files so that a limit cuts off the least needed: stack and env files first, then by depth, vendored last. */
function rankOf(path: string): number {
  const depth = path.split('/').length;
  if (/(^|\/)vendor\//.test(path)) return 2000 + depth;
  return /\.(ya?ml|env)$/i.test(path) ? depth : 1000 + depth;
}

/**
 * Rejects instead of skipping the file. Without `.env` a stack would run with other values, and without an ignore file
 * private files would be kept.
 */
async function readEssential(path: string, file: Blob | null): Promise<string> {
  if (file && file.size > MAX_FILE_BYTES) throw new Error(t`${path} is larger than 500 kB.`);
  const bytes = await bytesOf(file);
  if (!bytes) throw new Error(t`${path} cannot be read.`);
  const text = decodeTextFile(bytes);
  if (text === null) throw new Error(`${path}: ${encodingProblem()}`);
  return text;
}

function describeSkipped(reason: Reason, paths: readonly string[]): string {
  const first = paths.slice(0, reason === 'folder' ? undefined : 3).join(', ');
  const more = paths.length - 3;
  const names = more > 0 ? t`${first} and ${more} more` : first;
  return {
    folder: first,
    undecoded: t`${names} (not text, or the encoding is not UTF-8 or UTF-16)`,
    large: t`${names} (over 500 kB)`,
    unreadable: t`${names} (not readable)`,
    limit: t`${names} (beyond 1,000 files or 5 MB)`,
  }[reason];
}
