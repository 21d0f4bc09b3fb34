import { type ContainerConfig, type ContainerMount, carriedList } from '../runtime/container.ts';
import type { Daemon } from './daemon.ts';
import { invalidParameter } from './errors.ts';

/**
 * Adds the mounts that a new container gets indirectly: an anonymous volume for each path in `volumes`, and the mounts
 * of the containers in `--volumes-from`. At the same path, the container's own mount wins over another container's, and
 * that over an anonymous volume.
 */
export function withImpliedMounts(config: ContainerConfig, daemon: Daemon): ContainerConfig {
  const implied = new Map<string, ContainerMount>();
  for (const target of config.volumes ?? [])
    implied.set(target, { type: 'volume', source: '', target, readOnly: false });
  for (const text of carriedList(config, 'VolumesFrom')) {
    const [ref = '', mode = ''] = text.split(':');
    if (!/^((ro|rw|z|Z)(,|$))*$/.test(mode)) throw invalidParameter(`invalid mode: ${mode}`);
    const sourceContainer = daemon.host.runtime.find(ref);
    if (!sourceContainer) throw invalidParameter(`No such container: ${ref}`);
    const isReadOnly = mode.split(',').includes('ro');
    for (const mount of sourceContainer.config.mounts)
      if (mount.type !== 'tmpfs')
        implied.set(mount.target, { ...mount, readOnly: mount.readOnly || isReadOnly, noCopy: true });
  }
  for (const { target } of config.mounts) implied.delete(target);
  return { ...config, mounts: [...config.mounts, ...implied.values()] };
}
