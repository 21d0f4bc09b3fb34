/**
 * A node's agent: it holds the session with a manager, sends heartbeats, runs the assigned tasks and reports their
 * status.
 * `swarmkit: agent/agent.go, session.go, worker.go, task.go, reporter.go`; task steps: `agent/exec/controller.go Do`.
 *
 * A task's state only moves forward. The agent pauses at READY until the desired state is higher; PREPARING, STARTING
 * and RUNNING run to completion. An agent that loses its manager keeps its tasks running, finds another manager and
 * reports every status again.
 */

import type { EventId, Micros } from '../../protocol/events.ts';
import type { SessionEnd } from '../../protocol/reasons.ts';
import { NEW_CONNECTION, OPEN_CONNECTION } from '../hardware/channel.ts';
import { type DaemonEnvironment, DaemonPart } from '../hardware/daemon-part.ts';
import { diskSet } from '../hardware/disk.ts';
import { faultBetween } from '../hardware/fault-origins.ts';
import type { Envelope, Hardware } from '../hardware/hardware.ts';
import { byId } from '../kernel/by-id.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import type {
  Assignment,
  Assignments,
  HeartbeatReply,
  ManagerMessageKind,
  ManagerMessages,
  RemoteManager,
  ResourceReply,
  SessionMessage,
} from '../manager/messages.ts';
import {
  type Config,
  type Network,
  type NetworkKey,
  type Node,
  type NodeDescription,
  type RootCertificate,
  type Secret,
  type Task,
  TaskState,
  type TaskStateValue,
  type TaskStatus,
  taskStateName,
} from '../store/objects.ts';
import type { Executor, OperationResult, TaskOperation } from './executor.ts';
import { type ResourceCall, ResourceClient, type ResourceClientState } from './resource-client.ts';
import { sessionEndText } from './session-end.ts';

/** How long ARP tries before a machine counts as unreachable, and gRPC's pause before it dials again. */
const ARP_TIME: Micros = seconds(3);
/** How long a cached ARP entry lasts. Measured; calls have timed out by then. */
const ARP_KNOWN_TIME: Micros = seconds(12);
const REDIAL = { pause: seconds(1), growth: 1.6 };

/** `swarmkit: agent/agent.go`: initial wait, maximum and growth of the reconnect backoff. */
const BACKOFF_BASE: Micros = milliseconds(100);
const BACKOFF_MAX: Micros = seconds(8);
/** `swarmkit: agent/session.go dispatcherRPCTimeout` */
const RPC_TIMEOUT: Micros = seconds(5);
/** The agent's own overhead between two steps of a task. */
const STEP_TIME: Micros = milliseconds(2);
/** Time to establish a TLS connection to a manager. */
const DIAL_TIME: Micros = milliseconds(20);
/** `swarmkit: agent/task.go`: delay before an operation that failed with a temporary error is retried. */
const RETRY_DELAY: Micros = seconds(1);

/**
 * A manager's weight moves towards this when it is announced, and towards its negative when its session ends.
 * `swarmkit: remotes/remotes.go`
 */
const KNOWN = 10;
/** Added to every weight, so that a manager that has failed can still be picked. */
const BIAS = 0.001;

/** One task on this node. */
export interface TaskRun {
  task: Task;
  status: TaskStatus;
  /** The operation in progress. */
  operation: TaskOperation | null;
  /** True if a step is scheduled. */
  stepping: boolean;
  /** True if the task object was deleted: the task is removed once it has stopped. */
  removing: boolean;
}

export interface AgentState {
  nodeId: string;
  /** The managers that the agent can connect to. */
  managers: RemoteManager[];
  /** By machine, how reliably each manager has responded recently. `swarmkit: remotes/remotes.go` */
  weights: Record<string, number>;
  /** The open session, or the one being opened (`id` is empty). */
  session: { id: string; with: string; attempt: number; dialled: Micros; asked: Micros; broken?: true } | null;
  /** The manager chosen for the next session. It is dialled during the backoff. */
  next: { with: string | null; dialled: Micros } | null;
  /** By machine, the time since which a manager has not responded to a dial. */
  silent: Record<string, Micros>;
  attempts: number;
  backoff: Micros;
  heartbeatTimeout: number;
  node: Node | null;
  networks: readonly Network[];
  networkKeys: readonly NetworkKey[];
  dataPathPort: number;
  tasks: Map<string, TaskRun>;
  secrets: Record<string, Secret>;
  configs: Record<string, Config>;
  /** Statuses not yet sent to the dispatcher. */
  unreported: Map<string, { status: TaskStatus; cause: EventId }>;
  reporting: boolean;
  saving: boolean;
  resources: ResourceClientState;
}

