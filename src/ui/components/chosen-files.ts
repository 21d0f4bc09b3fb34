/** Lists the files that the user has chosen or dropped, with those in subfolders. */

import { t } from '@lingui/core/macro';
import { SKIPPED_FOLDERS } from '../../course/opening/project-folder.ts';

/** Ends the walk through a folder that was dropped by mistake, such as a whole disk. */
const MAX_ENTRIES = 20_000;

export interface ChosenFile {
  /** With `/` between folders. */
  path: string;
  /** Null for a folder that was not entered. */
  file: Blob | null;
}

export const listChosenFiles = (files: Iterable<File>): ChosenFile[] =>
  [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));

/** Lists the dropped files. Call it during the drop event, after which the browser withdraws the items. */
export async function listDroppedFiles({ items, files }: DataTransfer): Promise<ChosenFile[]> {
  const queue = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!queue.some((entry) => entry.isDirectory)) return listChosenFiles(files);
  const found: ChosenFile[] = [];
  for (const entry of queue) {
    const path = entry.fullPath.slice(1);
    if (entry.isFile) found.push({ path, file: await fileOf(entry as FileSystemFileEntry) });
    else if (SKIPPED_FOLDERS.includes(entry.name)) found.push({ path: `${path}/`, file: null });
    else if (queue.length > MAX_ENTRIES)
      throw new Error(t`This folder holds more than ${MAX_ENTRIES} files. Choose a smaller one.`);
    else {
      const reader = (entry as FileSystemDirectoryEntry).createReader();
      const nextBatch = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch()) queue.push(...batch);
    }
  }
  return found;
}

/** Resolves to null for a broken symlink, which is then listed as unreadable. */
const fileOf = (entry: FileSystemFileEntry): Promise<File | null> =>
  new Promise((resolve) => entry.file(resolve, () => resolve(null)));
