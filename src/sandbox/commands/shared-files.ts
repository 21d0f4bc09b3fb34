/** A host's files, including those that it shares with the engine: bind mount sources, volumes and `/var/lib/docker/swarm`. */

import {
  isWithin,
  type SharedFile,
  type SwarmFile,
  VOLUMES_DIRECTORY,
  volumeFolderOf,
  volumePath,
} from '../../protocol/host-files.ts';
import { MemoryFiles, type MemoryFilesData } from '../../shell/os/memory-files.ts';
import { parentOf } from '../../shell/os/paths.ts';
import type { WorldDriver } from '../simulation/world-driver.ts';
import { BindSources } from './bind-sources.ts';

const SWARM_DIRECTORY = '/var/lib/docker/swarm';
const COPY_MARK = 'encrypted swarm state, copy ';

/** The files that stand for a part, and those that the daemon derives from one. */
const SWARM_FILES: readonly (readonly [RegExp, SwarmFile['part'] | null])[] = [
  [/^certificates\/swarm-node\.key$/, 'identity'],
  [/^raft\/wal-v3-encrypted\/0{16}-0{16}\.wal$/, 'raft'],
  [/^worker\/tasks\.db$/, 'tasks'],
  [/^(certificates\/swarm-root-ca\.crt|(docker-)?state\.json)$/, null],
];

export class SharedFiles extends MemoryFiles {
  readonly bindSources: BindSources;
  readonly #driver: WorldDriver;
  readonly #host: string;
  readonly #plain: MemoryFiles;
  readonly #now: () => number;

