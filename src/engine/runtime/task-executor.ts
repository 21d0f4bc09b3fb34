/**
 * Runs tasks as containers. This is the agent's controller. `moby: daemon/cluster/executor/container/controller.go,
 * container.go`
 *
 * The agent calls `prepare`, `start`, `wait`, `shutdown` or `remove`, and later gets the result through `Agent.done`.
 * Each operation has a token, which its timers and runtime calls carry, so that results of an earlier one are ignored.
 * If a task is on a swarm network, shutdown first removes it from the load balancers and waits two seconds for
 * connections to drain.
 */

import { behaviourLabels } from '../../docker/behaviour/labels.ts';
import type * as api from '../../docker/engine-api.ts';
import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import type { Micros } from '../../protocol/events.ts';
import { durationValue, settingOf } from '../../protocol/settings.ts';
import type { Wait } from '../../protocol/wait.ts';
import type { Agent } from '../agent/agent.ts';
import type { Executor, OperationResult, TaskOperation } from '../agent/executor.ts';
import { byId } from '../kernel/by-id.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import { DEFAULT_STOP_GRACE } from '../manager/orchestrator/service.ts';
import { expandContainerSpec, expandPayload } from '../manager/template/expand.ts';
import { aboutTasks, durationSetting } from '../store/concerned.ts';
import type { Mount, Task, TaskStatus } from '../store/objects.ts';
import { taskName } from '../store/task-name.ts';
import {
  type Container,
  type ContainerConfig,
  type ContainerMount,
  isUp,
  stoppingOf,
  volumeOptionsOf,
} from './container.ts';
import { CONNECT_TO_HOST } from './container-errors.ts';
import type { MountedFile } from './container-files.ts';
import type { AttachmentController, TaskNetwork } from './container-network.ts';
import { copiedFailure } from './registry.ts';
import { readLogin } from './registry-access.ts';
import type { Runtime } from './runtime.ts';
import type { RuntimeResult } from './runtime-host.ts';
import { apiRefusal, healthWait, killOf, markedUnhealthy } from './task-reasons.ts';
import { validateTaskMounts } from './validate-mounts.ts';

/** `controller.go Shutdown`: after the service binding is deactivated. */
const DRAIN_TIME: Micros = seconds(2);
/**
 * Time to find out that a container is missing. Measured: after a graceful daemon restart, the agent receives its
 * current assignments before that.
 */
const LOOK_TIME: Micros = milliseconds(150);
/**
 * The poll interval and timeout while waiting for the node's addresses on a task's networks. `adapter.go
 * waitNodeAttachments`
 */
const ATTACHMENT_POLL: Micros = milliseconds(100);
const ATTACHMENT_TIMEOUT: Micros = seconds(30);
const NO_ATTACHMENT = 'node is missing network attachments, ip addresses may be exhausted';

/** The operation in progress for a task, and its start time. */
interface Operation {
  operation: TaskOperation;
  token: string;
  task: Task;
  since: Micros;
}

/** Each task's current operation, as plain data, so that late results of cancelled operations are ignored. */
export interface TaskExecutorState {
  operations: Record<string, Operation>;
  nextToken: number;
}

export function initialTaskExecutor(): TaskExecutorState {
  return { operations: byId(), nextToken: 1 };
}

export class TaskExecutor implements Executor {
  readonly state: TaskExecutorState;
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly runtime: Runtime;
  private readonly agent: () => Agent | null;
  private readonly network: TaskNetwork;
  private readonly attachments: AttachmentController;

  constructor(
    kernel: Kernel,
    machine: string,
    state: TaskExecutorState,
    runtime: Runtime,
    agent: () => Agent | null,
    network: TaskNetwork,
    attachments: AttachmentController,
  ) {
    this.kernel = kernel;
    this.machine = machine;
    this.state = state;
    this.runtime = runtime;
    this.agent = agent;
    this.network = network;
    this.attachments = attachments;
  }