/** The services and callbacks that the machine provides to its agent. */
export interface AgentHost {
  describe(): NodeDescription;
  /** Returns this machine's hostname if it runs a manager, which the agent then prefers. */
  localManager(): string | null;
  /** Called when the session delivers this node's object. Its role or availability may have changed. */
  nodeChanged(node: Node): void;
  /** Called with the root certificate that the managers trust. */
  rootCaChanged(rootCa: RootCertificate): void;
  /** Called on the first session message: the node is now part of the swarm. */
  sessionOpened(): void;
  managersChanged(managers: readonly RemoteManager[]): void;
  /** Called with the reply of the resource API. */
  resourceDone(token: string, result: ResourceReply['result']): void;
}

export function initialAgent(nodeId: string, managers: readonly RemoteManager[]): AgentState {
  return {
    nodeId,
    managers: [...managers],
    weights: {},
    session: null,
    next: null,
    silent: {},
    attempts: 0,
    backoff: 0,
    heartbeatTimeout: 0,
    node: null,
    networks: [],
    networkKeys: [],
    dataPathPort: 0,
    tasks: new Map(),
    secrets: byId(),
    configs: byId(),
    unreported: new Map(),
    reporting: false,
    saving: false,
    resources: { calls: {} },
  };
}

/** Key of the agent's task database on disk. */
const DISK_KEY = 'agent.tasks';

/** A row of that database. */
interface SavedTask {
  readonly task: Task;
  readonly status: TaskStatus;
}

export class Agent extends DaemonPart {
  readonly state: AgentState;
  private readonly executor: Executor;
  private readonly host: AgentHost;
  /** Network attachments for standalone containers. */
  readonly resources: ResourceClient;

  constructor(environment: DaemonEnvironment, state: AgentState, executor: Executor, host: AgentHost) {
    super(environment, 'agent');
    this.state = state;
    this.executor = executor;
    this.host = host;
    this.resources = new ResourceClient(this.kernel, state.resources, {
      send: (call, token) => this.sendResourceCall(call, token),
      done: (token, result) => host.resourceDone(token, result),
    });
  }

  /** Restores the tasks from the database and looks for a manager. */
  start(): void {
    const saved = this.disk.durable[DISK_KEY] as readonly SavedTask[] | undefined;
    for (const { task, status } of saved ?? []) {
      const { id } = task;
      this.state.tasks.set(id, { task, status, operation: null, stepping: false, removing: false });
      this.step(id);
    }
    // Tasks that died in a power cut are noticed before a manager replies, so they fail whatever their desired state is
    // now.
    this.schedule(DIAL_TIME, 'agent.connect');
  }

  /** Hostname of the manager that holds the open session. */
  get sessionWith(): string | null {
    return this.state.session?.id ? this.state.session.with : null;
  }

  // ---- session

  /** Opens a session with the local manager if there is one, otherwise with a random one. */
  connect(): void {
    const { with: target, dialled } = this.state.next ?? this.choose();
    this.state.next = null;
    const attempt = ++this.state.attempts;
    if (target === null) return this.retryLater();
    const asked = this.kernel.now;
    this.state.session = { id: '', with: target, attempt, dialled, asked };
    const request: ManagerMessages['dispatcher.session'] = {
      origin: this.machine,
      nodeId: this.state.nodeId,
      address: this.hardware.machine(this.machine).address,
      description: this.host.describe(),
      asked,
    };
    this.send('dispatcher.session', request, true);
    this.schedule(RPC_TIMEOUT, 'agent.session-timeout', { attempt });
  }

  sessionTimeout(attempt: number): void {
    const { session } = this.state;
    if (session && session.attempt === attempt && session.id === '') this.closeSession({ code: 'no-answer' });
  }

