/** Finds the user's edits to a scenario's files, of which every host has its own copy. */
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';
import { HOME } from '../../shell/shell.ts';

/** Where several hosts have changed a file, the latest change wins. */
export function editedFiles(
  original: Readonly<Record<string, string>>,
  disks: Readonly<Record<string, MemoryFilesData>>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(original).flatMap(([path, text]) =>
      Object.values(disks)
        .flatMap(({ files }) => files[`${HOME}/${path}`] ?? [])
        .filter((copy) => copy.text !== text)
        .sort((a, b) => a.modifiedMs - b.modifiedMs)
        .map((copy) => [path, copy.text]),
    ),
  );
}
