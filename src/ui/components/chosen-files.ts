/** Lists the files that the user has chosen or dropped, with those in subfolders. */

import { t } from '@lingui/core/macro';
import { SKIPPED_FOLDERS } from '../../course/opening/project-folder.ts';
import { listedFolder } from '../../stacks/dependencies/listed-folder.ts';
import type { PackageFolder } from '../../stacks/dependencies/read-dependencies.ts';
import { droppedPackages, entriesIn, fileOf } from './dropped-entries.ts';

/** Ends the walk through a folder that was dropped by mistake, such as a whole disk. */
const MAX_ENTRIES = 20_000;

export interface ChosenFile {
  /** With `/` between folders. */
  path: string;
  /** Null for a folder that was not entered. */
  file: Blob | null;
  /** Present if that folder is a `node_modules`. */
  packages?: PackageFolder;
}

export const listChosenFiles = (files: Iterable<File>): ChosenFile[] =>
  withPackageFolders([...files].map((file) => ({ path: file.webkitRelativePath || file.name, file })));

/** Replaces the files in each `node_modules` by one entry. */
export function withPackageFolders(all: readonly { path: string; file: Blob }[]): ChosenFile[] {
  const byFolder = Map.groupBy(all, ({ path }) => /^(.*?\/)??node_modules\//s.exec(path)?.[0] ?? '');
  return [...byFolder].flatMap(([folder, files]): ChosenFile[] => {
    if (folder === '') return files;
    const packages = listedFolder(new Map(files.map(({ path, file }) => [path.slice(folder.length), file])));
    return [{ path: folder, file: null, packages }];
  });
}

/** Lists the dropped files. Call it during the drop event, after which the browser withdraws the items. */
export async function listDroppedFiles({ items, files }: DataTransfer): Promise<ChosenFile[]> {
  const queue = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!queue.some((entry) => entry.isDirectory)) return listChosenFiles(files);
  const found: ChosenFile[] = [];
  for (const entry of queue) {
    const path = entry.fullPath.slice(1);
    // A broken symlink has no file, and is then listed as unreadable.
    if (entry.isFile) found.push({ path, file: await fileOf(entry).catch(() => null) });
    else if (entry.name === 'node_modules')
      found.push({ path: `${path}/`, file: null, packages: droppedPackages(entry as FileSystemDirectoryEntry) });
    else if (SKIPPED_FOLDERS.includes(entry.name)) found.push({ path: `${path}/`, file: null });
    else if (queue.length > MAX_ENTRIES)
      throw new Error(t`This folder holds more than ${MAX_ENTRIES} files. Choose a smaller one.`);
    else queue.push(...(await entriesIn(entry as FileSystemDirectoryEntry)));
  }
  return found;
}