  /** Sends a heartbeat if this attempt's session is still open. */
  heartbeat(attempt: number): void {
    const { session } = this.state;
    if (!session?.id || session.attempt !== attempt) return;
    if (session.broken) return this.closeSession({ code: 'connection-lost' });
    this.send('dispatcher.heartbeat', { origin: this.machine, nodeId: this.state.nodeId, sessionId: session.id });
    this.state.heartbeatTimeout = this.schedule(RPC_TIMEOUT, 'agent.heartbeat-timeout', { attempt: session.attempt });
  }

  heartbeatTimedOut(attempt: number): void {
    if (this.state.session?.attempt === attempt) this.closeSession({ code: 'heartbeat-unanswered' });
  }

  /** Handles a message addressed to the agent. */
  receive(envelope: Envelope): void {
    const kind = envelope.kind as ManagerMessageKind;
    const { session } = this.state;
    if (kind === 'dispatcher.session-message') return this.sessionMessage(envelope.payload as SessionMessage);
    if (kind === 'resource.reply') return this.resources.receive(envelope.payload as ResourceReply);
    if (!session) return;
    const { sessionId } = envelope.payload as { sessionId: string };
    if (sessionId !== session.id) return;
    if (kind === 'dispatcher.refusal')
      this.closeSession({ code: 'refused', message: (envelope.payload as { message: string }).message });
    else if (kind === 'dispatcher.heartbeat-reply') {
      this.kernel.cancel(this.state.heartbeatTimeout);
      this.schedule((envelope.payload as HeartbeatReply).period, 'agent.heartbeat', { attempt: session.attempt });
    } else if (kind === 'dispatcher.assignments') this.assign(envelope.payload as Assignments);
  }

  /** Handles a message that found nobody listening, which breaks the session. */
  refused(envelope: Envelope): void {
    if (this.state.session?.with === envelope.to) this.closeSession({ code: 'connection-refused' });
  }

  /**
   * A lost report breaks the connection. The next heartbeat detects that, and the new session reports every status
   * again.
   */
  dropped({ kind, payload, to }: Envelope): void {
    const { session } = this.state;
    const { sessionId, via } = payload as { sessionId?: string; via?: string };
    const isOwnDial = kind === 'dispatcher.session' && via === undefined && session?.with === to;
    // A dial to an unreachable machine fails once ARP gives up, which may be before the call's own timeout.
    if (isOwnDial && !this.hardware.answersArp(this.machine, to)) {
      const silentFor = this.kernel.now - (this.state.silent[to] ??= this.kernel.now);
      const wait = Math.max(untilNoRoute(this.kernel.now - session.dialled), ARP_KNOWN_TIME - silentFor);
      this.schedule(wait, 'agent.session-timeout', { attempt: session.attempt });
    }
    if (kind === 'dispatcher.status' && via === undefined && session?.id && sessionId === session.id)
      session.broken = true;
  }

  /** Moves the session after the local manager has started or stopped. */
  reconnect(): void {
    if (this.state.session) this.closeSession({ code: 'manager-changed' });
  }

  /** The host's own description, which needs no session. `moby: daemon/cluster/executor/container/executor.go Describe` */
  describeNode(): NodeDescription {
    return this.host.describe();
  }

  /** Opens a new session immediately to report a changed node description. `swarmkit: agent/agent.go updateNode` */
  reregister(reason: SessionEnd): void {
    // A session that is still being opened has already sent the outdated description.
    if (!this.state.session) return;
    this.endSession(reason);
    this.schedule(DIAL_TIME, 'agent.connect');
  }

  private sessionMessage(message: SessionMessage): void {
    const { session } = this.state;
    // The reply to an abandoned attempt is ignored, because its connection no longer exists.
    if (!session || (message.first ? session.asked !== message.asked : session.id !== message.sessionId)) return;
    this.state.managers = [...message.managers];
    this.nameManagers();
    this.state.node = message.node;
    this.state.networks = message.networks;
    this.state.networkKeys = message.networkKeys;
    this.state.dataPathPort = message.dataPathPort;
    this.host.managersChanged(message.managers);
    if (message.first) {
      if (session.id !== '') return;
      session.id = message.sessionId;
      delete this.state.silent[session.with];
      this.state.backoff = 0;
      this.emit('agent.session', { manager: session.with }, this.state.nodeId);
      for (const [id, { status }] of this.state.tasks)
        if (!this.state.unreported.has(id)) this.state.unreported.set(id, { status, cause: this.kernel.cause });
      this.heartbeat(session.attempt);
      this.host.sessionOpened();
      this.resources.sessionOpened();
      this.scheduleReport();
    }
    this.host.nodeChanged(message.node);
    this.host.rootCaChanged(message.rootCa);
  }

