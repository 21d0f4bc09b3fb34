/**
 * Converts the body of `POST /containers/create` to a runtime configuration, dropping fields that the engine ignores.
 * `moby: api/types/container`
 */

import type * as api from '../../../docker/engine-api.ts';
import type { Given } from '../../../docker/go-types/decode.ts';
import type { containerCreateRequest } from '../../../docker/go-types/requests.ts';
import { parseImageReference } from '../../../docker/image-reference.ts';
import type { HostFiles } from '../../../lib/archive.ts';
import { seconds } from '../../kernel/time.ts';
import { type ContainerConfig, type ContainerMount, volumeOptionsOf } from '../../runtime/container.ts';
import { invalidParameter } from '../errors.ts';
import { healthFrom } from './container-spec.ts';
import { endpointFrom } from './endpoint.ts';

export type GivenContainer = Omit<Given<typeof containerCreateRequest>, 'HostFiles'> & { HostFiles?: HostFiles };

/** Fields that inspect reports unchanged. For a zero value it reports the default. */
const CARRIED = [
  ...['Binds', 'Mounts', 'CapAdd', 'CapDrop', 'Dns', 'DnsOptions', 'DnsSearch', 'ExtraHosts', 'GroupAdd', 'Init'],
  ...[
    'Privileged',
    'ReadonlyRootfs',
    'SecurityOpt',
    'ShmSize',
    'Sysctls',
    'Ulimits',
    'PidsLimit',
    'PidMode',
    'IpcMode',
  ],
  ...['UTSMode', 'UsernsMode', 'CpuShares', 'CpuPeriod', 'CpuQuota', 'CpusetCpus', 'MemoryReservation', 'MemorySwap'],
  ...['OomKillDisable', 'OomScoreAdj', 'LogConfig', 'VolumeDriver', 'PublishAllPorts', 'Tmpfs', 'VolumesFrom'],
];

const RESTARTS = ['no', 'always', 'on-failure', 'unless-stopped'] as const;

export function restartPolicyNamed(name: string): ContainerConfig['restart'] {
  const policy = RESTARTS.find((known) => known === name);
  if (policy) return policy;
  throw invalidParameter(
    `invalid restart policy: unknown policy '${name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`,
  );
}

export function containerConfigFrom(given: GivenContainer, name: string): ContainerConfig {
  const image = given.Image ?? '';
  if (image === '') throw invalidParameter('no command specified');
  if (!parseImageReference(image) && !/^(sha256:)?[0-9a-f]{12,64}$/.test(image))
    throw invalidParameter('invalid reference format');
  const host = given.HostConfig ?? {};
  const restart = restartPolicyNamed(host.RestartPolicy?.Name || 'no');
  const tooShort = HEALTH_DURATIONS.find((field) => isBelowMinimum(given.Healthcheck?.[field] ?? 0));
  if (tooShort) throw invalidParameter(`${tooShort} in Healthcheck cannot be less than 1ms`);
  const network = host.NetworkMode ?? 'default';
  const exposed = Object.keys(given.ExposedPorts ?? {});
  const volumes = Object.keys(given.Volumes ?? {});
  return {
    name,
    image,
    entrypoint: words(given.Entrypoint),
    command: words(given.Cmd),
    env: [...(given.Env ?? [])],
    hostname: given.Hostname ?? '',
    labels: { ...given.Labels },
    workingDir: given.WorkingDir ?? '',
    user: given.User ?? '',
    tty: given.Tty ?? false,
    openStdin: given.OpenStdin ?? false,
    stdinOnce: given.StdinOnce ?? false,
    ...(host.Init && { init: true }),
    stopSignal: given.StopSignal ?? '',
    stopGrace: seconds(given.StopTimeout ?? 10),
    ...(typeof given.StopTimeout === 'number' && { stopTimeout: given.StopTimeout }),
    ...(volumes.length > 0 && { volumes }),
    health: given.Healthcheck ? healthFrom(given.Healthcheck) : null,
    mounts: [
      ...(host.Binds ?? []).map(bindFrom),
      ...(host.Mounts ?? []).map(mountFrom),
      ...Object.entries(host.Tmpfs ?? {}).map(tmpfsFrom),
    ],
    networks: networksFrom(network, given.NetworkingConfig, given.MacAddress),
    mode: network === 'default' || network === '' ? 'bridge' : network,
    ports: Object.entries(host.PortBindings ?? {}).flatMap(([port, bindings]) => portsFrom(port, bindings ?? [])),
    ...(exposed.length > 0 && { exposed }),
    autoRemove: host.AutoRemove ?? false,
    restart,
    restartTries: host.RestartPolicy?.MaximumRetryCount ?? 0,
    memoryBytes: host.Memory ?? 0,
    nanoCpus: host.NanoCpus ?? 0,
    carried: Object.fromEntries(Object.entries(host).filter(([key, value]) => value && CARRIED.includes(key))),
  };
}