  prepare(task: Task): void {
    const token = this.begin(task, 'prepare');
    if (task.spec.attachment) return this.create(task.id, token);
    if (this.runtime.ofTask(task.id)) return this.succeed(task.id);
    this.network.prepare(task);
    const { images } = this.runtime;
    const { image, registryAuth } = task.spec.container;
    const refusal = images.isCurrent(image) ? null : images.refusal(image, readLogin(registryAuth));
    if (!refusal) return images.pull(image, token);
    // A failed pull is only logged, and the task then fails for want of the image (moby #31534).
    const data = { image, reason: refusal.reason, platform: images.platform };
    this.kernel.begin('image.refused', this.machine, [`machine:${this.machine}`, `task:${task.id}`], data);
    this.proceed(task.id, { operation: 'prepare', token });
  }

  start(task: Task): void {
    const token = this.begin(task, 'start');
    if (task.spec.attachment) return this.updateAttachment(task);
    const container = this.runtime.ofTask(task.id);
    if (!container) return this.fail(task.id, noContainer(task));
    if (isUp(container)) return this.startedOrWaiting(task.id, container);
    if (container.startedAt !== null) return this.exitedResult(task.id, container);
    this.startNow(task.id, token);
  }

  /**
   * Starts a task's container once its networks are present. A restarted daemon learns them only from its new session.
   * `controller.go Start` creates missing networks and retries.
   */
  startNow(taskId: string, token: string): void {
    const current = this.state.operations[taskId];
    const container = this.runtime.ofTask(taskId);
    if (!container || current?.token !== token) return;
    if (this.awaitsNetworks(taskId, current, 'executor.start')) return;
    this.runtime.startWith(container, this.filesOf(current.task), token);
  }

  /**
   * Returns true if the task's networks are still missing. The event is then rescheduled, or the operation has failed.
   */
  private awaitsNetworks(taskId: string, current: Operation, retryEvent: string): boolean {
    if (this.network.prepare(current.task)) return false;
    const conflict = this.network.nameConflict(current.task);
    if (conflict !== null) this.fail(taskId, conflict);
    else if (this.kernel.now - current.since >= ATTACHMENT_TIMEOUT) this.fail(taskId, NO_ATTACHMENT);
    else this.later(ATTACHMENT_POLL, retryEvent, taskId, current.token);
    return true;
  }

  wait(task: Task): void {
    const token = this.begin(task, 'wait');
    if (task.spec.attachment) return this.attachments.hold(task);
    const container = this.runtime.ofTask(task.id);
    if (!container) return this.later(LOOK_TIME, 'executor.missed', task.id, token);
    if (!isUp(container) && container.state !== 'created') this.exitedResult(task.id, container);
  }

  /** Handles the removal of a container that was being waited for. */
  missed(taskId: string, token: string): void {
    const current = this.state.operations[taskId];
    if (current?.token === token) this.fail(taskId, noContainer(current.task));
  }

  shutdown(task: Task): void {
    const token = this.begin(task, 'shutdown');
    const container = this.runtime.ofTask(task.id);
    if (!container) this.succeed(task.id);
    else if (isUp(container)) this.drain(task, token);
    else this.runtime.stop(container, null, token);
  }

  remove(task: Task): void {
    const token = this.begin(task, 'remove');
    const container = this.runtime.ofTask(task.id);
    if (!container) this.succeed(task.id);
    else if (isUp(container)) this.drain(task, token);
    else this.runtime.remove(container.id, true, token, true);
  }

  /** Takes a running task out of the load balancers. `stopNow` follows. */
  private drain(task: Task, token: string): void {
    this.network.disable(task.id);
    this.later(task.networks.length > 0 ? DRAIN_TIME : 0, 'executor.stop', task.id, token);
  }

  // ---- network attachments

  private updateAttachment(task: Task): void {
    if (this.attachments.update(task)) return this.succeed(task.id);
    const message = `could not find attacher for container ${task.spec.attachment?.containerId} to network ${task.networks[0]?.networkId}`;
    this.fail(task.id, message);
  }

  /** Handles the leader's response to releasing an attachment. The second argument is its error, if any. */
  attachmentReleased(taskId: string, problem: string | null): void {
    if (this.state.operations[taskId]?.operation !== 'wait') return;
    if (problem === null) this.succeed(taskId);
    else this.fail(taskId, problem);
  }

