/**
 * Mounts one machine's volumes and host paths into its containers. A volume with driver options is a mount itself: of a
 * folder of this host (`o=bind`), of an NFS export, or of memory. `moby: daemon/volume/local/local_unix.go`
 *
 * Simplified: such a volume is mounted at every start of a container, and never at its creation. Docker also mounts it
 * to fill it from the image, and then rejects the task with `failed to populate volume`.
 */
import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import { volumeFolderOf, volumePath } from '../../protocol/host-files.ts';
import { type Container, type ContainerMount, type HostFolder, isUp, type Volume } from './container.ts';
import { type FileTree, holds, type MountedTrees, type TreePath } from './container-files.ts';
import { OUTSIDE, type OutsideStorage } from './outside-storage.ts';
import type { RuntimeState } from './runtime.ts';
import type { RuntimeHost } from './runtime-host.ts';
import { type BindSources, isMissing } from './validate-mounts.ts';
import { mountFailure, mountOptions, remoteFolder, volumeKind } from './volume-options.ts';
import type { VolumeStore } from './volumes.ts';

/** Interrupts the step of a process that has touched an NFS mount whose server does not answer. */
export class MountStalled extends Error {}

export class Mounts {
  readonly outside: OutsideStorage;
  private readonly machine: string;
  private readonly state: RuntimeState;
  private readonly volumes: VolumeStore;
  private readonly host: RuntimeHost;

  constructor(machine: string, state: RuntimeState, volumes: VolumeStore, host: RuntimeHost) {
    this.machine = machine;
    this.state = state;
    this.volumes = volumes;
    this.host = host;
    this.outside = host.outside;
  }

  /** Returns which host paths exist. Another host may have changed a shared one. */
  sources(): BindSources {
    const { sharedPaths } = this.outside.provisions;
    if (!sharedPaths) return this.state.bindSources;
    const sources = { ...this.state.bindSources };
    for (const source of [...Object.keys(sources), ...sharedPaths]) {
      const shared = this.outside.atHostPath(source);
      if (shared) sources[source] = holds(shared.tree, shared.path) ? 'present' : 'missing';
    }
    return sources;
  }

  atHostPath(source: string): TreePath {
    return this.outside.atHostPath(source) ?? { tree: (this.state.bound[source] ??= {}), path: '', readOnly: false };
  }

  /** Mounts the volumes of a container that is about to start. Returns the error, or null. */
  prepare(container: Container, imageFiles: () => FileTree): string | null {
    for (const mount of container.config.mounts) {
      if (mount.type === 'tmpfs')
        for (const path in container.files) if (path.startsWith(`${mount.target}/`)) delete container.files[path];
      if (mount.type !== 'volume') continue;
      const volume = this.volumes.get(mount.source);
      if (volumeKind(volume) !== 'plain') {
        const folder = this.mountDevice(volume);
        if (!folder.ok) return folder.message;
        volume.folder = folder.value;
        this.populate(mount, imageFiles);
      }
      const { tree, path } = this.filesOf(volume);
      if (!mount.subpath || holds(tree, `${path}/${mount.subpath}`)) continue;
      const missing = `${volumePath(volume.name)}/${mount.subpath}`;
      return `cannot access path ${missing}: lstat ${missing}: no such file or directory`;
    }
    return null;
  }

  /** Returns the folder that the volume's options name, or null for memory. */
  private mountDevice(volume: Volume): ParseResult<HostFolder | null> {
    const { type, device = '' } = volume.options;
    const kind = volumeKind(volume);
    const readOnly = mountOptions(volume.options).has('ro');
    const remote = remoteFolder(volume.options);
    const outside = remote && this.outside.onServer(remote.server, remote.path, readOnly);
    if (kind === 'nfs' && this.host.nfs) return this.host.nfs.mount(volume, outside);
    if (outside) return parsed(outside);
    if (kind === 'tmpfs') {
      if (!this.isInUse(volume)) volume.files = {};
      return parsed(null);
    }
    if (kind !== 'bind' && type !== 'none')
      return unparsable(`swarmscope: failed to mount local volume ${volume.name}: the type ${type} is not simulated`);
    if (!device.startsWith('/') || isMissing(device, this.sources()))
      return unparsable(mountFailure(volume, 'no such file or directory'));
    if (kind !== 'bind') return unparsable(mountFailure(volume, 'no such device'));
    this.state.bindSources[device] ??= 'assumed';
    this.state.bound[device] ??= {};
    return parsed({ host: this.machine, source: device, path: '', readOnly });
  }

