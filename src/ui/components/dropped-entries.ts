/** Reads the entries of a folder that was dropped on the page. */
import type { PackageFile, PackageFolder } from '../../stacks/dependencies/read-dependencies.ts';

export async function entriesIn(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const nextBatch = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  const entries: FileSystemEntry[] = [];
  for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch()) entries.push(...batch);
  return entries;
}

export const fileOf = (entry: FileSystemEntry): Promise<File> =>
  new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));

/** Returns a `node_modules` in which only the folders that are asked for are entered. */
export function droppedPackages(top: FileSystemDirectoryEntry): PackageFolder {
  const listings = new Map<string, Promise<FileSystemEntry[]>>();
  const list = (entry: FileSystemEntry | undefined): Promise<FileSystemEntry[]> => {
    if (!entry?.isDirectory) return Promise.resolve([]);
    if (!listings.has(entry.fullPath)) listings.set(entry.fullPath, entriesIn(entry as FileSystemDirectoryEntry));
    return listings.get(entry.fullPath)!;
  };
  async function entryAt(path: string): Promise<FileSystemEntry | undefined> {
    let entry: FileSystemEntry | undefined = top;
    for (const wanted of path.split('/')) entry = (await list(entry)).find(({ name }) => name === wanted);
    return entry;
  }
  async function filesBelow(folder: FileSystemEntry | undefined, prefix: string): Promise<PackageFile[]> {
    const found = (await list(folder)).map(async (entry) => {
      const path = prefix + entry.name;
      if (entry.isFile) return [{ path, open: () => fileOf(entry) }];
      return path === 'node_modules' ? [] : filesBelow(entry, `${path}/`);
    });
    return (await Promise.all(found)).flat();
  }
  return {
    names: async () => (await list(top)).map(({ name }) => name),
    file: (path) => entryAt(path).then((entry) => (entry?.isFile ? fileOf(entry) : null)),
    filesOf: async (place) => filesBelow(await entryAt(place), ''),
  };
}
