/** The shells' files in saved work. They are plain data beside the recording, so they never depend on a replay. */

import type { SavedFile } from '../../protocol/autosave.ts';
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';

/** Whole disks by host name. A host that is not listed has a fresh disk. */
export type SavedFiles = Record<string, MemoryFilesData>;

/** Every host has these from the start. */
const SYSTEM_FILES: readonly string[] = ['/etc/hostname', '/etc/hosts'];

/** Reads files from outside. A damaged entry is left out and costs no other file. */
export function readSavedFiles(value: unknown): SavedFiles {
  const disks = entriesOf(value).flatMap(([host, disk]) => {
    if (!isRecord(disk)) return [];
    const files = entriesOf(disk.files).filter(
      ([path, file]) =>
        path.startsWith('/') && isRecord(file) && typeof file.text === 'string' && Number.isFinite(file.modifiedMs),
    );
    const directories = entriesOf(disk.directories).filter(([path, at]) => path.startsWith('/') && Number.isFinite(at));
    if (files.length + directories.length === 0) return [];
    return [[host, { files: Object.fromEntries(files), directories: Object.fromEntries(directories) }]];
  });
  return Object.fromEntries(disks) as SavedFiles;
}

/** Lists the files that are worth rescuing when their cluster cannot be opened. */
export function listSavedFiles(saved: SavedFiles): SavedFile[] {
  return Object.entries(saved).flatMap(([host, { files }]) =>
    Object.entries(files)
      .filter(([path]) => !SYSTEM_FILES.includes(path))
      .map(([path, { text }]) => ({ host, path, text })),
  );
}

function entriesOf(value: unknown): [string, unknown][] {
  return isRecord(value) ? Object.entries(value) : [];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