  // ---- stopping

  /** Stops the container once the drain period is over. */
  stopNow(taskId: string, token: string): void {
    const current = this.state.operations[taskId];
    const container = this.runtime.ofTask(taskId);
    if (!current || current.token !== token) return;
    if (container) this.runtime.stop(container, current.task.spec.container.stopGracePeriod, token);
    else this.succeed(taskId);
  }

  /** Handles the result of a runtime operation. Returns true if the token belongs to this executor. */
  operationDone(token: string, result: RuntimeResult<number | null>): boolean {
    if (!token.startsWith('task/')) return false;
    const taskId = token.slice('task/'.length, token.indexOf('/', 'task/'.length));
    const current = this.state.operations[taskId];
    if (!current || current.token !== token) return true;
    if (!result.ok) {
      const { kind, message } = result.error;
      // A failed pull is only logged. The task's error says that the image is missing (moby #41300).
      const isPull = current.operation === 'prepare' && kind === 'no-space';
      const reason = isPull ? `No such image: ${current.task.spec.container.image}` : message;
      const taskError = current.operation === 'start' ? `starting container failed: ${reason}` : reason;
      this.fail(taskId, taskError, this.statusOf(taskId));
      return true;
    }
    this.proceed(taskId, current);
    return true;
  }

  /** Continues an operation after one of its steps succeeded. */
  private proceed(taskId: string, { operation, token }: Pick<Operation, 'operation' | 'token'>): void {
    const container = this.runtime.ofTask(taskId);
    if (operation === 'prepare') {
      this.later(this.runtime.createTime(), 'executor.create', taskId, token);
    } else if (operation === 'start') {
      if (container) this.startedOrWaiting(taskId, container);
    } else if (operation === 'remove' && container) {
      this.runtime.remove(container.id, true, token, true);
    } else this.succeed(taskId);
  }

  /** Creates the container once its image is present. */
  create(taskId: string, token: string): void {
    const current = this.state.operations[taskId];
    if (!current || current.token !== token) return;
    if (this.awaitsNetworks(taskId, current, 'executor.create')) return;
    if (current.task.spec.attachment) return this.succeed(taskId);
    const conflict = hostNetworkConflict(current.task);
    if (conflict !== null) return this.fail(taskId, conflict);
    const config = this.configOf(current.task);
    if (!config.ok) return this.fail(taskId, config.message);
    const problem = validateTaskMounts(config.value.mounts) ?? validateCredentialSpec(current.task);
    if (problem !== null) return this.fail(taskId, problem);
    const made = this.runtime.create(config.value, taskId);
    if (made.ok) this.succeed(taskId);
    else this.fail(taskId, made.error.message);
  }

  /** Called for every container that has ended. */
  containerExited(container: Container): void {
    const { taskId } = container;
    if (!taskId) return;
    const { operation, task } = this.state.operations[taskId] ?? {};
    const kill = task && killOf(task, container, this.machine, this.kernel.now);
    if (kill) this.kernel.decided(kill);
    if (operation === 'wait' || operation === 'start') this.exitedResult(taskId, container);
  }

  /** Handles a change of a container's health status. */
  healthChanged(container: Container): void {
    const { taskId } = container;
    if (!taskId) return;
    const current = this.state.operations[taskId];
    if (!current) return;
    if (container.health.status === 'healthy' && current.operation === 'start') this.succeed(taskId);
    else if (
      container.health.status === 'unhealthy' &&
      (current.operation === 'start' || current.operation === 'wait')
    ) {
      this.kernel.decided(markedUnhealthy(current.task, container, this.machine));
      const drain = this.network.disable(taskId) ? DRAIN_TIME : 0;
      this.kernel.schedule(drain, 'executor.stop-unhealthy', this.machine, { machine: this.machine, taskId });
    }
  }

  /** Stops an unhealthy container once the drain period is over. */
  stopUnhealthy(taskId: string): void {
    const current = this.state.operations[taskId];
    const container = this.runtime.ofTask(taskId);
    if (container?.state !== 'running' || (current && current.operation !== 'start' && current.operation !== 'wait'))
      return;
    this.runtime.stop(container, current?.task.spec.container.stopGracePeriod ?? null, `unhealthy/${taskId}`);
  }

