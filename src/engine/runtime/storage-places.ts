/**
 * Finds where a path of a container is stored: in its writable layer, a tmpfs, an anonymous volume, or `named` storage
 * (a named or shared volume, or a bind mount). `compare-holdings.ts` uses that to explain lost data.
 */
import { isWithin } from '../../protocol/host-files.ts';
import type { Container, ContainerMount } from './container.ts';
import type { Runtime } from './runtime.ts';
import { volumeKind } from './volume-options.ts';
import { ANONYMOUS_VOLUME } from './volumes.ts';

export type StoragePlace =
  | { is: 'layer' | 'tmpfs' }
  /** `hides` is the source of a named mount further out, which this volume covers at the path. */
  | { is: 'anonymous'; hides?: string }
  /** `createdAt` tells a volume from a later one of the same name. A bind mount has none. */
  | { is: 'named'; source: string; target: string; isShared: boolean; createdAt?: number };

/** Returns the mounts that contain the path, innermost first. */
export function mountsAround({ config }: Container, path: string): ContainerMount[] {
  return config.mounts.filter(({ target }) => isWithin(path, target)).sort((a, b) => b.target.length - a.target.length);
}

export function placeOf(runtime: Runtime, container: Container, path: string): StoragePlace {
  const [place = { is: 'layer' }, ...outer] = mountsAround(container, path).map((one) => placeOfMount(runtime, one));
  const hidden = outer.find((one) => one.is === 'named');
  return place.is === 'anonymous' && hidden ? { is: 'anonymous', hides: hidden.source } : place;
}

function placeOfMount({ state, volumes, mounts }: Runtime, { type, source, target }: ContainerMount): StoragePlace {
  if (type === 'bind') return { is: 'named', source, target, isShared: mounts.outside.atHostPath(source) !== null };
  const volume = type === 'volume' ? state.volumes.get(source) : undefined;
  if (!volume || volumeKind(volume) === 'tmpfs') return { is: 'tmpfs' };
  if (ANONYMOUS_VOLUME in volume.labels && !volumes.isShared(volume)) return { is: 'anonymous' };
  return { is: 'named', source, target, isShared: volumes.isShared(volume), createdAt: volume.createdAt };
}
