/** Lists the files of a folder that the workspace shows as tabs. */
import { resolvePath } from '../../shell/os/paths.ts';
import type { FileSystem } from '../../shell/process.ts';
import { HOME } from '../../shell/shell.ts';

const MAX_FILES = 200;

/** Nobody edits these. The home folder's examples and settings belong to no project. */
const isLeftOut = (folder: string, name: string): boolean =>
  name === 'node_modules' || name === '.git' || (folder === HOME && (name === 'examples' || name.startsWith('.')));

/** Stack files come first, then programs, then Dockerfiles, and hidden files last. */
const ORDER = [/(compose|stack)[^/]*\.ya?ml$/i, /\.ya?ml$/i, /\.[cm]?js$/, /dockerfile/i, /^[^.]/, /^/];
const rankOf = (name: string): number => ORDER.findIndex((pattern) => pattern.test(name));

/**
 * Returns the texts by their paths below the folder, the shallowest first. The file named `wanted` is included wherever
 * it is. `stamp` changes whenever the listing does.
 */
export function listFolder(
  disk: FileSystem,
  folder: string,
  wanted: string | null,
  maxFiles = MAX_FILES,
): { files: Record<string, string>; stamp: string } {
  const names: string[] = [];
  const prefixes = [''];
  for (const prefix of prefixes) {
    if (names.length >= maxFiles) break;
    const parent = resolvePath(folder, prefix);
    const own: string[] = [];
    for (const name of disk.list(parent) ?? [])
      if (!disk.isDirectory(resolvePath(parent, name))) own.push(name);
      else if (!isLeftOut(parent, name)) prefixes.push(`${prefix}${name}/`);
    names.push(...own.sort((a, b) => rankOf(a) - rankOf(b)).map((name) => prefix + name));
  }
  const entries = [...new Set([...names.slice(0, maxFiles), ...(wanted === null ? [] : [wanted])])].flatMap((name) => {
    const path = resolvePath(folder, name);
    const text = disk.read(path);
    return text === null || text.includes('\0') ? [] : { name, text, at: disk.modifiedAt?.(path) };
  });
  return {
    files: Object.fromEntries(entries.map(({ name, text }) => [name, text])),
    stamp: JSON.stringify(entries.map(({ name, text, at }) => [name, text.length, at])),
  };
}