  /**
   * Completes the start if the container is running and healthy or has no health check. Otherwise the health check
   * decides.
   */
  private startedOrWaiting(taskId: string, container: Container): void {
    if (container.config.health && container.health.status !== 'healthy') return;
    this.succeed(taskId);
  }

  /** Called when a container's program has asked this worker's daemon about the swarm. */
  apiRefused({ taskId }: Container): void {
    const task = taskId && this.state.operations[taskId]?.task;
    if (task) this.kernel.decided(apiRefusal(task, this.machine));
  }

  /** Reports what this host's tasks are waiting for, and its other containers while they are being stopped. */
  waits(nodeId: string | undefined): Wait[] {
    const { machine } = this;
    const { containers, pulls, pullEnds } = this.runtime.state;
    const waits: Wait[] = [];
    for (const [key, tokens] of Object.entries(pulls))
      for (const token of tokens) {
        const current = this.state.operations[token.split('/')[1] ?? ''];
        if (current?.token !== token) continue;
        const times = { since: current.since, until: pullEnds[key] ?? null };
        waits.push({ ...aboutTasks([current.task], machine), ...times, reason: 'image-pull', count: 1, setting: null });
      }
    for (const container of containers.values()) {
      if (container.state !== 'running' || (!container.stopping && !container.config.health)) continue;
      const { operation, task } = this.state.operations[container.taskId ?? ''] ?? {};
      const isChecked = task && (operation === 'start' || operation === 'wait');
      const wait = this.stopWait(container, task, nodeId) ?? (isChecked && healthWait(task, container, machine));
      if (wait) waits.push(wait);
    }
    return waits;
  }

  private stopWait(container: Container, task: Task | undefined, nodeId: string | undefined): Wait | null {
    const stopping = stoppingOf(container);
    if (!stopping) return null;
    const { signal, since, killAt } = stopping;
    const { machine } = this;
    const { name, stopGrace } = container.config;
    const subject = { kind: 'node', id: nodeId ?? machine, name: machine } as const;
    const { isFinishing } = container.processes[0] ?? {};
    // A server that is finishing its requests needs more time, and not less.
    const longer = isFinishing && 6 * (killAt - since);
    // `docker stop -t` can also be given a task's container.
    const isOfSpec = task && killAt - since === stopGrace;
    return {
      ...(task ? aboutTasks([task], machine) : { subject, tasks: [], name, node: machine }),
      reason: 'stop-grace',
      signal,
      ...(isFinishing && { isFinishing }),
      ...(this.runtime.hasShellInFront(container) && { hasShellInFront: true }),
      count: 1,
      since,
      until: killAt,
      setting: isOfSpec
        ? durationSetting(task, 'stop-grace-period', stopGrace, longer ? durationValue(longer) : undefined)
        : settingOf('t', name, (killAt - since) / seconds(1), longer ? String(longer / seconds(1)) : undefined),
    };
  }

  private exitedResult(taskId: string, container: Container): void {
    const status = this.statusOf(taskId);
    const unhealthy = container.health.status === 'unhealthy' ? ': dockerexec: unhealthy container' : '';
    if (container.exitCode === 0) this.succeed(taskId);
    else this.fail(taskId, `task: non-zero exit (${container.exitCode})${unhealthy}`, status);
  }

  private begin(task: Task, operation: TaskOperation): string {
    const token = `task/${task.id}/${this.state.nextToken++}`;
    this.state.operations[task.id] = { operation, token, task, since: this.kernel.now };
    return token;
  }

  private end(taskId: string, result: OperationResult): void {
    const current = this.state.operations[taskId];
    if (!current) return;
    delete this.state.operations[taskId];
    const { operation } = current;
    if (operation === 'start' && result.ok) this.network.enable(taskId);
    if (operation === 'shutdown' || operation === 'remove' || !result.ok) this.network.release(taskId);
    this.agent()?.done(taskId, operation, result);
  }

  private succeed(taskId: string): void {
    this.end(taskId, { ok: true, container: this.statusOf(taskId), ports: this.network.ports(taskId) });
  }

