/**
 * The storage outside the swarm that a scenario provides: shared folders, file servers and the backends of volume plugins.
 *
 * Simplified: it never fails and admits every node at once, where block storage attaches to one node at a time. Every
 * path on a server exists. A plugin ignores its options, and keeps the files of a removed volume. One of `sharedVolumes`
 * keeps them too, and looks like a plain local volume to `docker volume inspect`.
 */
import { isWithin } from '../../protocol/host-files.ts';
import type { Provisions } from '../../protocol/start.ts';
import type { HostFolder } from './container.ts';
import { type FileTree, fileNode, type TreePath } from './container-files.ts';

/** Files by server or plugin. */
export type OutsideTrees = Record<string, FileTree>;

/** The `host` of a folder that is on no simulated host. */
export const OUTSIDE = '';
/** The tree of the shared host paths. */
const HOST_PATHS = 'hosts';

const normal = (path: string): string => path.replace(/\/+/g, '/').replace(/\/$/, '');

export function initialOutsideTrees({ paths = {}, sharedPaths = [] }: Provisions = {}): OutsideTrees {
  const shared = Object.entries(paths).filter(([path]) => sharedPaths.some((root) => isWithin(path, root)));
  return { [HOST_PATHS]: Object.fromEntries(shared.map(([path, text]) => [path, fileNode(text, 0)])) };
}

export class OutsideStorage {
  readonly provisions: Provisions;
  private readonly trees: OutsideTrees;

  constructor(provisions: Provisions = {}, trees: OutsideTrees = {}) {
    this.provisions = provisions;
    this.trees = trees;
  }

  /** Returns the files at a host path that all hosts share, or null for a path of one host. */
  atHostPath(source: string): TreePath | null {
    const path = normal(source);
    if (!this.provisions.sharedPaths?.some((root) => isWithin(path, root))) return null;
    return { tree: this.tree(HOST_PATHS), path, readOnly: false };
  }

  /** Returns a folder of a file server, or null if the scenario has no such server. */
  onServer(server: string, path: string, readOnly: boolean): HostFolder | null {
    if (!this.provisions.fileServers?.includes(server)) return null;
    return { host: OUTSIDE, source: `server ${server}`, path: normal(`/${path}`), readOnly };
  }

  /** Returns the folder of a volume that its plugin or the scenario shares, or else null. */
  ofVolume(driver: string, volume: string): HostFolder | null {
    const { volumePlugins = [], sharedVolumes = [] } = this.provisions;
    const isOfPlugin = volumePlugins.some(({ name, shared }) => shared && name === driver);
    if (!isOfPlugin && !sharedVolumes.includes(volume)) return null;
    return { host: OUTSIDE, source: `plugin ${driver}`, path: `/${volume}`, readOnly: false };
  }

  tree(source: string): FileTree {
    return (this.trees[source] ??= {});
  }
}

export function volumeDrivers({ volumePlugins = [] }: Provisions): string[] {
  return ['local', ...volumePlugins.map(({ name }) => name)];
}