  constructor(data: MemoryFilesData, now: () => number, driver: WorldDriver, host: string) {
    super(data, now);
    this.#driver = driver;
    this.#host = host;
    this.#now = now;
    this.#plain = new MemoryFiles(data, now);
    this.bindSources = new BindSources(driver, host, this.#plain, now);
  }

  override get revision(): number {
    return super.revision + this.#plain.revision;
  }

  override changeDisk(data: MemoryFilesData): void {
    super.changeDisk(data);
    this.#plain.changeDisk(data);
  }

  override read(path: string): string | null {
    if (this.#inVolume(path)) return this.#volumeFiles(path).get(path)?.text ?? null;
    this.#pull(path);
    const file = this.#swarmFiles(path).find((one) => one.path === path);
    if (!file) return this.#plain.read(path);
    if (file.text !== null) return file.text;
    const { now, executed, lastEventId } = this.#driver.shown;
    const copy = `${this.#host}-${file.part}-${now}-${executed}-${lastEventId}`;
    this.#driver.changeHostFiles(this.#host, { kind: 'swarm-copy', part: file.part, copy });
    return `${COPY_MARK}${copy}\n`;
  }

  override write(path: string, text: string): void {
    const place = this.#inVolume(path);
    if (place?.path) return this.#driver.changeHostFiles(this.#host, { kind: 'volume-write', ...place, text });
    const name = isWithin(path, SWARM_DIRECTORY) ? path.slice(SWARM_DIRECTORY.length + 1) : '';
    const [pattern, part] = SWARM_FILES.find(([one]) => one.test(name)) ?? [];
    if (!pattern) return this.#change(path, () => this.#plain.write(path, text));
    const copy = text.startsWith(COPY_MARK) ? text.slice(COPY_MARK.length).trim() : null;
    if (part) this.#driver.changeHostFiles(this.#host, { kind: 'swarm-replace', part, copy });
  }

  override remove(path: string): boolean {
    const below = [...this.#volumeFiles(path).keys()];
    for (const place of below.map(volumeFolderOf))
      if (place?.path) this.#driver.changeHostFiles(this.#host, { kind: 'volume-remove', ...place });
    return this.#removeOutsideVolumes(path) || below.length > 0;
  }

  #removeOutsideVolumes(path: string): boolean {
    const files = this.#swarmFiles(path);
    if (files.length === 0) return this.#change(path, () => this.#plain.remove(path));
    // The directories and derived files beside a deleted part stay behind as ordinary ones.
    this.#plain.makeDirectory(parentOf(path));
    for (const { path: other, part, text } of this.#swarmFiles(SWARM_DIRECTORY))
      if (text !== null && files.some((file) => file.part === part && file.text === null))
        this.#plain.write(other, text);
    for (const { part, text } of files)
      if (text === null) this.#driver.changeHostFiles(this.#host, { kind: 'swarm-replace', part, copy: null });
    this.#change(path, () => this.#plain.remove(path));
    return true;
  }

  override makeDirectory(path: string): void {
    if (this.#plain.isDirectory(path) || this.#volumeFiles(path).size > 0) return;
    const place = this.#inVolume(path);
    if (place) this.#driver.changeHostFiles(this.#host, { kind: 'volume-write', ...place, text: null });
    else this.#change(path, () => this.#plain.makeDirectory(path));
  }

  override isDirectory(path: string): boolean {
    this.#pull(path);
    if (this.#plain.isDirectory(path) || this.#swarmFiles(path).some((file) => file.path !== path)) return true;
    return [...this.#volumeFiles(path)].some(([other, { text }]) => other !== path || text === null);
  }

  override list(path: string): string[] | null {
    if (!this.isDirectory(path)) return null;
    const start = path === '/' ? 1 : path.length + 1;
    const paths = [...this.#swarmFiles(path).map((file) => file.path), ...this.#volumeFiles(path).keys()];
    const names = paths.flatMap((other) => other.slice(start).split('/')[0] || []);
    return [...new Set([...(this.#plain.list(path) ?? []), ...names])].sort();
  }

  override modifiedAt(path: string): number | null {
    this.#pull(path);
    const own = this.#plain.modifiedAt(path);
    if (own !== null) return own;
    const inVolumes = this.#volumeFiles(path);
    const { now } = this.#driver.shown;
    const age = (now - (inVolumes.get(path)?.writtenAt ?? now)) / 1000;
    return this.#swarmFiles(path).length + inVolumes.size > 0 ? this.#now() - age : null;
  }

  #inVolume(path: string): ReturnType<typeof volumeFolderOf> {
    const place = volumeFolderOf(path);
    return place && this.#driver.shown.hostFiles(this.#host)?.volumes().includes(place.volume) ? place : null;
  }

  /** The mount points of volumes and their files, at or below a path. */
  #volumeFiles(path: string): Map<string, SharedFile> {
    const found = new Map<string, SharedFile>();
    if (!isWithin(path, VOLUMES_DIRECTORY) && !isWithin(VOLUMES_DIRECTORY, path)) return found;
    const world = this.#driver.shown;
    const view = world.hostFiles(this.#host);
    for (const volume of view?.volumes() ?? []) {
      const root = volumePath(volume);
      if (isWithin(root, path)) found.set(root, { text: null, writtenAt: world.now });
      else if (!isWithin(path, root)) continue;
      for (const [name, file] of Object.entries(view?.volumeFiles(volume) ?? {}))
        if (isWithin(root + name, path)) found.set(root + name, file);
    }
    return found;
  }

  /** The swarm's files at or below a path, with absolute paths. */
  #swarmFiles(path: string): SwarmFile[] {
    if (!isWithin(path, SWARM_DIRECTORY) && !isWithin(SWARM_DIRECTORY, path)) return [];
    return this.#driver.shown
      .swarmFiles(this.#host)
      .map((file) => ({ ...file, path: `${SWARM_DIRECTORY}/${file.path}` }))
      .filter((file) => isWithin(file.path, path));
  }

  #pull(path: string): void {
    for (const source of this.bindSources.shared(path)) this.bindSources.pull(source);
  }

  #change<Result>(path: string, change: () => Result): Result {
    this.#pull(path);
    const result = change();
    for (const source of this.bindSources.shared(path)) this.bindSources.push(source);
    return result;
  }
}
