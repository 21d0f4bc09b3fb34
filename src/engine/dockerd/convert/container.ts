/** Containers of a host as Docker's JSON. `moby: daemon/list.go`, `daemon/inspect.go`, `container/state.go` */

import type * as api from '../../../docker/engine-api.ts';
import { isPrefixedAddress, parseSubnet } from '../../../lib/subnets.ts';
import { humanDuration } from '../../../lib/text/human-duration.ts';
import { volumePath } from '../../../protocol/host-files.ts';
import type { Container, ContainerConfig, Image } from '../../runtime/container.ts';
import { isUp, sharedNetworkOf } from '../../runtime/container.ts';
import { DEFAULT_PATH } from '../../runtime/copied-command.ts';
import { hash64 } from '../../runtime/registry.ts';
import type { Daemon } from '../daemon.ts';
import { filled, list, sortedMap, struct } from '../go-json.ts';
import { healthJson } from './container-spec.ts';
import { attachmentsOf, macAddress } from './endpoint.ts';
import { unixSeconds, ZERO_TIME } from './time.ts';

export function containerSummary(container: Container, daemon: Daemon): api.ContainerSummary {
  const { config } = container;
  const command = commandLine(container, daemon.host.runtime.images.ofContainer(container));
  return {
    Id: container.id,
    Names: [`/${config.name}`],
    Image: config.image,
    ImageID: container.imageId,
    Command: command.join(' '),
    Created: unixSeconds(daemon.host.epochMs, container.createdAt),
    Ports: ports(container, daemon),
    Labels: sortedMap(config.labels),
    State: container.state,
    Status: statusText(container, daemon.host.now),
    HostConfig: { NetworkMode: networkMode(container) },
    NetworkSettings: { Networks: endpoints(container, daemon) },
    Mounts: mounts(container),
  };
}

/** Returns a container's disk usage: its writable layer alone, and together with its image. */
export function sizesOf(container: Container, daemon: Daemon): { SizeRw: number; SizeRootFs: number } {
  const written = Object.values(container.files).reduce((sum, { text }) => sum + (text?.length ?? 0), 0);
  return { SizeRw: written, SizeRootFs: written + (daemon.host.runtime.images.ofContainer(container)?.sizeBytes ?? 0) };
}

/** A container that is paused or waits for its restart counts too. `moby: container/state.go SetRestarting` */
export function countsAsRunning({ state }: Container): boolean {
  return state === 'running' || state === 'paused' || state === 'restarting';
}

/** Formats the STATUS column of `docker ps`. */
export function statusText(container: Container, now: number): string {
  const { state, health, exitCode } = container;
  const since = (at: number | null) => humanDuration((now - (at ?? now)) / 1000);
  const up = `Up ${since(container.startedAt)}`;
  switch (state) {
    case 'running':
      if (health.status === 'none') return up;
      return `${up} (${health.status === 'starting' ? 'health: starting' : health.status})`;
    case 'paused':
      return `${up} (Paused)`;
    case 'restarting':
      return `Restarting (${exitCode}) ${since(container.finishedAt)} ago`;
    case 'removing':
      return 'Removal In Progress';
    case 'dead':
      return 'Dead';
    case 'created':
      return 'Created';
    case 'exited':
      return container.finishedAt === null ? 'Created' : `Exited (${exitCode}) ${since(container.finishedAt)} ago`;
  }
}

/** Returns true if a name or ID resolves to this container's image on this host. */
export function isImage(name: string, { imageId }: Container, { host }: Daemon): boolean {
  return host.runtime.images.find(name)?.id === imageId || imageId === name || imageId.startsWith(`sha256:${name}`);
}

/** Returns the container's command line, falling back to the image's. */
function commandLine({ config }: Container, image: Image | undefined): string[] {
  const entrypoint = config.entrypoint.length > 0 ? config.entrypoint : (image?.entrypoint ?? []);
  const overridesCommand = config.command.length > 0 || config.entrypoint.length > 0;
  return [...entrypoint, ...(overridesCommand ? config.command : (image?.command ?? []))];
}

/** Lists ports as `docker ps` does: published ones first, then those that are only exposed. */
export function ports(container: Container, daemon: Daemon): api.ContainerPort[] {
  if (!isUp(container)) return [];
  const published = container.attached.ports.flatMap((port) => {
    const both = { PrivatePort: port.target, PublicPort: port.published, Type: port.protocol };
    return addressesOf(port).map((IP) => ({ IP, ...both }));
  });
  const taken = new Set(container.attached.ports.map(({ target, protocol }) => `${target}/${protocol}`));
  const exposed = exposedPorts(container, daemon.host.runtime.images.ofContainer(container)).filter(
    (port) => !taken.has(port),
  );
  return [
    ...published,
    ...exposed.map((port) => {
      const [number, protocol] = port.split('/');
      return { PrivatePort: Number(number), Type: (protocol ?? 'tcp') as api.PortProtocol };
    }),
  ];
}

