/** Places the user's files in the home directory of the hosts. */
import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';

/** Saved work holds no longer file. */
export const MAX_FILE = 1_000_000;
const MAX_FILES = 2000;
export const MAX_TOTAL = 10_000_000;

/** Texts by their keys in `Start.files`. */
export type Files = ReadonlyMap<string, string>;

/** The key in `Start.files`: relative below the home directory, and absolute elsewhere. */
export function keyOf(path: string): string {
  const absolute = resolvePath(HOME, path);
  return absolute.startsWith(`${HOME}/`) ? absolute.slice(HOME.length + 1) : absolute;
}

/** Accepts the paths of Windows, and `~` for the home directory. */
export const keyOfGiven = (path: string): string => keyOf(path.replaceAll('\\', '/').replace(/^~\//, ''));

export const folderOf = (key: string): string => parentOf(resolvePath(HOME, key));

/** Returns the way from a folder to a path, which begins with a dot. Both are absolute. */
export function relativePath(folder: string, path: string): string {
  const [from, to] = [folder, path].map((one) => one.split('/').filter(Boolean)) as [string[], string[]];
  let shared = 0;
  while (shared < from.length && from[shared] === to[shared]) shared++;
  return [...(shared === from.length ? ['.'] : from.slice(shared).map(() => '..')), ...to.slice(shared)].join('/');
}

/** Checks the sizes and paths, and returns the files by key. */
export function readGivenFiles(given: Readonly<Record<string, string>>): Files {
  const entries = Object.entries(given);
  if (entries.length > MAX_FILES)
    throw new CallError(t`There are more than ${MAX_FILES} files. Choose only the stack's own folder.`);
  if (entries.reduce((sum, [, text]) => sum + text.length, 0) > MAX_TOTAL)
    throw new CallError(
      t`The files are longer than ${MAX_TOTAL} characters in all. Choose only the stack's own folder.`,
    );
  const files = new Map<string, string>();
  for (const [path, text] of entries) {
    if (text.length > MAX_FILE) throw new CallError(t`${path} is longer than ${MAX_FILE} characters.`);
    const key = keyOfGiven(path);
    if (files.has(key) || !hasRoom(files, key))
      throw new CallError(t`The path "${path}" is already taken by a folder or another file.`);
    files.set(key, text);
  }
  return files;
}

/** Returns false if the path is a folder, or lies below a file. */
export function hasRoom(files: Files, key: string): boolean {
  if (key === '/' || `${HOME}/`.startsWith(`${key}/`)) return false;
  const folder = `${key}/`;
  for (const other of files.keys())
    if (other.startsWith(folder) || (key[other.length] === '/' && key.startsWith(other))) return false;
  return true;
}

/** The folders that all files are in, with a slash at the end. Empty if there are none. */
export function commonFolder(files: Files): string {
  const keys = [...files.keys()];
  let folder = keys[0]?.startsWith('/') ? '' : (keys[0] ?? '').replace(/[^/]*$/, '');
  while (!keys.every((key) => key.startsWith(folder))) folder = folder.replace(/[^/]*\/$/, '');
  return folder;
}
