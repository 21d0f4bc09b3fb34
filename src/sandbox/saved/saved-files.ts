/** The shells' files in saved work. They are plain data beside the recording, so they never depend on a replay. */

import type { SavedFile } from '../../protocol/autosave.ts';
import { COMMON_FILES, type MemoryFilesData } from '../../shell/os/memory-files.ts';

/** Whole disks by host name. A host that is not listed has a fresh disk. */
export type SavedFiles = Record<string, MemoryFilesData>;

/** Every host has these from the start. */
const SYSTEM_FILES: readonly string[] = ['/etc/hostname', '/etc/hosts', ...Object.keys(COMMON_FILES)];

/** Lists the files that are worth rescuing when their cluster cannot be opened. */
export function listSavedFiles(saved: SavedFiles): SavedFile[] {
  return Object.entries(saved).flatMap(([host, { files }]) =>
    Object.entries(files)
      .filter(([path]) => !SYSTEM_FILES.includes(path))
      .map(([path, { text }]) => ({ host, path, text })),
  );
}
