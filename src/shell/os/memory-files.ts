/**
 * A host's file system: text files in memory, stored as plain data so that the simulation can be cloned.
 * Simplified: no owners, permissions or links; everything belongs to the user `docker`.
 */

import { OPERATING_SYSTEM } from '../../docker/docker-version.ts';
import type { FileSystem } from '../process.ts';
import { parentOf } from './paths.ts';

/** One file. `modifiedMs` is virtual Unix time. */
export interface MemoryFile {
  text: string;
  modifiedMs: number;
}

/** Everything a `MemoryFiles` knows; can be structured-cloned. */
export interface MemoryFilesData {
  files: Record<string, MemoryFile>;
  /** Path to the time it was made. */
  directories: Record<string, number>;
  /** Only in saved work, which leaves out unchanged example files: the examples that the user has deleted. */
  removed?: string[];
}

/** Parents come first. */
const DIRECTORIES =
  `/ /home /home/docker /tmp /etc /root /var /var/lib /etc/docker /mnt /opt /srv /var/lib/docker /var/log
  /etc/apt /etc/apt/keyrings /etc/apt/sources.list.d /etc/apt/trusted.gpg.d /etc/modules-load.d /etc/sysctl.d /etc/systemd
  /etc/systemd/system /usr /usr/local /usr/local/bin /usr/share /usr/share/keyrings`.split(/\s+/);

export const OS_RELEASE = {
  PRETTY_NAME: OPERATING_SYSTEM,
  NAME: 'Debian GNU/Linux',
  VERSION_ID: '12',
  VERSION_CODENAME: 'bookworm',
  ID: 'debian',
};

/** The files that are the same on every new host. */
export const COMMON_FILES: Readonly<Record<string, string>> = {
  '/etc/os-release': Object.entries(OS_RELEASE)
    .map(([key, value]) => `${key}=${/^[a-z]+$/.test(value) ? value : `"${value}"`}\n`)
    .join(''),
  '/etc/fstab': '# swarmscope: this file has no effect.\n',
  '/etc/sysctl.conf': '# swarmscope: this file has no effect.\n',
};

/** Creates the files of a new host. */
export function createHostFiles(host: string, address: string, nowMs: number): MemoryFilesData {
  return {
    directories: Object.fromEntries(DIRECTORIES.map((path) => [path, nowMs])),
    files: {
      ...Object.fromEntries(Object.entries(COMMON_FILES).map(([path, text]) => [path, { text, modifiedMs: nowMs }])),
      '/etc/hostname': { text: `${host}\n`, modifiedMs: nowMs },
      '/etc/hosts': { text: `127.0.0.1\tlocalhost\n${address}\t${host}\n`, modifiedMs: nowMs },
    },
  };
}

/** Simplified: `/dev/zero` is finite. */
const ZEROS = '\0'.repeat(2 * 1024 * 1024);

/** A `FileSystem` over plain data. */
export class MemoryFiles implements FileSystem {
  #data: MemoryFilesData;
  #now: () => number;
  #lastWritten = Number.NEGATIVE_INFINITY;
  #revision = 0;

  constructor(data: MemoryFilesData, now: () => number) {
    this.#data = data;
    this.#now = now;
  }

  get data(): MemoryFilesData {
    return this.#data;
  }

  /** Grows with every change that is made through this object. */
  get revision(): number {
    return this.#revision;
  }

  /** Swaps in another disk. Everyone who holds this file system sees the new one. */
  changeDisk(data: MemoryFilesData): void {
    this.#data = data;
    this.#revision++;
  }

  /** Virtual time may not advance between commands, so each write is at least a microsecond later than the last. */
  #nextTimestamp(): number {
    this.#lastWritten = Math.max(this.#now(), this.#lastWritten + 0.001);
    return this.#lastWritten;
  }

  read(path: string): string | null {
    if (path === '/dev/null') return '';
    if (path === '/dev/zero') return ZEROS;
    return this.#data.files[path]?.text ?? null;
  }

  write(path: string, text: string): void {
    if (path === '/dev/null') return;
    if (this.isDirectory(path)) throw new Error(`a directory is no file: ${path}`);
    this.makeDirectory(parentOf(path));
    this.#data.files[path] = { text, modifiedMs: this.#nextTimestamp() };
    this.#revision++;
  }

  remove(path: string): boolean {
    if (path in this.#data.files) {
      delete this.#data.files[path];
      this.#revision++;
      return true;
    }
    if (!(path in this.#data.directories) || path === '/') return false;
    for (const other of Object.keys(this.#data.files)) if (other.startsWith(`${path}/`)) delete this.#data.files[other];
    for (const other of Object.keys(this.#data.directories))
      if (other === path || other.startsWith(`${path}/`)) delete this.#data.directories[other];
    this.#revision++;
    return true;
  }

  isDirectory(path: string): boolean {
    return path in this.#data.directories;
  }

  makeDirectory(path: string): void {
    if (path in this.#data.directories) return;
    if (path !== '/') this.makeDirectory(parentOf(path));
    this.#data.directories[path] = this.#now();
    this.#revision++;
  }

  list(path: string): string[] | null {
    if (!this.isDirectory(path)) return null;
    const prefix = path === '/' ? '/' : `${path}/`;
    const names: string[] = [];
    for (const other of [...Object.keys(this.#data.files), ...Object.keys(this.#data.directories)]) {
      const name = other.slice(prefix.length);
      if (other.startsWith(prefix) && name !== '' && !name.includes('/')) names.push(name);
    }
    return names.sort();
  }

  setModifiedAt(path: string, unixMs: number): void {
    const file = this.#data.files[path];
    if (file) file.modifiedMs = unixMs;
    else if (path in this.#data.directories) this.#data.directories[path] = unixMs;
    this.#revision++;
  }

  modifiedAt(path: string): number | null {
    return this.#data.files[path]?.modifiedMs ?? this.#data.directories[path] ?? null;
  }
}

export function exists(files: Pick<FileSystem, 'isDirectory' | 'read'>, path: string): boolean {
  return files.isDirectory(path) || files.read(path) !== null;
}

/** Returns the `strerror` text if the path cannot be written, or null. */
export function whyNotWritable(files: FileSystem, path: string): string | null {
  if (path === '/dev/null') return null;
  if (files.isDirectory(path)) return 'Is a directory';
  const parent = parentOf(path);
  if (files.isDirectory(parent)) return null;
  return files.read(parent) === null ? 'No such file or directory' : 'Not a directory';
}
