/** `/containers`. `moby: daemon/server/router/container`, `daemon/list.go`, `stop.go`, `kill.go`, `delete.go`, `rename.go` */

import type * as api from '../../../docker/engine-api.ts';
import type { Given } from '../../../docker/go-types/decode.ts';
import { containerCreateRequest, containerUpdateRequest } from '../../../docker/go-types/requests.ts';
import { isArchive } from '../../../lib/archive.ts';
import { milliseconds, seconds } from '../../kernel/time.ts';
import { type ContainerConfig, isUp } from '../../runtime/container.ts';
import { cannotRemove } from '../../runtime/container-errors.ts';
import { mismatchWarning, parsePlatform, platformOfImage } from '../../runtime/platforms.ts';
import { isSignal, signalName } from '../../runtime/signals.ts';
import { startContainer as begin } from '../container-start.ts';
import { containerInspect, containerSummary, countsAsRunning, sizesOf } from '../convert/container.ts';
import { containerFilter } from '../convert/container-filters.ts';
import { containerConfigFrom, type GivenContainer, restartPolicyNamed } from '../convert/container-from.ts';
import type { Daemon } from '../daemon.ts';
import { ApiError, conflict, type Failure, invalidParameter, runtimeFailure } from '../errors.ts';
import { containerEvent, pruneEvent } from '../event-log.ts';
import { isTrue } from '../filters.ts';
import { withImpliedMounts } from '../implied-mounts.ts';
import { pruneFilter } from '../prune-filters.ts';
import { freeName, randomName } from '../random-name.ts';
import type { Route } from '../route.ts';
import { withSharedNetwork } from '../shared-network.ts';
import type { Call } from '../state.ts';
import { findContainer } from './find-container.ts';
import { withTag } from './images.ts';

const NAME = /^\/?[a-zA-Z0-9][a-zA-Z0-9_.-]+$/;

const invalidName = (name: string): string =>
  `Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`;

export const listContainers: Route = {
  start(daemon, call) {
    const { query = {} } = call.request;
    const filter = containerFilter(query.filters, daemon);
    const limit = Number(query.limit ?? 0);
    const all = isTrue(query.all) || limit > 0 || filter.asksState;
    const newestFirst = [...daemon.host.runtime.state.containers.values()].sort((a, b) => b.createdAt - a.createdAt);
    const shown = newestFirst.filter((container) => all || countsAsRunning(container)).filter(filter.passes);
    daemon.reply(
      call,
      shown.slice(0, limit > 0 ? limit : undefined).map((container) => ({
        ...containerSummary(container, daemon),
        ...(isTrue(query.size) && sizesOf(container, daemon)),
      })),
    );
  },
};

export const inspectContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const sizes = isTrue(call.request.query?.size) ? sizesOf(container, daemon) : {};
    daemon.reply(call, { ...containerInspect(container, daemon), ...sizes });
  },
};