  /** Rebuilds the weights for the managers that were just announced, and counts that in each one's favour. */
  private nameManagers(): void {
    const before = this.state.weights;
    this.state.weights = {};
    for (const manager of this.state.managers) {
      const name = this.machineOf(manager);
      if (name === null) continue;
      this.state.weights[name] = before[name] ?? KNOWN;
      this.observe(name, KNOWN);
    }
  }

  private closeSession(reason: SessionEnd): void {
    if (!this.state.session) return;
    this.endSession(reason);
    this.retryLater();
  }

  private endSession(reason: SessionEnd): void {
    const session = this.state.session!;
    this.state.session = null;
    this.observe(session.with, -KNOWN);
    this.resources.sessionClosed();
    this.kernel.cancel(this.state.heartbeatTimeout);
    this.kernel.cause = this.hardware.silenceBetween(session.with, this.machine) || this.kernel.cause;
    this.begin('agent.session.closed', {
      manager: session.with,
      reason: sessionEndText(reason),
      reasonCode: reason,
      fault: faultBetween(this.hardware, this.machine, session.with, 'agent'),
      ...(session.id === '' && { isAttempt: true }),
    });
  }

  /** `swarmkit: agent.go`: b' = min(100 ms + 2b, 8 s), then a wait of rand(0, b'). */
  private retryLater(): void {
    this.state.backoff = Math.min(BACKOFF_BASE + 2 * this.state.backoff, BACKOFF_MAX);
    const wait = this.kernel.random('agents').int(this.state.backoff);
    this.state.next = this.choose();
    this.schedule(wait, 'agent.connect');
  }

  private choose(): { with: string | null; dialled: Micros } {
    return { with: this.host.localManager() ?? this.pickManager(), dialled: this.kernel.now };
  }

  /** Picks a known manager at random, in proportion to its weight. */
  private pickManager(): string | null {
    const { managers } = this.state;
    if (managers.length === 0) return null;
    const names = managers.map((manager) => this.machineOf(manager));
    const weights = names.map((name) => Math.max(0, this.state.weights[name ?? ''] ?? KNOWN) + BIAS);
    let left = this.kernel.random('agents').float() * weights.reduce((sum, weight) => sum + weight, 0);
    const at = weights.findIndex((weight) => (left -= weight) < 0);
    return names[at < 0 ? names.length - 1 : at]!;
  }

  private machineOf({ address }: RemoteManager): string | null {
    return this.hardware.machineAt(address.slice(0, address.lastIndexOf(':')), this.machine)?.name ?? null;
  }

  /**
   * Adjusts a manager's weight. One that failed is avoided while there are others; one that a manager announces
   * recovers.
   */
  private observe(machine: string, weight: number): void {
    this.state.weights[machine] = ((this.state.weights[machine] ?? KNOWN) + weight) / 2;
  }

  private sendResourceCall(call: ResourceCall, token: string): boolean {
    if (!this.sessionWith) return false;
    const base = { origin: this.machine, token, nodeId: this.state.nodeId };
    if (call.kind === 'resource.attach') {
      const { containerId, target, addresses } = call;
      this.send('resource.attach', { ...base, containerId, target, addresses });
    } else this.send('resource.detach', { ...base, attachmentId: call.attachmentId });
    return true;
  }

  private send<K extends ManagerMessageKind>(kind: K, payload: ManagerMessages[K], dials = false): void {
    const to = this.state.session?.with;
    if (to) this.transmit(dials ? NEW_CONNECTION : OPEN_CONNECTION, { to, kind, payload });
  }

  // ---- assignments