/** Returns the ports exposed by the image and by `--expose`, as `80/tcp`. */
function exposedPorts({ config }: Container, image: Image | undefined): string[] {
  return [...new Set([...(image?.exposed ?? []), ...(config.exposed ?? [])])].sort();
}

/** A port without a host address is bound on all IPv4 and IPv6 addresses. */
function addressesOf({ ip }: { ip: string }): string[] {
  return ip === '' || ip === '0.0.0.0' ? ['0.0.0.0', '::'] : [ip];
}

function networkMode(container: Container): string {
  const [first] = container.config.networks;
  return container.config.mode ?? (first && container.taskId === null ? attachmentsOf(container)[0]!.name : 'bridge');
}

function endpoints(container: Container, daemon: Daemon): Record<string, api.EndpointSettings> {
  const settings: Record<string, api.EndpointSettings> = {};
  for (const attachment of attachmentsOf(container))
    settings[attachment.name] = endpointSettings(container, attachment, daemon);
  return sortedMap(settings);
}

function endpointSettings(
  container: Container,
  { id, name, address, aliases, mac, driverOptions }: ContainerConfig['networks'][number],
  daemon: Daemon,
): api.EndpointSettings {
  const { config, swarmEndpoints = {} } = container;
  const cidr = isUp(container) && isPrefixedAddress(address) ? parseSubnet(address) : null;
  const configured = config.networks.find((one) => one.name === name || one.id === id);
  const requestedAddress =
    Object.values(swarmEndpoints).find(({ network }) => network === id)?.address ?? configured?.address ?? '';
  const local = daemon.state.disk.networks.find((network) => network.id === id || network.name === name);
  const hasDnsNames = !['bridge', 'host', 'none'].includes(name);
  return {
    IPAMConfig: requestedAddress === '' ? null : { IPv4Address: requestedAddress.split('/')[0]! },
    Links: null,
    Aliases: aliases.length > 0 ? list(aliases) : null,
    MacAddress: mac ?? (cidr ? macAddress(address) : ''),
    DriverOpts: driverOptions ? sortedMap(driverOptions) : null,
    GwPriority: 0,
    NetworkID: local?.id ?? id,
    EndpointID: isUp(container) ? hash64(`endpoint ${id} ${config.name}`) : '',
    Gateway: cidr && !local?.internal ? (local?.gateway ?? '') : '',
    IPAddress: cidr ? address.split('/')[0]! : '',
    IPPrefixLen: cidr ? cidr.bits : 0,
    IPv6Gateway: '',
    GlobalIPv6Address: '',
    GlobalIPv6PrefixLen: 0,
    DNSNames: hasDnsNames ? [...new Set([config.name, ...aliases, container.id.slice(0, 12), config.hostname])] : null,
  };
}

/** Returns the legacy top-level fields that repeat the default bridge's endpoint. */
function defaultBridge(container: Container, daemon: Daemon): object {
  const { bridge } = endpoints(container, daemon);
  return {
    EndpointID: bridge?.EndpointID ?? '',
    Gateway: bridge?.Gateway ?? '',
    GlobalIPv6Address: '',
    GlobalIPv6PrefixLen: 0,
    IPAddress: bridge?.IPAddress ?? '',
    IPPrefixLen: bridge?.IPPrefixLen ?? 0,
    IPv6Gateway: '',
    MacAddress: bridge?.MacAddress ?? '',
  };
}

function mounts({ config }: Container): api.MountPoint[] {
  // `--tmpfs` shows only in `HostConfig`.
  const listed = config.mounts.filter(({ target }) => !Object.hasOwn(config.carried?.Tmpfs ?? {}, target));
  return listed.map(({ type, source, target, readOnly, driver = 'local' }) =>
    struct({
      Type: type as api.MountType,
      Name: type === 'volume' ? source : undefined,
      Source: type === 'volume' ? volumePath(source) : source,
      Destination: target,
      Driver: type === 'volume' ? driver : undefined,
      Mode: type === 'volume' ? 'z' : '',
      RW: !readOnly,
      Propagation: type === 'bind' ? 'rprivate' : '',
    }),
  );
}