export const createContainer: Route = {
  body: containerCreateRequest,
  start(daemon, call) {
    const wanted = call.request.query?.name;
    const name = wanted?.replace(/^\//, '') || randomName(daemon.host.random('names'));
    const given = daemon.body<GivenContainer>(call);
    const config = containerConfigFrom(given, name);
    const image = daemon.host.runtime.images.find(config.image);
    // This is not recorded as a rejection, because the client pulls the image and retries.
    if (!image) return daemon.reply(call, { message: `No such image: ${withTag(config.image)}` }, 404);
    const platform = parsePlatform(call.request.query?.platform);
    if (platform && platform !== platformOfImage(image)) {
      const message = `image with reference ${config.image} was found but its platform (${platformOfImage(image)}) does not match the specified platform (${platform})`;
      return daemon.reply(call, { message }, 404);
    }
    if (wanted && !NAME.test(wanted)) throw invalidParameter(invalidName(wanted));
    const mounted = withImpliedMounts(withSharedNetwork(config, given, daemon), daemon);
    call.partial = withAllPorts(mounted, given, image.exposed);
    daemon.later(call, 'create', daemon.host.runtime.createTime());
  },
  stages: {
    create(daemon, call) {
      const config = call.partial as ContainerConfig;
      const isTaken = (name: string): boolean => daemon.host.runtime.nameConflict(name) !== null;
      const name = call.request.query?.name ? config.name : freeName(daemon.host, config.name, isTaken);
      const created = daemon.host.runtime.create({ ...config, name }, null);
      if (!created.ok) throw new ApiError(runtimeFailure(created.error));
      for (const [source, entries] of Object.entries(daemon.body<GivenContainer>(call).HostFiles ?? {}))
        if (source.startsWith('/') && isArchive({ entries })) daemon.host.runtime.writeHostFiles(source, entries);
      const image = daemon.host.runtime.images.find(created.value.config.image)!;
      const mismatch = call.request.query?.platform ? [] : mismatchWarning(daemon.host.architecture(), image);
      const Warnings = [...mismatch, ...warningsOf(daemon.body<GivenContainer>(call))];
      daemon.reply(call, { Id: created.value.id, Warnings }, 201);
    },
  },
};

/** `moby: daemon/daemon_unix.go verifyPlatformContainerSettings` */
function warningsOf({ HostConfig: host = {} }: GivenContainer): string[] {
  const discarded = Object.entries(NOT_MODELLED)
    .filter(([field]) => isGiven((host as Record<string, unknown>)[field]))
    .map(([, what]) => `swarmscope: ${what} not modelled here. Discarded.`);
  return [...portWarnings(host), ...discarded];
}

/** `HostConfig` fields that the engine ignores, each with a description. */
const NOT_MODELLED: Readonly<Record<string, string>> = {
  BlkioWeight: 'Weights of block I/O are',
  BlkioWeightDevice: 'Weights of block I/O are',
  CpuPeriod: 'CPU quotas by period are',
  CpuRealtimePeriod: 'Real-time CPU is',
  CpuShares: 'CPU shares are',
  CpusetCpus: 'Choosing CPUs is',
  CpusetMems: 'Choosing memory nodes is',
  DeviceCgroupRules: 'Devices are',
  DeviceRequests: 'GPUs are',
  Devices: 'Devices are',
  IpcMode: 'Sharing namespaces is',
  KernelMemory: 'Limits of kernel memory are',
  Links: 'Links are',
  PidMode: 'Sharing namespaces is',
  PidsLimit: 'Limits of processes are',
  SecurityOpt: 'Security options are',
  StorageOpt: 'Options of the storage driver are',
  Sysctls: 'Kernel settings are',
  Ulimits: 'Limits of processes are',
  UsernsMode: 'User namespaces are',
};

function isGiven(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length > 0;
  return Boolean(value);
}

function portWarnings(host: NonNullable<GivenContainer['HostConfig']>): string[] {
  const publishes = host.PublishAllPorts || Object.keys(host.PortBindings ?? {}).length > 0;
  return host.NetworkMode === 'host' && publishes ? ['Published ports are discarded when using host network mode'] : [];
}

/** Implements `--publish-all`: publishes every exposed port on an ephemeral host port. */
function withAllPorts(config: ContainerConfig, given: GivenContainer, exposed: readonly string[]): ContainerConfig {
  if (!given.HostConfig?.PublishAllPorts) return config;
  const wanted = [...new Set([...exposed, ...Object.keys(given.ExposedPorts ?? {})])].map((port) => port.split('/'));
  const unpublished = wanted.filter(([target]) => !config.ports.some((port) => port.target === Number(target)));
  const ports = unpublished.map(([target, protocol = 'tcp']) => ({
    target: Number(target),
    published: 0,
    protocol: protocol as ContainerConfig['ports'][number]['protocol'],
    ip: '',
  }));
  return { ...config, ports: [...config.ports, ...ports] };
}

export const startContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    if (container.state === 'running') return daemon.reply(call, null, 304);
    container.stoppedByUser = false;
    call.partial = container.id;
    begin(daemon, container, daemon.token(call, 'started'));
  },
  stages: { started: (daemon, call) => daemon.reply(call, null, 204) },
  failed: { started: notStarted },
};

/** Handles a failed start. A container with `--rm` is removed now. `moby: daemon/start.go` */
function notStarted(daemon: Daemon, call: Call, { status, message }: Failure): void {
  const container = daemon.host.runtime.state.containers.get(call.partial as string);
  if (container?.config.autoRemove) daemon.host.runtime.remove(container.id, true, 'auto-remove', true);
  // A networking error is a server error, not a conflict.
  throw new ApiError({ status: status === 409 ? 500 : status, message });
}