  /** Copies the image's files into an empty volume. `moby: daemon/create_unix.go populateVolumes` */
  populate({ source, target, noCopy }: ContainerMount, imageFiles: () => FileTree): void {
    const { tree, path: root, readOnly } = this.filesOf(this.volumes.get(source));
    if (noCopy || readOnly || Object.keys(tree).some((path) => path.startsWith(`${root}/`))) return;
    for (const [path, node] of Object.entries(imageFiles()))
      if (path.startsWith(`${target}/`)) tree[root + path.slice(target.length)] = node;
  }

  /** Returns where a mount's files are. With `waits`, it throws `MountStalled` if they are out of reach. */
  rootOf({ type, source }: ContainerMount, waits: boolean): ReturnType<MountedTrees> {
    if (type === 'bind') {
      const { volume: name = '', path = '' } = volumeFolderOf(source) ?? {};
      const volume = this.state.volumes.get(name);
      const root = volume && this.atMountPoint(volume);
      return root ? { ...root, path: root.path + path } : this.atHostPath(source);
    }
    const volume = this.volumes.get(source);
    const { folder, options } = volume;
    if (waits && folder && folder.host !== OUTSIDE && volumeKind(volume) === 'nfs' && !this.host.nfs?.answers(folder)) {
      const soft = /(^|,)soft/.test(options.o ?? '') ? ' (the option soft is not simulated)' : '';
      throw new MountStalled(`the NFS server ${folder.host} does not serve the volume ${source}${soft}`);
    }
    return { ...this.filesOf(volume), ...(volume.driver === 'local' && { options }) };
  }

  /** Returns where a volume's files are, or were when it was last mounted. */
  filesOf(volume: Volume): TreePath {
    const { folder, files } = volume;
    if (!folder) return { tree: files, path: '', readOnly: false };
    const { host, source, path, readOnly } = folder;
    if (host === OUTSIDE) return { tree: this.outside.tree(source), path, readOnly };
    const shared = this.outside.atHostPath(source + path);
    const { bound } = this.host.nfs?.diskOf(host) ?? this.state;
    const isDenied = volumeKind(volume) === 'nfs' && this.host.nfs?.deniesWrites(folder) === true;
    return { ...(shared ?? { tree: bound[source] ?? {}, path }), readOnly: readOnly || isDenied };
  }

  /** Returns the files at a volume's mount point on the host. A device is mounted there only while it is in use. */
  atMountPoint(volume: Volume): TreePath {
    const kind = volumeKind(volume);
    if (kind === 'plain' || this.isInUse(volume)) return this.filesOf(volume);
    return { tree: kind === 'tmpfs' ? {} : volume.files, path: '', readOnly: false };
  }

  private isInUse({ name }: Volume): boolean {
    return [...this.state.containers.values()].some(
      (one) => isUp(one) && one.config.mounts.some(({ type, source }) => type === 'volume' && source === name),
    );
  }

  /** Emits the mount or unmount events of a container's volumes. */
  report(container: Container, action: 'mount' | 'unmount'): void {
    for (const { type, source, target, readOnly } of container.config.mounts) {
      if (type !== 'volume') continue;
      const place = { destination: target, propagation: '', 'read/write': String(!readOnly) };
      const driver = this.state.volumes.get(source)?.driver ?? 'local';
      const attributes = { container: container.id, driver, ...(action === 'mount' && place) };
      this.host.event({ type: 'volume', action, id: source, attributes });
    }
  }
}