/** `NetworkMode` comes first. The default bridge is listed only beside other networks, or with a chosen IP or MAC. */
function networksFrom(
  mode: string,
  given: GivenContainer['NetworkingConfig'] | undefined,
  mac: string | undefined,
): ContainerConfig['networks'] {
  const endpoints = { ...given?.EndpointsConfig };
  if (mac) endpoints[mode || 'default'] = { ...endpoints[mode || 'default'], MacAddress: mac };
  const names = new Set([...(DEFAULTS.includes(mode) ? [] : [mode]), ...Object.keys(endpoints)]);
  const needsEntry = (name: string): boolean =>
    !DEFAULTS.includes(name) ||
    names.size > 1 ||
    Boolean(endpoints[name]?.IPAMConfig?.IPv4Address || endpoints[name]?.MacAddress);
  return [...names].filter(needsEntry).map((name) => ({
    id: name === 'default' ? 'bridge' : name,
    name: name === 'default' ? 'bridge' : name,
    ...endpointFrom(endpoints[name]),
  }));
}

const DEFAULTS = ['default', 'bridge', ''];

function words(given: GivenContainer['Cmd']): string[] {
  if (!given) return [];
  return typeof given === 'string' ? [given] : [...given];
}

const HEALTH_DURATIONS = ['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const;

/** Zero means the default. `moby: api/types/container MinimumDuration` */
function isBelowMinimum(nanoseconds: number): boolean {
  return nanoseconds !== 0 && nanoseconds < 1_000_000;
}

/** Parses `source:target[:ro,nocopy]`. A path gives a bind mount, a name gives a volume. */
function bindFrom(text: string): ContainerMount {
  const [source = '', target = '', mode = ''] = text.split(':');
  const modes = mode.split(',');
  const mount = { source, target, readOnly: modes.includes('ro') };
  return source.startsWith('/')
    ? { ...mount, type: 'bind', makesSource: true }
    : { ...mount, type: 'volume', noCopy: modes.includes('nocopy') };
}

function tmpfsFrom([target, options]: [string, string]): ContainerMount {
  return { type: 'tmpfs', source: '', target, readOnly: options.split(',').includes('ro') };
}

function mountFrom(mount: api.Mount): ContainerMount {
  return {
    type: mount.Type ?? 'volume',
    source: mount.Source ?? '',
    target: mount.Target ?? '',
    readOnly: mount.ReadOnly ?? false,
    ...volumeOptionsOf(mount.VolumeOptions),
  };
}

function portsFrom(
  port: string,
  bindings: readonly { HostIp?: string; HostPort?: string }[],
): ContainerConfig['ports'][number][] {
  const [target, protocol = 'tcp'] = port.split('/') as [string, string?];
  return bindings.map(({ HostIp, HostPort = '' }) => {
    const [first = '', last] = HostPort.split('-');
    return {
      target: Number(target),
      published: Number(first || 0),
      ...(last !== undefined && { last: Number(last) }),
      protocol: protocol as 'tcp' | 'udp' | 'sctp',
      ip: HostIp ?? '',
    };
  });
}
