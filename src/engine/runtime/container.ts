/**
 * The runtime's records of containers, images and volumes: plain data, stored on the machine's disk.
 * Names follow Docker's container states and `moby: daemon/container`.
 */

import type * as api from '../../docker/engine-api.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Execution } from '../../protocol/execution.ts';
import type { FileNode, FileTree, MountedFile } from './container-files.ts';
import type { ProcessMessage } from './program.ts';
import type { Binding } from './sockets.ts';

export type ContainerStateName = 'created' | 'running' | 'paused' | 'restarting' | 'removing' | 'exited' | 'dead';

/** A container's configuration: the fields that the simulation acts on, and those that it only stores. */
export interface ContainerConfig {
  name: string;
  image: string;
  /** Empty means the image's. */
  entrypoint: readonly string[];
  command: readonly string[];
  env: readonly string[];
  hostname: string;
  labels: Readonly<Record<string, string>>;
  workingDir: string;
  user: string;
  tty: boolean;
  openStdin: boolean;
  /** Stdin closes when the first attached client disconnects. */
  stdinOnce?: boolean;
  /** True if an init process runs as PID 1. */
  init?: boolean;
  stopSignal: string;
  stopGrace: Micros;
  /** `Config.StopTimeout` and the paths of `Config.Volumes`, if the client gave them. */
  stopTimeout?: number;
  volumes?: readonly string[];
  /** Once the container exists, this includes the image's check, and is null if none runs. */
  health: HealthCheck | null;
  mounts: readonly ContainerMount[];
  /** Its task's secrets and configs, set when it starts. */
  files?: readonly MountedFile[];
  /** Network IDs or names, with the addresses that the swarm allocated. */
  networks: readonly {
    id: string;
    name: string;
    address: string;
    aliases: readonly string[];
    mac?: string;
    driverOptions?: Readonly<Record<string, string>>;
  }[];
  /** `HostConfig.NetworkMode`, regardless of its current networks. For tasks, only a predefined network. */
  mode?: string;
  /** True after it left its last network. An empty `networks` then means none, not the default bridge. */
  offline?: boolean;
  /** With `last`, any free port from `published` to `last` is used. */
  ports: readonly {
    target: number;
    published: number;
    last?: number;
    protocol: 'tcp' | 'udp' | 'sctp';
    ip: string;
  }[];
  /** The TCP target ports of its service's routing mesh ports. */
  meshPorts?: readonly number[];
  /** True for the task of a job, which is expected to end. */
  isJob?: boolean;
  /** Ports exposed in addition to the image's, as `80/tcp`. */
  exposed?: readonly string[];
  autoRemove: boolean;
  /** `docker run`'s restart policy; swarm's tasks have none. */
  restart: 'no' | 'always' | 'on-failure' | 'unless-stopped';
  /** The retry limit of `on-failure`. 0 or absent means unlimited. */
  restartTries?: number;
  memoryBytes: number;
  nanoCpus: number;
  /** Other `HostConfig` fields in Docker's spelling. Inspect reports them, but few have an effect. */
  carried?: Readonly<Record<string, unknown>>;
}

/** The label that names the service of a task's container. */
export const SERVICE_ID = 'com.docker.swarm.service.id';

/** A health check. Zero and an empty test mean the image's value, or else Docker's default. */
export interface HealthCheck {
  test: readonly string[];
  interval: Micros;
  timeout: Micros;
  startPeriod: Micros;
  startInterval: Micros;
  retries: number;
}

/** A volume, bind or tmpfs mount. */
export interface ContainerMount {
  type: string;
  source: string;
  target: string;
  readOnly: boolean;
  /** The driver, labels and options for the volume, if it has to be created. */
  driver?: string;
  labels?: Readonly<Record<string, string>>;
  options?: Readonly<Record<string, string>>;
  /** An empty volume is not populated from the image. */
  noCopy?: boolean;
  /** The directory within the volume that is mounted, instead of its root. */
  subpath?: string;
  /** A missing host path is created (`-v`) instead of rejected (`--mount`). */
  makesSource?: boolean;
}

/** Reads a mount's `VolumeOptions`. */
export function volumeOptionsOf(
  given: api.Mount['VolumeOptions'],
): Pick<ContainerMount, 'driver' | 'labels' | 'options' | 'noCopy' | 'subpath'> {
  return {
    ...(given?.DriverConfig?.Name && { driver: given.DriverConfig.Name }),
    ...(given?.Labels && { labels: given.Labels }),
    ...(given?.DriverConfig?.Options && { options: given.DriverConfig.Options }),
    ...(given?.NoCopy && { noCopy: true }),
    ...(given?.Subpath && { subpath: given.Subpath.replace(/^\.\/|\/+$/g, ''), noCopy: true }),
  };
}