export const stopContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    container.stoppedByUser = true;
    if (container.state === 'restarting') container.state = 'exited';
    if (!isUp(container)) return daemon.reply(call, null, 304);
    daemon.host.runtime.stop(container, grace(call), daemon.token(call, 'stopped'));
  },
  stages: { stopped: (daemon, call) => daemon.reply(call, null, 204) },
};

/** Returns the grace period from `t` (seconds, -1 for no limit), or null to use the container's own. */
function grace({ request }: Call): number | null {
  const t = request.query?.t;
  if (t === undefined || t === '' || !/^-?\d+$/.test(t)) return null;
  return Number(t) < 0 ? seconds(1e9) : seconds(Number(t));
}

export const restartContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    call.partial = container.id;
    // This stop must not trigger the restart policy.
    container.stoppedByUser = true;
    if (isUp(container)) daemon.host.runtime.stop(container, grace(call), daemon.token(call, 'stopped'));
    else begin(daemon, container, daemon.token(call, 'started'));
  },
  stages: {
    stopped(daemon, call) {
      const container = daemon.host.runtime.state.containers.get(call.partial as string);
      if (container) begin(daemon, container, daemon.token(call, 'started'));
    },
    started(daemon, call) {
      const container = daemon.host.runtime.state.containers.get(call.partial as string);
      if (container) container.stoppedByUser = false;
      daemon.reply(call, null, 204);
    },
  },
  failed: { started: notStarted },
};

const KILL_PREFIX = 'cannot kill container: ';

export const killContainer: Route = {
  start(daemon, call) {
    const signal = signalName(call.request.query?.signal || 'SIGKILL');
    if (!isSignal(signal))
      throw invalidParameter(`${KILL_PREFIX}${call.params.id}: invalid signal: ${call.request.query?.signal}`);
    const container = findContainer(daemon, call, `${KILL_PREFIX}${call.params.id}: `);
    if (!isUp(container)) throw conflict(`${KILL_PREFIX}${call.params.id}: container ${container.id} is not running`);
    container.stoppedByUser = true;
    daemon.host.runtime.signal(container, signal);
    call.partial = container.id;
    if (signal === 'KILL' || signal === '9') waitForEnd(daemon, call);
    else daemon.reply(call, null, 204);
  },
  stages: { look: waitForEnd },
};

/** The response to SIGKILL is sent once the process has exited. */
function waitForEnd(daemon: Daemon, call: Call): void {
  const container = daemon.host.runtime.state.containers.get(call.partial as string);
  if (container?.state === 'running') daemon.later(call, 'look', KILL_LOOK);
  else daemon.reply(call, null, 204);
}
const KILL_LOOK = milliseconds(5);

export const removeContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const force = isTrue(call.request.query?.force);
    if (container.state === 'removing') throw conflict(`removal of container ${call.params.id} is already in progress`);
    if (countsAsRunning(container) && !force) throw conflict(cannotRemove(container, call.params.id!));
    daemon.host.runtime.remove(container.id, force, daemon.token(call, 'removed'), isTrue(call.request.query?.v));
  },
  stages: { removed: (daemon, call) => daemon.reply(call, null, 204) },
};

/** Removes stopped containers one at a time. */
export const pruneContainers: Route = {
  start(daemon, call) {
    const filter = pruneFilter(call, daemon, ['until']);
    const left = [...daemon.host.runtime.state.containers.values()]
      .filter(({ state }) => state === 'created' || state === 'exited' || state === 'dead')
      .filter(({ config, createdAt }) => filter.passes(config.labels, createdAt))
      .map(({ id }) => id);
    call.partial = { left, deleted: [] };
    pruneNext(daemon, call);
  },
  stages: { removed: pruneNext },
  failed: { removed: pruneNext },
};

function pruneNext(daemon: Daemon, call: Call): void {
  const pruning = call.partial as { left: string[]; deleted: string[] };
  const next = pruning.left.shift();
  if (next === undefined) {
    daemon.event(pruneEvent('container'));
    return daemon.reply(call, {
      ContainersDeleted: pruning.deleted.length > 0 ? pruning.deleted : null,
      SpaceReclaimed: 0,
    });
  }
  pruning.deleted.push(next);
  daemon.host.runtime.remove(next, false, daemon.token(call, 'removed'));
}

