/** Adds `/var/run/docker/netns` to a host's files. It holds one empty file for each of Docker's network namespaces. */
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';
import type { WorldDriver } from '../simulation/world-driver.ts';
import { SharedFiles } from './shared-files.ts';

const DIRECTORY = /^(?:\/var)?\/run\/docker\/netns$/;
const FILE = /^(?:\/var)?\/run\/docker\/netns\/(.+)$/;

export class FilesWithNamespaces extends SharedFiles {
  readonly #names: () => string[];

  constructor(data: MemoryFilesData, now: () => number, driver: WorldDriver, host: string) {
    super(data, now, driver, host);
    this.#names = () => (driver.shown.hostNetwork(host).namespaces ?? []).map(({ name }) => name).sort();
  }

  override read(path: string): string | null {
    const name = FILE.exec(path)?.[1];
    return name && this.#names().includes(name) ? '' : super.read(path);
  }

  override isDirectory(path: string): boolean {
    return DIRECTORY.test(path) || super.isDirectory(path);
  }

  override list(path: string): string[] | null {
    return DIRECTORY.test(path) ? this.#names() : super.list(path);
  }
}
