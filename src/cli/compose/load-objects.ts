/**
 * Loads networks, volumes, secrets and configs, resolving external names and file paths.
 * Source: `cli: cli/compose/loader/loader.go` (`LoadNetworks` and the following).
 */

import { orThrow, ParseError } from '../../lib/go-template/parse-result.ts';
import { sortedEntries } from '../../lib/sorted-by.ts';
import { extrasOf, type LoadContext } from './load-context.ts';
import { absolutePath } from './paths.ts';
import { decode, type Shape } from './shape.ts';
import {
  type FileObjectConfig,
  fileObjectsShape,
  type NetworkConfig,
  networksShape,
  type StackFile,
  type VolumeConfig,
  volumesShape,
} from './stack-file.ts';
import { type Mapping, mappingAt } from './value.ts';

type ObjectKind = 'network' | 'volume' | 'secret' | 'config';

/** Loads the sections in Docker's order. Throws `ParseError`. */
export function loadObjects(config: Mapping, version: string, context: LoadContext): Pick<StackFile, `${ObjectKind}s`> {
  /** Loads the objects in name order (Docker's order is random). */
  function section<T extends NetworkConfig | VolumeConfig | FileObjectConfig>(
    kind: ObjectKind,
    shape: Shape<ReadonlyMap<string, T>>,
    load: (key: string, object: T) => T = (_, object) => object,
  ): ReadonlyMap<string, T> {
    const source = mappingAt(config, `${kind}s`);
    const objects = sortedEntries(orThrow(decode(shape, source))).map(([key, decoded]): [string, T] => {
      const object = load(key, decoded);
      const isExternal = object.external.external;
      const named = isExternal ? nameExternal(kind, key, object, version, context) : object;
      const keepsExtras = isExternal || kind === 'secret' || kind === 'config';
      return [key, keepsExtras ? { ...named, extras: extrasOf(mappingAt(source, key)) } : named];
    });
    return new Map(objects);
  }
  return {
    networks: section('network', networksShape),
    volumes: section('volume', volumesShape, checkVolume),
    secrets: section('secret', fileObjectsShape, (key, secret) => resolveFile('secret', key, secret, context)),
    configs: section('config', fileObjectsShape, (key, object) => resolveFile('config', key, object, context)),
  };
}

function checkVolume(key: string, volume: VolumeConfig): VolumeConfig {
  const { external, driver, driver_opts: options, labels } = volume;
  const conflict = driver !== '' ? 'driver' : options?.size ? 'driver_opts' : labels?.size ? 'labels' : null;
  if (!external.external || conflict === null) return volume;
  throw new ParseError(`conflicting parameters "external" and "${conflict}" specified for volume "${key}"`);
}

function resolveFile(kind: ObjectKind, key: string, object: FileObjectConfig, context: LoadContext): FileObjectConfig {
  if (object.external.external) return object;
  if (object.driver === '') return { ...object, file: absolutePath(context.workingDirectory, object.file) };
  if (object.file === '') return object;
  throw new ParseError(`${kind} ${key}: ${kind}.driver and ${kind}.file conflict; only use ${kind}.driver`);
}

/** An external object is named after its key unless it has a `name` (or the deprecated `external.name`). */
function nameExternal<T extends Pick<NetworkConfig, 'name' | 'external'>>(
  kind: ObjectKind,
  key: string,
  object: T,
  version: string,
  context: LoadContext,
): T {
  const { external, name } = object;
  if (external.name === '') return { ...object, name: name || key };
  if (name !== '')
    throw new ParseError(`${kind} ${key}: ${kind}.external.name and ${kind}.name conflict; only use ${kind}.name`);
  // Volumes have `name` from version 3.4 on, and the others from 3.5.
  const hasName = Number(version.split('.')[1]) >= (kind === 'volume' ? 4 : 5);
  if (hasName) context.warn(`${kind} ${key}: ${kind}.external.name is deprecated in favor of ${kind}.name`);
  return { ...object, name: external.name, external: { ...external, name: '' } };
}
