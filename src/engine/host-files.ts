/** Shows a shell the files that it shares with the engine, and applies its changes to them. */
import { type HostFileChange, type HostFilesView, isWithin } from '../protocol/host-files.ts';
import type { Cluster } from './cluster.ts';
import { deleteBridgeDevice } from './dockerd/bridge-devices.ts';
import { changeFirewall } from './host-firewall.ts';
import type { Machine } from './machine.ts';
import { type FileTree, fileNode, type TreePath } from './runtime/container-files.ts';

export function hostFilesOf({ runtime: { state, mounts } }: Machine): HostFilesView {
  return {
    sources: mounts.sources(),
    filesAt(source) {
      const shared = mounts.outside.atHostPath(source);
      if (!shared) return state.bound[source] ?? {};
      const itself = shared.tree[shared.path];
      return itself && itself.text !== null ? { '/': itself } : filesBelow(shared);
    },
    isOnAllHosts: (source) => mounts.outside.atHostPath(source) !== null,
    nfs: state.nfs,
    volumes: () => [...state.volumes.keys()],
    volumeFiles(name) {
      const volume = state.volumes.get(name);
      return volume ? filesBelow(mounts.atMountPoint(volume)) : null;
    },
  };
}

function filesBelow({ tree, path: root }: TreePath): FileTree {
  const files: FileTree = {};
  for (const path in tree) if (path.startsWith(`${root}/`)) files[path.slice(root.length)] = tree[path]!;
  return files;
}

export function exportFolders(cluster: Cluster, host: string, paths: readonly string[]): void {
  for (const source of paths)
    cluster.changeHostFiles(host, { kind: 'bind-source', source, exists: true, written: [], removed: [] });
  const exports = paths.map((path) => ({ path, client: '*', options: ['rw'] }));
  cluster.changeHostFiles(host, { kind: 'nfs-server', server: { running: true, exports } });
}

export function changeHostFiles(cluster: Cluster, machine: Machine, change: HostFileChange): void {
  switch (change.kind) {
    case 'bind-source': {
      const { source, exists, written, removed } = change;
      const { state, mounts } = machine.runtime;
      state.bindSources[source] = exists ? 'present' : 'missing';
      const { tree, path: root } = mounts.atHostPath(source);
      const at = (path: string): string => (root && path === '/' ? root : root + path);
      for (const path of removed) delete tree[at(path)];
      for (const { path, text } of written) tree[at(path)] = fileNode(text, cluster.now);
      if (root && exists) tree[root] ??= fileNode(null, cluster.now);
      else if (root) delete tree[root];
      return;
    }
    case 'volume-write':
    case 'volume-remove': {
      const volume = machine.runtime.state.volumes.get(change.volume);
      if (!volume) return;
      const { tree, path: root, readOnly } = machine.runtime.mounts.atMountPoint(volume);
      if (readOnly) return;
      if (change.kind === 'volume-write') tree[root + change.path] = fileNode(change.text, cluster.now);
      else for (const path in tree) if (isWithin(path, root + change.path)) delete tree[path];
      return;
    }
    case 'nfs-server':
      machine.runtime.state.nfs = change.server;
      return;
    case 'firewall':
      return changeFirewall(cluster.hardware, machine, change.firewall);
    case 'bridge-delete':
      return deleteBridgeDevice(machine.state.dockerd.disk, change.device);
    case 'swarm-copy':
      return machine.swarmDirectory.copy(change.part, change.copy);
    case 'swarm-replace': {
      const { part, copy } = change;
      const content = cluster.machines.map(({ state }) => state.swarmDirectory.copies.get(copy ?? '')).find(Boolean);
      if (part !== 'tasks') {
        const kind = content ? 'disk.swarm-restored' : 'disk.swarm-deleted';
        cluster.kernel.because(0, () => cluster.kernel.emit(kind, machine.name, [`machine:${machine.name}`], { part }));
      }
      return machine.swarmDirectory.replace(part, content ?? {}, machine.state.daemon === 'stopped');
    }
  }
}