export const renameContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const name = (call.request.query?.name ?? '').replace(/^\//, '');
    if (name === '') throw invalidParameter('Neither old nor new names may be empty');
    if (!NAME.test(name)) throw conflict(`Error when allocating new name: ${invalidName(name)}`);
    if (container.config.name === name) throw conflict('Renaming a container with the same name as its current name');
    const taken = daemon.host.runtime.nameConflict(name);
    if (taken !== null) throw conflict(`Error when allocating new name: ${taken}`);
    daemon.host.runtime.rename(container, name);
    daemon.reply(call, null, 204);
  },
};

/** `docker update`: limits and the restart policy. `moby: daemon/update.go`. */
export const updateContainer: Route = {
  body: containerUpdateRequest,
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const given = daemon.body<Given<typeof containerUpdateRequest>>(call);
    const policy = given.RestartPolicy?.Name;
    if (policy && container.config.autoRemove)
      throw conflict(
        `Cannot update container ${container.id}: restart policy cannot be updated because AutoRemove is enabled for the container`,
      );
    const restart = policy && restartPolicyNamed(policy);
    // A memory limit implies a memory-plus-swap limit of twice that. With no limit, the swap limit is unset and counts
    // as the smallest.
    if ((given.Memory ?? 0) > container.config.memoryBytes * 2 && !given.MemorySwap)
      throw conflict(
        `Cannot update container ${container.id}: Memory limit should be smaller than already set memoryswap limit, update the memoryswap at the same time`,
      );
    daemon.host.runtime.update(container, {
      ...(given.Memory && { memoryBytes: given.Memory }),
      ...(given.NanoCpus && { nanoCpus: given.NanoCpus }),
      ...(restart && { restart, restartTries: given.RestartPolicy?.MaximumRetryCount ?? 0 }),
    });
    daemon.reply(call, { Warnings: null });
  },
};

/** For `docker pause` and `docker unpause`. */
export function pauseContainer(paused: boolean): Route {
  return {
    start(daemon, call) {
      const container = findContainer(daemon, call);
      const from = paused ? 'running' : 'paused';
      if (container.state !== from) throw conflict(`Container ${container.id} is not ${from}`);
      daemon.host.runtime.pause(container, paused);
      daemon.reply(call, null, 204);
    },
  };
}

export const waitContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const condition = call.request.query?.condition || 'not-running';
    const isOver = container.state === 'exited' || container.state === 'dead' || container.state === 'created';
    // The headers are sent at once, because clients begin to wait before they start the container.
    daemon.stream(call);
    if (condition === 'not-running' && isOver) return daemon.endWait(call.id, container.exitCode);
    daemon.state.waits.set(call.id, { container: container.id, condition, exitCode: container.exitCode });
  },
};

/**
 * Connects a client to the container's input and future output. `moby: daemon/attach.go`.
 * Here the client handles `detachKeys` itself, by closing the connection.
 */
export const attachContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const query = call.request.query ?? {};
    if (container.state === 'paused')
      throw conflict(`container ${container.id} is paused, unpause the container before attach`);
    const [stdout, stderr] = [isTrue(query.stdout), isTrue(query.stderr)];
    daemon.stream(call, container.config.tty ? 'terminal' : 'streams');
    if (isTrue(query.logs))
      for (const line of container.logs)
        if (line.stream === 'stdout' ? stdout : stderr)
          daemon.host.chunk(call.id, { stream: line.stream, text: `${line.text}\n` });
    if (!isTrue(query.stream)) return daemon.endStream(call);
    const stdin = isTrue(query.stdin) && container.config.openStdin;
    daemon.state.attachments.set(call.id, { container: container.id, stdin, stdout, stderr });
    daemon.event(containerEvent(container, 'attach'));
  },
};

export const topContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    if (container.state !== 'running') throw conflict(`container ${container.id} is not running`);
    const { Path, Args } = containerInspect(container, daemon) as api.ContainerInspect;
    const started = daemon.time(container.startedAt ?? 0).slice(11, 16);
    daemon.reply(call, {
      Processes: [['root', String(container.pid), '1', '0', started, '?', '00:00:00', [Path, ...Args].join(' ')]],
      Titles: ['UID', 'PID', 'PPID', 'C', 'STIME', 'TTY', 'TIME', 'CMD'],
    });
  },
};
