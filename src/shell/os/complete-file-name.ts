/** Completes a file name prefix for Tab. Directories end with a slash. */

import type { CompletionScope, FileSystem } from '../process.ts';
import { resolvePath } from './paths.ts';

export function fileNames(prefix: string, files: FileSystem, { cwd, env }: CompletionScope): string[] {
  const slash = prefix.lastIndexOf('/') + 1;
  const directory = prefix.slice(0, slash);
  const name = prefix.slice(slash);
  const home = env.get('HOME') ?? '/';
  const path = resolvePath(cwd, directory === '' ? '.' : directory.replace(/^~(?=\/)/, home));
  return (files.list(path) ?? [])
    .filter((entry) => entry.startsWith(name) && (name.startsWith('.') || !entry.startsWith('.')))
    .map((entry) => directory + entry + (files.isDirectory(resolvePath(path, entry)) ? '/' : ''));
}
