/** Checks the `files` option of `createSwarm`. */
import { isRecord } from '../../protocol/is-record.ts';
import { createHostFiles, MemoryFiles } from '../../shell/os/memory-files.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';
import { keyOf } from '../../stacks/import/project-files.ts';

export const keyOfPath = (path: string): string => keyOf(path.replace(/^~(\/|$)/, './'));

/** Returns the files by their keys in `Start.files`. */
export function hostFiles(given: unknown): Record<string, string> {
  if (!isRecord(given)) throw new TypeError('createSwarm: files must be an object with texts by path.');
  const disk = new MemoryFiles(createHostFiles('', '', 0), () => 0);
  const files = new Map<string, string>();
  for (const [name, text] of Object.entries(given)) {
    if (typeof text !== 'string') throw new TypeError(`The content of "${name}" must be a string.`);
    const key = keyOfPath(name);
    const path = resolvePath(HOME, key);
    if (name.endsWith('/') || disk.isDirectory(path)) throw new TypeError(`"${name}" is a folder, not a file.`);
    if (files.has(key)) throw new TypeError(`"${name}" is the same file as another one: ${path}`);
    for (let folder = parentOf(path); folder !== '/'; folder = parentOf(folder))
      if (disk.read(folder) !== null) throw new TypeError(`"${name}" lies below the file ${folder}.`);
    disk.write(path, text);
    files.set(key, text);
  }
  return Object.fromEntries(files);
}
