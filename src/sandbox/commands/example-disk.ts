/** Puts the example projects on a host's disk, and leaves them out of saved work unless they were changed. */
import { exampleFiles } from '../../content/examples/example-files.ts';
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';
import { parentOf } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';

const ROOT = `${HOME}/examples`;
const FILES: ReadonlyMap<string, string> = new Map(
  Object.entries(exampleFiles).map(([path, text]) => [`${ROOT}/${path}`, text]),
);
/** Parents come first. */
const DIRECTORIES: ReadonlySet<string> = new Set([ROOT, ...[...FILES.keys()].map(parentOf)]);

/** Returns the disk with every example that the user has not replaced or removed. */
export function withExamples({ removed = [], ...disk }: MemoryFilesData, nowMs: number): MemoryFilesData {
  const files = { ...disk.files };
  const directories = { ...disk.directories };
  const isFree = (path: string): boolean =>
    parentOf(path) in directories && !(path in files || path in directories || removed.includes(path));
  for (const path of DIRECTORIES) if (isFree(path)) directories[path] = nowMs;
  for (const [path, text] of FILES) if (isFree(path)) files[path] = { text, modifiedMs: nowMs };
  return { files, directories };
}

/** The inverse of `withExamples`. */
export function withoutExamples({ files, directories }: MemoryFilesData): MemoryFilesData {
  const removed = [...DIRECTORIES, ...FILES.keys()].filter(
    (path) => !(path in files || path in directories) && parentOf(path) in directories,
  );
  return {
    files: Object.fromEntries(Object.entries(files).filter(([path, { text }]) => FILES.get(path) !== text)),
    directories: Object.fromEntries(Object.entries(directories).filter(([path]) => !DIRECTORIES.has(path))),
    ...(removed.length > 0 && { removed }),
  };
}
