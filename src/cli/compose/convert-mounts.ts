/** Converts a service's volumes to API mounts. Source: `cli: cli/compose/convert/volume.go`. */

import type { Mount, MountType } from '../../docker/engine-api.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { ParseError } from '../../lib/go-template/parse-result.ts';
import { sortedRecord } from '../opts/key-value.ts';
import { withoutEmpty } from '../spec/omit-empty.ts';
import { scoped, stackLabels } from './namespace.ts';
import type { MountConfig, VolumeConfig } from './stack-file.ts';

type Volumes = ReadonlyMap<string, VolumeConfig>;

/** Throws `ParseError`. */
export function convertMount(stack: string, mount: MountConfig, volumes: Volumes): Mount {
  const type = mount.type || 'volume';
  const problem = problemWith(mount, type);
  if (problem !== null) throw new ParseError(problem);
  const plain = plainMount(mount);
  switch (type) {
    case 'volume':
      return mount.source === '' ? plain : { ...plain, ...namedVolume(stack, mount, volumes) };
    case 'cluster': {
      // Volume groups are not prefixed with the stack's name.
      const source = mount.source.startsWith('group:') ? mount.source : findVolume(stack, mount, volumes).name;
      return { ...plain, Source: source, ClusterOptions: {} };
    }
    case 'image':
      return { ...plain, ...(mount.image && { ImageOptions: withoutEmpty({ Subpath: mount.image.subpath }) }) };
    case 'tmpfs':
      return { ...plain, ...(mount.tmpfs && { TmpfsOptions: withoutEmpty({ SizeBytes: mount.tmpfs.size }) }) };
    default:
      return { ...plain, ...(mount.bind && { BindOptions: withoutEmpty({ Propagation: mount.bind.propagation }) }) };
  }
}

/** For each type, the options of other types that it refuses, in the order in which they are looked for. */
const REFUSED_OPTIONS: Readonly<Record<string, readonly ('bind' | 'volume' | 'image' | 'tmpfs' | 'cluster')[]>> = {
  volume: ['image', 'tmpfs', 'bind', 'cluster'],
  image: ['volume', 'bind', 'tmpfs', 'cluster'],
  bind: ['volume', 'image', 'tmpfs', 'cluster'],
  tmpfs: ['bind', 'volume', 'image', 'cluster'],
  npipe: ['volume', 'image', 'tmpfs'],
  cluster: ['tmpfs', 'bind', 'volume'],
};

function problemWith(mount: MountConfig, type: string): string | null {
  const refused = ownValue(REFUSED_OPTIONS, type);
  if (!refused) return 'volume type must be volume, bind, tmpfs, npipe, or cluster';
  const needsSource = type !== 'volume' && type !== 'tmpfs';
  if (needsSource && mount.source === '') return `invalid ${type} source, source cannot be empty`;
  if (type === 'tmpfs' && mount.source !== '') return 'invalid tmpfs source, source must be empty';
  const wrong = refused.find((name) => mount[name] !== null);
  // The typo is Docker's own.
  const name = type === 'volume' && wrong === 'image' ? 'images' : wrong;
  return name ? `${name} options are incompatible with type ${type}` : null;
}

function plainMount(mount: MountConfig): Mount {
  return withoutEmpty({
    Type: mount.type as MountType,
    Source: mount.source,
    Target: mount.target,
    ReadOnly: mount.read_only,
    Consistency: mount.consistency,
  });
}

/** Returns the mount's volume, with the name that it has in the cluster. */
function findVolume(stack: string, { source }: MountConfig, volumes: Volumes): VolumeConfig {
  const volume = volumes.get(source);
  if (!volume) throw new ParseError(`undefined volume "${source}"`);
  return { ...volume, name: volume.name || scoped(stack, source) };
}

function namedVolume(stack: string, mount: MountConfig, volumes: Volumes): Pick<Mount, 'Source' | 'VolumeOptions'> {
  const volume = findVolume(stack, mount, volumes);
  const mountOptions = withoutEmpty({ NoCopy: mount.volume?.nocopy, Subpath: mount.volume?.subpath });
  const creationOptions = !volume.external.external && {
    Labels: stackLabels(stack, volume.labels),
    ...driverConfig(volume),
  };
  return { Source: volume.name, VolumeOptions: { ...mountOptions, ...creationOptions } };
}

function driverConfig({ driver, driver_opts: options }: VolumeConfig) {
  if (driver === '' && options === null) return {};
  return {
    DriverConfig: { ...(driver !== '' && { Name: driver }), ...(options?.size && { Options: sortedRecord(options) }) },
  };
}
