/** What `stat` and `readdir` return. Simplified: a symbolic link looks like its target, and a file has one time. */

import type { FileStatus } from '../../../bridge.ts';

class Entry {
  readonly #isFolder: boolean;

  constructor(isFolder: boolean) {
    this.#isFolder = isFolder;
  }

  isFile(): boolean {
    return !this.#isFolder;
  }

  isDirectory(): boolean {
    return this.#isFolder;
  }

  isSymbolicLink(): boolean {
    return false;
  }
}

export class Stats extends Entry {
  constructor({ isFolder, mode, uid, gid, size, modifiedMs }: FileStatus) {
    super(isFolder);
    Object.assign(this, { dev: 0, mode: mode | (isFolder ? 0o40000 : 0o100000), nlink: 1, uid, gid, ino: 0, size });
    for (const name of ['atime', 'mtime', 'ctime', 'birthtime'])
      Object.assign(this, { [`${name}Ms`]: modifiedMs, [name]: new Date(modifiedMs) });
  }
}

export class Dirent extends Entry {
  readonly name: string;
  readonly parentPath: string;

  constructor(name: string, parentPath: string, isFolder: boolean) {
    super(isFolder);
    this.name = name;
    this.parentPath = parentPath;
  }
}