export function containerInspect(container: Container, daemon: Daemon): api.ContainerInspect {
  const { config } = container;
  const image = daemon.host.runtime.images.ofContainer(container);
  const [path = '', ...args] = commandLine(container, image);
  const sandbox = hash64(`sandbox ${container.id}`);
  const hasSandbox = isUp(container) && sharedNetworkOf(container.config) === null;
  return {
    Id: container.id,
    Created: daemon.time(container.createdAt),
    Path: path,
    Args: args,
    State: stateJson(container, daemon),
    Image: container.imageId,
    ResolvConfPath: `/var/lib/docker/containers/${container.id}/resolv.conf`,
    HostnamePath: `/var/lib/docker/containers/${container.id}/hostname`,
    HostsPath: `/var/lib/docker/containers/${container.id}/hosts`,
    LogPath: `/var/lib/docker/containers/${container.id}/${container.id}-json.log`,
    Name: `/${config.name}`,
    RestartCount: container.restarts,
    Driver: 'overlay2',
    Platform: 'linux',
    MountLabel: '',
    ProcessLabel: '',
    AppArmorProfile: 'docker-default',
    ExecIDs: null,
    HostConfig: hostConfig(container),
    GraphDriver: graphDriver(container),
    Mounts: mounts(container),
    Config: configJson(container, image),
    NetworkSettings: {
      Bridge: '',
      SandboxID: hasSandbox ? sandbox : '',
      SandboxKey: hasSandbox ? `/var/run/docker/netns/${sandbox.slice(0, 12)}` : '',
      Ports: isUp(container) ? portBindings(container.attached.ports, exposedPorts(container, image)) : {},
      HairpinMode: false,
      LinkLocalIPv6Address: '',
      LinkLocalIPv6PrefixLen: 0,
      SecondaryIPAddresses: null,
      SecondaryIPv6Addresses: null,
      ...defaultBridge(container, daemon),
      Networks: endpoints(container, daemon),
    },
  } as api.ContainerInspect;
}

/** Simplified: an image has one layer. */
function graphDriver({ id, imageId }: Container): object {
  const [own, image] = [id, imageId].map((of) => `/var/lib/docker/overlay2/${hash64(`layer ${of}`)}`);
  return {
    Data: {
      ID: id,
      LowerDir: `${own}-init/diff:${image}/diff`,
      MergedDir: `${own}/merged`,
      UpperDir: `${own}/diff`,
      WorkDir: `${own}/work`,
    },
    Name: 'overlay2',
  };
}

/** A task's container has no restart policy, because the swarm replaces it instead. */
function hostConfig(container: Container): Record<string, unknown> {
  const { config, taskId } = container;
  const { LogConfig, Tmpfs, ...carried } = config.carried ?? {};
  const log = LogConfig as { Type?: string; Config?: object | null } | undefined;
  return {
    Binds: null,
    ContainerIDFile: '',
    NetworkMode: networkMode(container),
    PortBindings: wantedBindings(config.ports),
    RestartPolicy: {
      Name: taskId === null ? config.restart : 'no',
      MaximumRetryCount: config.restartTries ?? 0,
    },
    AutoRemove: config.autoRemove,
    ...UNSET_HOST_CONFIG,
    ...carried,
    ...struct({ Tmpfs: filled(Tmpfs) }),
    LogConfig: { Type: log?.Type || 'json-file', Config: log?.Config ?? {} },
    Memory: config.memoryBytes,
    NanoCpus: config.nanoCpus,
  };
}

/** The values that inspect reports for unset fields. `moby: api/types/container/hostconfig.go` */
const UNSET_HOST_CONFIG = {
  VolumeDriver: '',
  VolumesFrom: null,
  CapAdd: null,
  CapDrop: null,
  CgroupnsMode: 'private',
  Dns: [],
  DnsOptions: [],
  DnsSearch: [],
  ExtraHosts: null,
  GroupAdd: null,
  IpcMode: 'private',
  Cgroup: '',
  Links: null,
  OomScoreAdj: 0,
  PidMode: '',
  Privileged: false,
  PublishAllPorts: false,
  ReadonlyRootfs: false,
  SecurityOpt: null,
  UTSMode: '',
  UsernsMode: '',
  ShmSize: 67_108_864,
  Runtime: 'runc',
  Isolation: '',
  CpuShares: 0,
  CgroupParent: '',
  BlkioWeight: 0,
  CpuPeriod: 0,
  CpuQuota: 0,
  CpusetCpus: '',
  CpusetMems: '',
  Devices: null,
  DeviceCgroupRules: null,
  DeviceRequests: null,
  MemoryReservation: 0,
  MemorySwap: 0,
  MemorySwappiness: null,
  OomKillDisable: null,
  PidsLimit: null,
  Ulimits: null,
} as const;

