/** Lists the files below a folder of the local disk. It follows no link to a folder. */
import { type Dirent, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';

export interface FolderSearch {
  /** Returns true for a file that is left out, or a folder that is not entered. */
  skips(entry: Dirent): boolean;
  maxDepth?: number;
  /** The search ends after it has seen this many files and folders. */
  maxEntries?: number;
  /** Wraps the reading of each folder. If it returns null, the folder counts as empty. */
  guard?: (read: () => Dirent[]) => Dirent[] | null;
}

/** Yields the files level by level, in byte order. Their paths are relative to `top`, with `/` between folders. */
export function* folderLevels(top: string, search: FolderSearch): Generator<string[]> {
  const { skips, maxDepth = Infinity, maxEntries = Infinity, guard = (read) => read() } = search;
  let folders = [''];
  let remaining = maxEntries;
  for (let depth = 0; depth < maxDepth && folders.length > 0; depth++) {
    const files: string[] = [];
    const below: string[] = [];
    for (const folder of folders) {
      if (remaining <= 0) break;
      const entries = guard(() => readdirSync(join(top, folder), { withFileTypes: true })) ?? [];
      for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1)).slice(0, remaining))
        if (!skips(entry)) (entry.isDirectory() ? below : files).push(posix.join(folder, entry.name));
      remaining -= entries.length;
    }
    yield files;
    folders = below;
  }
}