/** Returns a string list from `HostConfig`, or an empty list if it is unset. */
export function carriedList({ carried }: Pick<ContainerConfig, 'carried'>, field: string): readonly string[] {
  const value = carried?.[field];
  return Array.isArray(value) ? value.map(String) : [];
}

/** Returns the container's log driver and options. */
export function logConfigOf({ carried }: ContainerConfig): {
  driver: string;
  options: Readonly<Record<string, string>>;
} {
  const given = carried?.LogConfig as { Type?: string; Config?: Record<string, string> | null } | null | undefined;
  return { driver: given?.Type || 'json-file', options: given?.Config ?? {} };
}

/** Returns Docker's `State.Running`, which is also true while the container is paused. */
export function isUp({ state }: Container): boolean {
  return state === 'running' || state === 'paused';
}

/** Returns its stop signal, unless that was sent to an earlier run. */
export const stoppingOf = ({ stopping, startedAt }: Container): Container['stopping'] =>
  stopping && stopping.since >= (startedAt ?? 0) ? stopping : undefined;

/** Returns the configured networks. A container without any is on the default bridge. */
export function networksOf({ networks, offline }: ContainerConfig): ContainerConfig['networks'] {
  return networks.length > 0 || offline ? networks : [{ id: 'bridge', name: 'bridge', address: '', aliases: [] }];
}

/** A standalone container's endpoint on a swarm network, reserved by an attachment task. */
export interface SwarmEndpoint {
  readonly network: string;
  readonly networkName: string;
  /** With prefix length. */
  readonly address: string;
}

export interface LogLine {
  at: Micros;
  stream: 'stdout' | 'stderr';
  text: string;
  /** `KEY=VALUE` of the labels and variables that the log options name, in query encoding. */
  details?: readonly string[];
}

/** The result of a health check. */
export interface Probe {
  startedAt: Micros;
  endedAt: Micros;
  exitCode: number;
  output: string;
}

export interface Container {
  /** It ended with a long queue for its CPU, or just after one. */
  wasOverloaded?: true;
  /** How its software was played in its latest run. Only the snapshot reads it. */
  execution?: Execution;
  id: string;
  config: ContainerConfig;
  imageId: string;
  state: ContainerStateName;
  /** The timers of its processes that have run out while it is paused. */
  heldTimers?: string[];
  /** The same for the network's messages. */
  heldMessages?: ProcessMessage[];
  exitCode: number;
  /** Docker's `State.Error`. */
  error: string;
  oomKilled: boolean;
  pid: number;
  createdAt: Micros;
  startedAt: Micros | null;
  finishedAt: Micros | null;
  /** A task's container that was started again. The task ended with its first run. */
  isRerun?: true;
  health: {
    status: 'none' | 'starting' | 'healthy' | 'unhealthy';
    failingStreak: number;
    /** When the first check of the failing streak ended. */
    failingSince?: Micros;
    log?: readonly Probe[];
  };
  /** The health check in progress, with its start time and output so far. */
  probing?: {
    execID: string;
    startedAt: Micros;
    output: string;
    /** The last command of the check that is not simulated, or that the container lacks. */
    lastGap?: CommandFact | 'no-program';
  };
  /** When its next health check begins. Only the snapshot reads it. */
  nextCheck?: Micros;
  /** Its latest stop signal. Only the snapshot reads it. */
  stopping?: { readonly signal: string; readonly since: Micros; readonly killAt: Micros };
  /** The task it belongs to, or null. */
  taskId: string | null;
  /** Counts the container's starts. Pending events of an earlier run are ignored. */
  run: number;
  /** The addresses and bound host ports of the current run. */
  attached: {
    interfaces: { network: string; name: string; address: string }[];
    ports: ContainerConfig['ports'];
  };
  /** Standalone containers only: swarm network endpoints, by configured network name. */
  swarmEndpoints?: Record<string, SwarmEndpoint>;
  /** True after `docker stop` or `docker kill`, which suspend the restart policy. */
  stoppedByUser: boolean;
  /** Number of restarts by its restart policy. */
  restarts: number;
  /** Input received before it started. */
  early?: (string | null)[];
  /** The running processes, the main one first. Empty unless running. */
  processes: ProcessState[];
  /** The ports that its processes listen on. */
  listening: ({ port: number; protocol: 'tcp' | 'udp'; process: number } & Binding)[];
  /** Its variables that name a secret, and that its program would read from a file as `VARIABLE_FILE`. */
  fileVariables?: readonly string[];
  /** The number for the next exec or health check process. */
  nextProcess: number;
  /** Files that were written in its own layer. */
  files: FileTree;
  /** Output that is not yet terminated by a newline. */
  unfinished: { stdout: string; stderr: string };
  /** Newest lines, bounded. */
  logs: LogLine[];
}