  private fail(taskId: string, message: string, container: TaskStatus['container'] = null): void {
    this.end(taskId, { ok: false, temporary: false, message, container });
  }

  /** Schedules the next step of the operation with this token. */
  private later(delay: Micros, kind: string, taskId: string, token: string): void {
    this.kernel.schedule(delay, kind, this.machine, { machine: this.machine, taskId, token });
  }

  private statusOf(taskId: string): TaskStatus['container'] {
    const container = this.runtime.ofTask(taskId);
    return container ? { id: container.id, pid: container.pid, exitCode: container.exitCode } : null;
  }

  /** Returns the container configuration with templates expanded, or an error. */
  private configOf(task: Task): ParseResult<ContainerConfig> {
    const expanded = expandContainerSpec(task, this.agent()?.describeNode() ?? null);
    if (!expanded.ok) return expanded;
    const container = expanded.value;
    const { limits } = task.spec;
    const name = taskName(task);
    return parsed({
      name,
      image: container.image,
      entrypoint: container.command,
      command: container.args,
      env: [...container.env, ...resourceVariables(task)],
      hostname: container.hostname,
      labels: {
        ...behaviourLabels(task.serviceAnnotations.labels),
        ...container.labels,
        ...copiedFailure(this.runtime.state.registry, task.spec),
        'com.docker.swarm.node.id': task.nodeId,
        'com.docker.swarm.service.id': task.serviceId,
        'com.docker.swarm.service.name': task.serviceAnnotations.name,
        'com.docker.swarm.task': '',
        'com.docker.swarm.task.id': task.id,
        'com.docker.swarm.task.name': name,
      },
      workingDir: container.dir,
      user: container.user,
      tty: container.tty,
      openStdin: container.openStdin,
      ...(container.init && { init: true }),
      stopSignal: container.stopSignal,
      stopGrace: container.stopGracePeriod ?? DEFAULT_STOP_GRACE,
      health: container.health,
      mounts: container.mounts.map(mountOf),
      ...(task.networks[0]?.predefined && { mode: task.networks[0].predefined }),
      networks: task.networks.map(({ networkId, addresses, aliases, predefined }) => ({
        id: predefined === undefined ? networkId : '',
        name: predefined ?? '',
        address: addresses[0] ?? '',
        aliases: predefined === undefined ? aliases : [],
      })),
      ...meshPortsOf(task),
      ...(task.jobIteration !== null && { isJob: true }),
      ports: (task.endpoint?.ports ?? [])
        .filter((port) => port.publishMode === 'host')
        .map((port) => ({
          target: port.targetPort,
          published: port.publishedPort,
          protocol: port.protocol,
          ip: '0.0.0.0',
        })),
      autoRemove: false,
      restart: 'no',
      memoryBytes: limits.memoryBytes,
      nanoCpus: limits.nanoCpus,
      carried: carriedBy(task),
    });
  }

  /**
   * Unless they have an absolute path, secrets go in `/run/secrets` and configs in the root.
   * `container_operations_unix.go`
   */
  private filesOf(task: Task): ParseResult<MountedFile[]> {
    const { container } = task.spec;
    const { secrets = {}, configs = {} } = this.agent()?.state ?? {};
    const dependencies = { secrets: new Map(Object.entries(secrets)), configs: new Map(Object.entries(configs)) };
    const files: MountedFile[] = [];
    for (const [kind, references, known, folder] of [
      ['secret', container.secrets, secrets, '/run/secrets/'],
      ['config', container.configs, configs, '/'],
    ] as const) {
      for (const { id, target, mode, uid, gid, isNoFile } of references) {
        if (isNoFile) continue;
        const file = known[id];
        const text = file ? expandPayload(file, task, dependencies) : unparsable(`${kind} ${id} not found`);
        if (!text.ok) return unparsable(`unable to get ${kind} from ${kind} store: ${text.message}`);
        const name = [uid, gid].find((owner) => !/^[+-]?\d+$/.test(owner));
        if (name !== undefined) return unparsable(`strconv.Atoi: parsing "${name}": invalid syntax`);
        const path = target.startsWith('/') ? target : `${folder}${target}`;
        files.push({ path, text: text.value, mode, uid, gid });
      }
    }
    return parsed(files);
  }
}