  private assign(assignments: Assignments): void {
    const complete = assignments.type === 'complete';
    const seen = new Set<string>();
    for (const change of assignments.changes) this.take(change, seen);
    if (complete) {
      for (const id of this.state.tasks.keys()) if (!seen.has(id)) this.dropTask(id);
      for (const id in this.state.secrets) if (!seen.has(id)) this.removeDependency('secret', id);
      for (const id in this.state.configs) if (!seen.has(id)) this.removeDependency('config', id);
    }
    this.save();
  }

  /** Applies one change, and adds the id of an assigned object to `seen`. */
  private take(change: Assignment, seen: Set<string>): void {
    if (change.action === 'remove') {
      if ('taskId' in change) this.dropTask(change.taskId);
      else if ('secretId' in change) this.removeDependency('secret', change.secretId);
      else this.removeDependency('config', change.configId);
    } else if ('task' in change) {
      seen.add(change.task.id);
      this.kernel.because(change.cause, () => this.takeTask(change.task));
    } else if ('secret' in change) {
      seen.add(change.secret.id);
      this.addDependency(change.secret);
    } else {
      seen.add(change.config.id);
      this.addDependency(change.config);
    }
  }

  /** Stores a secret or config that a task needs. */
  private addDependency(file: Secret | Config): void {
    const files: Record<string, Secret | Config> = this.filesOf(file.kind);
    if (!files[file.id]) this.traceFile(file, 'delivered');
    files[file.id] = file;
  }

  /** Drops a secret or config that no task on this node needs any more. */
  private removeDependency(kind: 'secret' | 'config', id: string): void {
    const files = this.filesOf(kind);
    const file = files[id];
    delete files[id];
    if (file) this.traceFile(file, 'withdrawn');
  }

  private filesOf(kind: 'secret' | 'config'): Record<string, Secret | Config> {
    return kind === 'secret' ? this.state.secrets : this.state.configs;
  }

  private traceFile({ kind, id, spec }: Secret | Config, what: 'delivered' | 'withdrawn'): void {
    const objects = [`${kind}:${id}` as const, `machine:${this.machine}` as const];
    this.kernel.emit(`${kind}.${what}`, this.machine, objects, { name: spec.annotations.name });
  }

  private takeTask(task: Task): void {
    const run = this.state.tasks.get(task.id);
    if (!run) {
      this.state.tasks.set(task.id, { task, status: task.status, operation: null, stepping: false, removing: false });
    } else {
      // The desired state comes from the manager; the current status stays local.
      const hasNewDesiredState = task.desiredState !== run.task.desiredState;
      run.task = task;
      // The operation in progress is cancelled and, like any failure, followed by a pause. So a running task (whose
      // operation is `wait`) starts stopping one second after the order. `swarmkit: agent/task.go run`, `ErrTaskRetry`
      if (hasNewDesiredState && run.operation !== null && run.operation !== 'shutdown') {
        run.operation = null;
        return this.stepLater(run);
      }
    }
    this.step(task.id);
  }

  /** Handles a deleted task object: stops the task if necessary and removes its container. */
  private dropTask(id: string): void {
    const run = this.state.tasks.get(id);
    if (!run || run.removing) return;
    run.removing = true;
    run.operation = 'remove';
    this.executor.remove(run.task);
  }

  // ---- task state machine

  /** Schedules the next step of a task. */
  private step(id: string): void {
    const run = this.state.tasks.get(id);
    if (!run || run.stepping) return;
    run.stepping = true;
    this.schedule(STEP_TIME, 'agent.step', { id });
  }

  /** Schedules the next step after a pause. */
  private stepLater(run: TaskRun): void {
    run.stepping = true;
    this.schedule(RETRY_DELAY, 'agent.step', { id: run.task.id });
  }

  /** Runs one step of a task. `swarmkit: agent/exec/controller.go Do` */
  runStep(id: string): void {
    const run = this.state.tasks.get(id);
    if (!run) return;
    run.stepping = false;
    if (run.operation !== null || run.removing) return;
    const { task, status } = run;
    if (status.state > TaskState.running) return;
    if (task.desiredState >= TaskState.shutdown) return this.operate(run, 'shutdown');
    switch (status.state) {
      case TaskState.preparing:
        return this.operate(run, 'prepare');
      case TaskState.starting:
        return this.operate(run, 'start');
      case TaskState.running:
        return this.operate(run, 'wait');
    }
    if (status.state >= task.desiredState) return;
    switch (status.state) {
      case TaskState.assigned:
        return this.enter(run, TaskState.accepted, 'accepted');
      case TaskState.accepted:
        return this.enter(run, TaskState.preparing, 'preparing');
      case TaskState.ready:
        return this.enter(run, TaskState.starting, 'starting');
    }
  }

