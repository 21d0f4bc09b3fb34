/** Adds the files of a project's own packages to the guest's calls on files. */
import type { FileCalls, FileResult } from './bridge.ts';
import type { Entry } from './installed-packages.ts';

interface Packages {
  /** See `InstalledPackages`. */
  entryAt(path: string): Entry | null | undefined;
  onRead(path: string, size: number): void;
  onGap(what: string): void;
}

export function withPackageFiles(own: FileCalls, { entryAt, onRead, onGap }: Packages): FileCalls {
  const reading =
    <Value>(other: (path: string) => FileResult<Value>, use: (entry: Entry, path: string) => FileResult<Value>) =>
    (path: string): FileResult<Value> => {
      const entry = entryAt(path);
      return entry === undefined ? other(path) : entry === null ? { error: 'ENOENT' } : use(entry, path);
    };
  const changing =
    <Rest extends unknown[]>(other: (path: string, ...rest: Rest) => FileResult<null>) =>
    (path: string, ...rest: Rest): FileResult<null> => {
      if (entryAt(path) === undefined) return other(path, ...rest);
      onGap('Changing the files of a package');
      return { error: 'EROFS' };
    };
  return {
    readFile: reading<string>(own.readFile, ({ names, text, size }, path) => {
      if (names) return { error: 'EISDIR' };
      if (!text) onGap('Reading a file that is not text');
      onRead(path, size);
      return text ? { value: text() } : { error: 'EIO' };
    }),
    stat: reading(own.stat, ({ names, size }, realPath) => {
      const isFolder = names !== undefined;
      const mode = isFolder ? 0o755 : 0o644;
      return { value: { isFolder, size, mode, uid: 0, gid: 0, modifiedMs: 0, isWritable: false, realPath } };
    }),
    list: reading<string[]>(own.list, ({ names }) => (names ? { value: [...names] } : { error: 'ENOTDIR' })),
    writeFile: changing(own.writeFile),
    makeFolder: changing(own.makeFolder),
    remove: changing(own.remove),
  };
}
