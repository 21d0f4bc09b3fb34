/**
 * Converts a service's container spec to and from Docker's JSON. `moby: daemon/cluster/convert/container.go`,
 * `api/types/swarm/container.go`
 */

import type * as api from '../../../docker/engine-api.ts';
import { encode } from '../../../docker/go-types/encode.ts';
import { containerSpec, healthConfig } from '../../../docker/go-types/swarm.ts';
import type { ContainerSpec, FileReference, HealthConfig, Mount } from '../../store/objects.ts';
import { invalidParameter } from '../errors.ts';
import { filled, list, sortedMap, struct } from '../go-json.ts';
import { fieldsFrom, fieldsJson } from './fields.ts';
import { nanos } from './time.ts';

/** Fields that the engine stores in Docker's spelling without interpreting them. */
const CARRIED = ['Privileges', 'DNSConfig', 'Sysctls', 'CapabilityAdd', 'CapabilityDrop', 'Ulimits'] as const;

const MOUNT_TYPES: readonly string[] = ['bind', 'volume', 'tmpfs', 'npipe', 'cluster', 'image'];
const MOUNT_OPTIONS = ['BindOptions', 'VolumeOptions', 'TmpfsOptions', 'ImageOptions', 'ClusterOptions'];

const PROPAGATIONS: readonly string[] = ['rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave'];

export function containerSpecFrom(given: api.ContainerSpec): ContainerSpec {
  for (const { Type: type, BindOptions } of given.Mounts ?? []) {
    if (type && !MOUNT_TYPES.includes(type.toLowerCase()))
      throw invalidParameter(`invalid MountType: ${JSON.stringify(type)}`);
    const propagation = BindOptions?.Propagation;
    if (propagation && !PROPAGATIONS.includes(propagation.toLowerCase()))
      throw invalidParameter(`invalid MountPropagation: ${JSON.stringify(propagation)}`);
  }
  const account = given.Privileges?.CredentialSpec;
  const problem = account && validateCredentialSpec(account);
  if (problem) throw invalidParameter(`invalid CredentialSpec: ${problem}`);
  for (const { File, Runtime } of given.Configs ?? []) {
    if (!File && !Runtime) throw invalidParameter('invalid Config: either File or Runtime should be set');
    if (File && Runtime) throw invalidParameter('invalid Config: cannot specify both File and Runtime');
  }
  return {
    image: given.Image ?? '',
    labels: { ...given.Labels },
    command: [...(given.Command ?? [])],
    args: [...(given.Args ?? [])],
    ...fieldsFrom('container', given),
    env: [...(given.Env ?? [])],
    openStdin: given.OpenStdin ?? false,
    init: given.Init ?? null,
    health: given.Healthcheck ? healthFrom(given.Healthcheck) : null,
    hosts: [...(given.Hosts ?? [])],
    mounts: (given.Mounts ?? []).map(mountFrom),
    secrets: (given.Secrets ?? []).map(({ SecretID, SecretName, File }) => fileFrom(SecretID, SecretName, File)),
    configs: (given.Configs ?? []).map(({ ConfigID, ConfigName, File }) => fileFrom(ConfigID, ConfigName, File)),
    isolation: ['process', 'hyperv'].find((known) => known === given.Isolation?.toLowerCase()) ?? 'default',
    carried: carriedFrom(given),
  };
}

/** A credential spec must name exactly one source. */
function validateCredentialSpec(spec: api.CredentialSpec): string | null {
  const places = (['Config', 'File', 'Registry'] as const).flatMap((key) =>
    spec[key] ? `"${key.toLowerCase()}"` : [],
  );
  if (places.length === 0) return 'must either provide "file", "registry", or "config" for credential spec';
  if (places.length === 1) return null;
  const last = places.pop();
  return `cannot specify both ${places.join(', ')}${places.length > 1 ? ',' : ''} and ${last} credential specs`;
}

function carriedFrom(given: api.ContainerSpec): Record<string, unknown> {
  const source = given as Record<string, unknown>;
  const carried: Record<string, unknown> = {};
  for (const field of CARRIED)
    if (source[field] !== undefined && source[field] !== null) carried[field] = source[field];
  return carried;
}

export function healthFrom(given: api.HealthConfig): HealthConfig {
  return { test: [...(given.Test ?? [])], ...fieldsFrom('health', given) };
}

function mountFrom(given: api.Mount): Mount {
  const source = given as Record<string, unknown>;
  const options: Record<string, unknown> = {};
  for (const field of MOUNT_OPTIONS) if (source[field]) options[field] = source[field];
  if (given.BindOptions) {
    const { Propagation, ...more } = given.BindOptions;
    options.BindOptions = { Propagation: Propagation?.toLowerCase() || PROPAGATIONS[0], ...more };
  }
  return {
    type: (given.Type?.toLowerCase() || 'bind') as api.MountType,
    source: given.Source ?? '',
    target: given.Target ?? '',
    readOnly: given.ReadOnly ?? false,
    options,
  };
}

function fileFrom(id: string, name: string, file: api.FileTarget | undefined): FileReference {
  return {
    id: id ?? '',
    name: name ?? '',
    target: file?.Name ?? '',
    uid: file?.UID ?? '',
    gid: file?.GID ?? '',
    mode: file?.Mode ?? 0,
    ...(!file && { isNoFile: true }),
  };
}

/** `defaults` fills in unset fields, as `?insertDefaults=true` requests. */
export function containerSpecJson(spec: ContainerSpec, defaults?: { stopGracePeriod: number }): api.ContainerSpec {
  const carried: api.ContainerSpec = spec.carried;
  const grace = spec.stopGracePeriod ?? defaults?.stopGracePeriod;
  return encode(containerSpec, carried, fieldsJson('container', spec), {
    Image: spec.image,
    Labels: sortedMap(spec.labels),
    Command: list(spec.command),
    Args: list(spec.args),
    Env: list(spec.env),
    Init: spec.init ?? undefined,
    OpenStdin: spec.openStdin,
    Mounts: spec.mounts.map(mountJson),
    StopGracePeriod: grace === undefined ? undefined : nanos(grace),
    Healthcheck: spec.health ? healthJson(spec.health) : undefined,
    Hosts: list(spec.hosts),
    DNSConfig: carried.DNSConfig ?? (defaults ? {} : undefined),
    Secrets: spec.secrets.map((file) => ({ File: targetJson(file), SecretID: file.id, SecretName: file.name })),
    Configs: spec.configs.map(configReferenceJson),
    Isolation: spec.isolation,
  });
}

export function healthJson(health: HealthConfig): api.HealthConfig {
  return encode(healthConfig, fieldsJson('health', health), { Test: list(health.test) });
}

function mountJson(mount: Mount): api.Mount {
  return struct({
    Type: mount.type,
    Source: filled(mount.source),
    Target: filled(mount.target),
    ReadOnly: filled(mount.readOnly),
    ...mount.options,
  });
}

function targetJson({ target, uid, gid, mode }: FileReference): api.FileTarget {
  return { Name: target, UID: uid, GID: gid, Mode: mode };
}

/** A config without a file target is a runtime config (a credential spec). */
function configReferenceJson(file: FileReference): api.ConfigReference {
  const reference = { ConfigID: file.id, ConfigName: file.name };
  return file.isNoFile ? { Runtime: {}, ...reference } : { File: targetJson(file), ...reference };
}