/** Tells the program which generic resources are its own: `DOCKER_RESOURCE_GPU=a,b`. `swarmkit: api/genericresource/string.go` */
function resourceVariables({ assignedGeneric }: Task): string[] {
  return [...new Set(assignedGeneric.map(({ kind }) => kind))].map((kind) => {
    const values = assignedGeneric.filter((one) => one.kind === kind).map(({ value }) => value);
    return `DOCKER_RESOURCE_${kind.toUpperCase()}=${values.join(',')}`;
  });
}

function meshPortsOf({ endpoint }: Task): Pick<ContainerConfig, 'meshPorts'> {
  const meshPorts = (endpoint?.ports ?? [])
    .filter(({ publishMode, protocol }) => publishMode === 'ingress' && protocol === 'tcp')
    .map(({ targetPort }) => targetPort);
  return meshPorts.length > 0 ? { meshPorts } : {};
}

/** `moby: daemon/cluster/executor/container/container.go hostConfig` */
function carriedBy({ spec }: Task): Readonly<Record<string, unknown>> {
  const { container, limits, pidsLimit } = spec;
  const { carried } = container;
  const dns = (carried.DNSConfig ?? {}) as { Nameservers?: unknown; Options?: unknown; Search?: unknown };
  const list = (value: unknown): unknown => (Array.isArray(value) && value.length > 0 ? value : null);
  return {
    CapAdd: list(carried.CapabilityAdd),
    CapDrop: list(carried.CapabilityDrop),
    Dns: list(dns.Nameservers),
    DnsOptions: list(dns.Options),
    DnsSearch: list(dns.Search),
    // `ADDRESS NAME` becomes `NAME:ADDRESS`.
    ExtraHosts: list(
      container.hosts.flatMap((line) => {
        const [address = '', ...names] = line.split(/\s+/);
        return names.map((name) => `${name}:${address}`);
      }),
    ),
    GroupAdd: list(container.groups),
    ReadonlyRootfs: container.readOnly,
    ...(carried.Sysctls !== undefined && { Sysctls: carried.Sysctls }),
    Isolation: container.isolation || 'default',
    MemorySwap: limits.memoryBytes * 2,
    OomScoreAdj: container.oomScoreAdj,
    PidsLimit: pidsLimit || null,
    Ulimits: list(carried.Ulimits),
    ...(container.mounts.length > 0 && {
      Mounts: container.mounts.map(({ type, source, target, readOnly, options }) => ({
        Type: type,
        ...(source !== '' && { Source: source }),
        Target: target,
        ...(readOnly && { ReadOnly: true }),
        ...options,
      })),
    }),
    ...(container.init !== null && { Init: container.init }),
    ...(spec.logDriver && { LogConfig: { Type: spec.logDriver.name || 'json-file', Config: spec.logDriver.options } }),
  };
}

/** The host network cannot be combined with any other, including ingress. `moby: daemon/container_operations.go` */
function hostNetworkConflict({ networks, endpoint }: Task): string | null {
  if (!networks.some(({ predefined }) => predefined === 'host')) return null;
  const isOnIngress = endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress') ?? false;
  if (networks.length === 1 && !isOnIngress) return null;
  return CONNECT_TO_HOST;
}

/** A Linux daemon rejects Windows credential specs. `moby: daemon/daemon_unix.go parseSecurityOpt` */
function validateCredentialSpec({ spec }: Task): string | null {
  const account = (spec.container.carried.Privileges as api.Privileges | undefined)?.CredentialSpec;
  const kind = (['File', 'Registry', 'Config'] as const).find((key) => account?.[key]);
  return kind ? `invalid --security-opt 2: "credentialspec=${kind.toLowerCase()}://${account![kind]}"` : null;
}

function mountOf({ options, ...mount }: Mount): ContainerMount {
  return { ...mount, ...volumeOptionsOf((options as api.Mount).VolumeOptions) };
}

const noContainer = (task: Task): string => `No such container: ${taskName(task)}`;