  private operate(run: TaskRun, operation: TaskOperation): void {
    run.operation = operation;
    this.executor[operation](run.task);
  }

  /** Handles the result of an executor operation. */
  done(id: string, operation: TaskOperation, result: OperationResult): void {
    const run = this.state.tasks.get(id);
    if (!run || run.operation !== operation) return;
    run.operation = null;
    if (operation === 'remove') {
      this.state.tasks.delete(id);
      this.state.unreported.delete(id);
      return this.save();
    }
    if (!result.ok && result.temporary) return this.stepLater(run);
    if (operation === 'shutdown') return this.enter(run, TaskState.shutdown, 'shutdown', result);
    if (!result.ok) {
      const state = run.status.state < TaskState.starting ? TaskState.rejected : TaskState.failed;
      return this.enter(run, state, run.status.message, result, result.message);
    }
    if (operation === 'prepare') this.enter(run, TaskState.ready, 'prepared', result);
    else if (operation === 'start') this.enter(run, TaskState.running, 'started', result);
    else this.enter(run, TaskState.complete, 'finished', result);
  }

  /** Moves a task to a new state, then schedules the report, the save and the next step. */
  private enter(run: TaskRun, state: TaskStateValue, message: string, result?: OperationResult, err = ''): void {
    const { status, task } = run;
    run.status = {
      timestamp: this.wallClock,
      state,
      message,
      err,
      container: result ? (result.container ?? status.container) : status.container,
      ports: result?.ok ? result.ports : status.ports,
      appliedBy: '',
      appliedAt: null,
    };
    const ofService: `service:${string}`[] = task.serviceId === '' ? [] : [`service:${task.serviceId}`];
    this.kernel.begin('agent.task', this.machine, [`task:${task.id}`, ...ofService], {
      state: taskStateName(state),
      service: task.serviceAnnotations.name,
      slot: task.slot,
      err,
    });
    this.state.unreported.set(task.id, { status: run.status, cause: this.kernel.cause });
    this.scheduleReport();
    this.save();
    this.step(task.id);
  }

  // ---- reports and the task database

  private scheduleReport(): void {
    if (this.state.reporting) return;
    this.state.reporting = true;
    this.schedule(milliseconds(1), 'agent.report');
  }

  report(): void {
    this.state.reporting = false;
    const { session, unreported } = this.state;
    if (!session?.id || unreported.size === 0) return;
    const updates = [...unreported].map(([taskId, { status, cause }]) => ({ taskId, status, cause }));
    unreported.clear();
    this.send('dispatcher.status', { origin: this.machine, nodeId: this.state.nodeId, sessionId: session.id, updates });
  }

  /** Schedules a write of the task database, so that simultaneous changes become one write. */
  private save(): void {
    if (this.state.saving) return;
    this.state.saving = true;
    this.schedule(milliseconds(1), 'agent.save');
  }

  saveNow(): void {
    this.state.saving = false;
    const saved = [...this.state.tasks.values()].map(({ task, status }): SavedTask => ({ task, status }));
    diskSet(this.disk, DISK_KEY, saved);
    this.hardware.sync(this.machine, 'agent', null);
  }
}

/** Deletes the task database when the node leaves the swarm. */
export function forgetAgent(hardware: Hardware, machine: string): void {
  diskSet(hardware.machine(machine).disk, DISK_KEY, undefined);
}

/**
 * Returns the time until a call fails on a connection that has been dialling an unreachable machine for `dialledFor`.
 */
function untilNoRoute(dialledFor: Micros): Micros {
  let left = dialledFor;
  for (let { pause } = REDIAL; ; pause *= REDIAL.growth) {
    if (left < ARP_TIME) return ARP_TIME - left;
    left -= ARP_TIME;
    // Between two attempts calls fail at once.
    if (left < pause) return 0;
    left -= pause;
  }
}