/** A process in a container: plain data. */
export interface ProcessState {
  /** 0: the main process. */
  number: number;
  program: { name: string; state: unknown };
  /** The token under which its output and exit are reported. Null for the main process. */
  token: string | null;
  /** True for the process of an exec, which a health check is not. */
  isExec?: true;
  /** Variables in addition to the container's. */
  env: readonly string[];
  /** Its working directory, if it differs from the container's. */
  folder?: string;
  /** Its user, if it differs from the container's. */
  user?: string;
  /** Whether it has a TTY, and whether its stdin is open. */
  tty: boolean;
  stdin: boolean;
  /** True once it is exiting and receives no more messages. */
  ending: boolean;
  /** True once it has got a signal to stop gracefully. It then accepts no connection, and finishes its requests. */
  isFinishing?: true;
  /** True once it has been told that it waits for an NFS server. */
  stalled?: true;
  /** The connections it has opened, which are closed when it exits. */
  connections: number[];
}

export interface Image {
  /** `sha256:` + 64 hex */
  id: string;
  /** The `name:tag` references it was pulled by. */
  tags: string[];
  /** False if it was pulled only by digest, as the swarm does. The host then shows no tag for it. */
  isTagged: boolean;
  digest: string;
  sizeBytes: number;
  createdAt: Micros;
  /** Ports the image exposes, such as `80/tcp`. */
  exposed: string[];
  entrypoint: string[];
  command: string[];
  /** The image's `VOLUME` directories. */
  volumes: string[];
  /** The `name:tag` that it, or the image that it was built on, was pulled as. */
  origin?: string;
  /** Such as `linux/arm64`. Absent until a pull has chosen one; a host then takes it to be `linux/amd64`. */
  platform?: string;
  /** True if this name was given locally and exists in no registry. */
  isLocal?: boolean;
  /** The steps of a local build, newest first. */
  history?: readonly ImageStep[];
  env?: readonly string[];
  workingDir?: string;
  labels?: Readonly<Record<string, string>>;
  user?: string;
  stopSignal?: string;
  health?: HealthCheck;
  /** The Dockerfile's `SHELL`. */
  shell?: readonly string[];
  /** Files from `commit` or `import`, by path. */
  files?: Readonly<Record<string, FileNode>>;
}

/** A step of an image's history. */
export interface ImageStep {
  readonly createdBy: string;
  readonly sizeBytes: number;
  readonly createdAt: Micros;
  /** True for a `RUN` that has left no other files and programs than a real one would. */
  readonly isExact?: true;
  /** True for a `RUN` that has run the user's code, and assumed nothing but the downloads of packages. */
  readonly hasRunCode?: true;
  /** The sources of a `COPY --from` that only a step which is not simulated can have made. */
  readonly assumedPaths?: readonly string[];
  /** The build tool that this `RUN` has left out, or the stage from which this `COPY` takes. */
  readonly skippedBuild?: string;
}

export interface Volume {
  name: string;
  createdAt: Micros;
  labels: Readonly<Record<string, string>>;
  /** Driver options. */
  options: Readonly<Record<string, string>>;
  driver: string;
  /** Files that were written. */
  files: FileTree;
  /** The folder that its options have mounted, which holds its files instead. */
  folder?: HostFolder | null;
}

/** The folder `path`, which is empty or starts with a slash, below a shared `source` of a host. */
export interface HostFolder {
  host: string;
  source: string;
  path: string;
  readOnly: boolean;
}

/** Formats the action of an exec event. `moby: daemon/exec.go` */
export function execAction(step: 'exec_create' | 'exec_start', [command, ...args]: readonly string[]): string {
  return `${step}: ${command} ${args.join(' ')}`;
}

/** Returns the name or ID in the network mode `container:NAME`, or null for another mode. */
export function sharedNetworkOf({ mode }: ContainerConfig): string | null {
  return mode?.startsWith('container:') ? mode.slice('container:'.length) : null;
}

/** Returns true if a process in the container listens on the port of this address. */
export function isListeningOn(
  { listening, processes }: Container,
  port: number,
  protocol: string,
  address: string,
): boolean {
  if (processes[0]?.isFinishing) return false;
  return listening.some(
    (socket) => socket.port === port && socket.protocol === protocol && (socket.addresses?.includes(address) ?? true),
  );
}