function stateJson(container: Container, daemon: Daemon): api.ContainerInspect['State'] {
  const { state, health } = container;
  return struct({
    Status: state,
    Running: countsAsRunning(container),
    Paused: state === 'paused',
    Restarting: state === 'restarting',
    OOMKilled: container.oomKilled,
    Dead: state === 'dead',
    Pid: container.pid,
    ExitCode: container.exitCode,
    Error: container.error,
    StartedAt: container.startedAt === null ? ZERO_TIME : daemon.time(container.startedAt),
    FinishedAt: container.finishedAt === null ? ZERO_TIME : daemon.time(container.finishedAt),
    Health:
      health.status === 'none'
        ? undefined
        : {
            Status: health.status,
            FailingStreak: health.failingStreak,
            Log: (health.log ?? []).map(({ startedAt, endedAt, exitCode, output }) => ({
              Start: daemon.time(startedAt),
              End: daemon.time(endedAt),
              ExitCode: exitCode,
              Output: output,
            })),
          },
  });
}

function configJson(container: Container, image: Image | undefined): api.ContainerInspect['Config'] {
  const { config } = container;
  const command = config.command.length > 0 ? config.command : (image?.command ?? []);
  const entrypoint = config.entrypoint.length > 0 ? config.entrypoint : (image?.entrypoint ?? []);
  const volumes = [...(config.volumes ?? []), ...(image?.volumes ?? [])];
  return struct({
    Hostname: config.hostname,
    Domainname: '',
    User: config.user,
    AttachStdin: false,
    AttachStdout: false,
    AttachStderr: false,
    ExposedPorts: filled(Object.fromEntries(exposedPorts(container, image).map((port) => [port, {}]))),
    Tty: config.tty,
    OpenStdin: config.openStdin,
    StdinOnce: false,
    Env: mergedEnv(config.env, image),
    Cmd: command.length > 0 ? list(command) : null,
    Healthcheck: config.health ? healthJson(config.health) : undefined,
    Image: config.image,
    Volumes: volumes.length > 0 ? Object.fromEntries(volumes.sort().map((path) => [path, {}])) : null,
    WorkingDir: config.workingDir,
    Entrypoint: entrypoint.length > 0 ? list(entrypoint) : null,
    OnBuild: null,
    Labels: sortedMap(config.labels),
    StopSignal: filled(config.stopSignal),
    StopTimeout: config.stopTimeout,
  }) as api.ContainerInspect['Config'];
}

/** Lists the container's own variables, then those of its image that it does not set. `moby: daemon/commit.go merge` */
function mergedEnv(env: readonly string[], image: Image | undefined): string[] {
  const ofImage = image?.env ?? [];
  const nameOf = (entry: string): string => entry.split('=')[0]!;
  const own = env.filter((entry, index) => entry !== ofImage[index]);
  const inherited = new Map([`PATH=${DEFAULT_PATH}`, ...ofImage].map((entry) => [nameOf(entry), entry]));
  for (const entry of own) inherited.delete(nameOf(entry));
  return [...own, ...inherited.values()];
}

/** Returns the published ports, and the `exposed` ones unbound. */
function portBindings(
  ports: ContainerConfig['ports'],
  exposed: readonly string[] = [],
): Record<string, { HostIp: string; HostPort: string }[] | null> {
  const bindings: Record<string, { HostIp: string; HostPort: string }[] | null> = {};
  for (const port of exposed) bindings[port] = null;
  for (const port of ports) {
    const key = `${port.target}/${port.protocol}`;
    const bound = addressesOf(port).map((HostIp) => ({ HostIp, HostPort: String(port.published) }));
    bindings[key] = [...(bindings[key] ?? []), ...bound];
  }
  return sortedMap(bindings);
}

/** Returns the bindings as requested, which excludes those from `--publish-all`. */
function wantedBindings(ports: ContainerConfig['ports']): Record<string, { HostIp: string; HostPort: string }[]> {
  const bindings: Record<string, { HostIp: string; HostPort: string }[]> = {};
  for (const { target, published, last, protocol, ip } of ports) {
    const key = `${target}/${protocol}`;
    const HostPort = last === undefined ? String(published || '') : `${published}-${last}`;
    bindings[key] = [...(bindings[key] ?? []), { HostIp: ip, HostPort }];
  }
  return sortedMap(bindings);
}
