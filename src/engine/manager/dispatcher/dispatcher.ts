/**
 * The dispatcher manages sessions with agents: their heartbeats, assignments and status reports.
 * `swarmkit: manager/dispatcher/dispatcher.go, nodes.go, assignments.go`
 *
 * A node is Ready while its heartbeats arrive, and Down after three missed periods. A new leader has no sessions, so it
 * marks every node Unknown and gives each twice that grace period to register again.
 *
 * Simplified: an agent gets its assignments on its session instead of on a second stream.
 */

import type { EventId, Micros } from '../../../protocol/events.ts';
import { durationValue, type Setting, settingOf } from '../../../protocol/settings.ts';
import type { Wait } from '../../../protocol/wait.ts';
import { milliseconds, seconds } from '../../kernel/time.ts';
import { aboutNode } from '../../store/concerned.ts';
import {
  type Config,
  type Network,
  type Node,
  type Secret,
  type Task,
  TaskState,
  type TaskStatus,
} from '../../store/objects.ts';
import { type StoreEvent, type Transaction, theCluster } from '../../store/store.ts';
import { DEFAULT_CLUSTER_SPEC } from '../controlapi/defaults.ts';
import type { ManagerContext, Silence } from '../manager-context.ts';
import type {
  Assignment,
  Assignments,
  HeartbeatRequest,
  ManagerMessageKind,
  Relayed,
  SessionRequest,
  StatusRequest,
} from '../messages.ts';
import type { Subsystem } from '../subsystem.ts';

/** `swarmkit: dispatcher.go, nodes.go` */
const HEARTBEAT_EPSILON: Micros = milliseconds(500);
const GRACE_PERIODS = 3;
const GRACE_PERIODS_UNKNOWN = 6;
/** With a heartbeat period this long, a node can be gone for a long time before a heartbeat is overdue. */
const LONG_PERIOD: Micros = seconds(10);
/** Reports are written on a fixed ticker, so a report waits half this interval on average. */
const STATUS_BATCH: Micros = milliseconds(100);
const ASSIGNMENT_BATCH: Micros = milliseconds(100);
const RATE_LIMIT_COUNT = 3;
const RATE_LIMIT_WINDOW: Micros = seconds(8);
/** The tasks of a node that is down for this long are orphaned. */
const ORPHAN_TIMEOUT: Micros = seconds(24 * 3600);

interface Session {
  id: string;
  /** The agent's host, and the manager that relays for it. */
  agent: Relayed;
  /** The timestamp of the request that opened the session. */
  asked: Micros;
  /** False until its node has been written as Ready. */
  registered: boolean;
  /** The time of the last heartbeat, or of the session's start. */
  heardAt: Micros;
  expiresAt: Micros;
  /** The timer that checks for expiry. It never fires later than `expiresAt`. */
  expiryTimer: { timer: number; at: Micros } | null;
  /** The objects last sent to the agent, by id. */
  tasks: Map<string, Task>;
  secrets: Map<string, Secret>;
  configs: Map<string, Config>;
  /** True if a batch of assignments is scheduled. */
  batching: boolean;
  /** The cause of each task change in the next batch. */
  causes: Map<string, EventId>;
}

interface DispatcherState {
  sessions: Record<string, Session>;
  /** Reports that wait for the next batch. */
  reports: { nodeId: string; taskId: string; status: TaskStatus; cause: EventId }[];
  flushing: boolean;
  /** When the ticker started. */
  startedAt: Micros;
  /** For each node known at the start, the deadline for registering again. */
  awaited: Record<string, Micros>;
  /** Per node that has gone down: the timer that orphans its tasks. */
  orphanTimers: Record<string, number>;
  /** Per node: its last registration, and the number of attempts in quick succession. */
  registrations: Record<string, { at: Micros; attempts: number }>;
}

type DispatcherWrite =
  | { type: 'register'; nodeId: string; session: string; request: SessionRequest }
  | { type: 'down'; nodeId: string; ifUnknown: boolean }
  | { type: 'unknown' }
  | { type: 'orphan'; nodeId: string }
  | { type: 'reports' };

export class Dispatcher implements Subsystem<DispatcherState> {
  readonly name = 'dispatcher';
  readonly state: DispatcherState;
  private readonly context: ManagerContext;

  constructor(context: ManagerContext, state?: DispatcherState) {
    this.context = context;
    this.state = state ?? {
      sessions: {},
      reports: [],
      flushing: false,
      startedAt: context.now,
      awaited: {},
      orphanTimers: {},
      registrations: {},
    };
  }

  /** Gives every node that is not down a deadline to register with this leader, and marks it Unknown until then. */
  start(): void {
    let hasNodesToMark = false;
    for (const node of this.context.store.all('node')) {
      if (node.status.state === 'down') this.countDownToOrphans(node.id);
      else {
        hasNodesToMark ||= node.description !== null;
        const grace = this.drawPeriod() * GRACE_PERIODS_UNKNOWN;
        this.state.awaited[node.id] = this.context.now + grace;
        this.context.schedule(this.name, grace, 'unknown-expired', node.id);
      }
    }
    if (hasNodesToMark) this.requestWrite({ type: 'unknown' });
  }

  /** `dispatcher.go Stop`: sessions end, and agents look for the next leader's dispatcher. */
  stop(): void {
    for (const { id, agent } of Object.values(this.state.sessions)) this.refuse(agent, 'dispatcher is stopped', id);
  }

  receive(kind: ManagerMessageKind, payload: unknown): void {
    if (kind === 'dispatcher.session') this.openSession(payload as SessionRequest);
    else if (kind === 'dispatcher.heartbeat') this.heartbeat(payload as HeartbeatRequest);
    else if (kind === 'dispatcher.status') this.status(payload as StatusRequest);
  }

  onCommit(events: readonly StoreEvent[]): void {
    for (const event of events) {
      if (event.kind === 'task') this.taskChanged(event.object, event.old, event.action === 'remove');
      else if (event.kind === 'node') this.nodeChanged(event);
      else if (event.kind === 'cluster') this.clusterChanged(event);
    }
  }

  /** Where a node's agent is, while it has a session. */
  agentOf(nodeId: string): Relayed | null {
    return this.state.sessions[nodeId]?.agent ?? null;
  }

  /**
   * Returns, by this manager's clock, when an overdue node was last heard from and when it will be marked down. Returns
   * null while its heartbeats arrive.
   */
  silenceOf(nodeId: string): Silence | null {
    const { now } = this.context;
    const session = this.state.sessions[nodeId];
    const [heardAt, downAt, periods] = session
      ? [session.heardAt, session.expiresAt, GRACE_PERIODS]
      : [this.state.startedAt, this.state.awaited[nodeId] ?? 0, GRACE_PERIODS_UNKNOWN];
    const isOverdue = now - heardAt > (downAt - heardAt) / periods + HEARTBEAT_EPSILON;
    return isOverdue && downAt > now ? { heardAt, downAt, periods } : null;
  }

  /** Reports the heartbeats that are overdue, or with a long period, all that are expected. */
  waits(): Wait[] {
    const waits: Wait[] = [];
    for (const node of this.context.store.all('node')) {
      if (node.status.state === 'down' || !node.description) continue;
      const session = this.state.sessions[node.id];
      const isRare = session && session.expiresAt - session.heardAt >= GRACE_PERIODS * LONG_PERIOD;
      const silence = isRare ? { heardAt: session.heardAt, downAt: session.expiresAt } : this.silenceOf(node.id);
      if (!silence) continue;
      const times = { since: silence.heardAt, until: silence.downAt };
      waits.push({ ...aboutNode(node), ...times, reason: 'heartbeat', count: 1, setting: this.heartbeatSetting() });
    }
    return waits;
  }

  private heartbeatSetting(): Setting {
    return settingOf('dispatcher-heartbeat', '', durationValue(this.period()));
  }

  /** Sends the new list of managers to the agents after a Raft membership change. */
  membersChanged(): void {
    this.notifyAll();
  }

  /** Notifies the agents of a new root certificate or new network keys. */
  private clusterChanged({ object: now, old: before }: StoreEvent<'cluster'>): void {
    if (!before) return;
    if (before.rootCa !== now.rootCa || before.networkBootstrapKeys !== now.networkBootstrapKeys) this.notifyAll();
  }

  private notifyAll(): void {
    for (const nodeId in this.state.sessions) {
      const node = this.context.store.get('node', nodeId);
      if (node && this.state.sessions[nodeId]!.registered) this.sendSessionMessage(nodeId, node, false);
    }
  }

  timer(kind: string, data: unknown): void {
    const nodeId = data as string;
    switch (kind) {
      case 'expire':
        return this.expire(nodeId);
      case 'unknown-expired':
        if (this.state.sessions[nodeId]) return;
        this.traceNotRegistered(nodeId);
        return this.requestWrite({ type: 'down', nodeId, ifUnknown: true });
      case 'assign':
        return this.sendIncremental(nodeId);
      case 'flush':
        this.state.flushing = false;
        return this.requestWrite({ type: 'reports' });
      case 'orphan':
        delete this.state.orphanTimers[nodeId];
        if (this.context.store.get('node', nodeId)?.status.state === 'down')
          this.requestWrite({ type: 'orphan', nodeId });
        return;
    }
  }

  write(transaction: Transaction, data: unknown): void {
    const write = data as DispatcherWrite;
    switch (write.type) {
      case 'register':
        return this.writeRegistration(transaction, write.nodeId, write.request);
      case 'down':
        return this.writeDown(transaction, write.nodeId, write.ifUnknown);
      case 'unknown':
        for (const node of transaction.all('node')) {
          if (node.status.state === 'down' || node.description === null || this.state.sessions[node.id]) continue;
          const message = 'Node moved to "unknown" state due to leadership change in cluster';
          transaction.update({ ...node, status: { ...node.status, state: 'unknown', message } });
        }
        return;
      case 'orphan':
        return this.writeOrphans(transaction, write.nodeId);
      case 'reports':
        return this.writeReports(transaction);
    }
  }

  written(data: unknown, ok: boolean): void {
    const write = data as DispatcherWrite;
    if (write.type !== 'register' || !ok) return;
    const session = this.state.sessions[write.nodeId];
    const node = this.context.store.get('node', write.nodeId);
    if (!session || session.id !== write.session || !node) return;
    session.registered = true;
    this.sendSessionMessage(write.nodeId, node, true);
    this.sendComplete(write.nodeId, session);
  }

  // ---- sessions

  private openSession(request: SessionRequest): void {
    const { nodeId } = request;
    const node = this.context.store.get('node', nodeId);
    const agent: Relayed =
      request.via === undefined ? { origin: request.origin } : { origin: request.origin, via: request.via };
    if (!node) return this.refuse(agent, 'node not registered');
    if (node.certificate.expiresAt <= this.context.wallClock)
      return this.refuse(agent, 'remote error: tls: expired certificate');
    if (this.isRateLimited(nodeId))
      return this.refuse(agent, `node ${nodeId} exceeded rate limit count of registrations`);
    const session: Session = {
      id: this.context.newId(),
      agent,
      asked: request.asked,
      registered: false,
      heardAt: this.context.now,
      expiresAt: this.context.now + this.drawPeriod() * GRACE_PERIODS,
      expiryTimer: this.state.sessions[nodeId]?.expiryTimer ?? null,
      tasks: new Map(),
      secrets: new Map(),
      configs: new Map(),
      batching: false,
      causes: new Map(),
    };
    this.state.sessions[nodeId] = session;
    this.watchExpiry(nodeId, session);
    this.requestWrite({ type: 'register', nodeId, session: session.id, request });
  }

  /**
   * `nodes.go CheckRateLimit`: the first registration does not count as an attempt. A rejected one counts, but does not
   * extend the ban.
   */
  private isRateLimited(nodeId: string): boolean {
    const { now } = this.context;
    const last = this.state.registrations[nodeId];
    const attempts = !last ? 0 : (now - last.at > RATE_LIMIT_WINDOW ? 0 : last.attempts) + 1;
    const isTooMany = attempts > RATE_LIMIT_COUNT;
    this.state.registrations[nodeId] = { at: isTooMany ? last!.at : now, attempts };
    return isTooMany;
  }

  private heartbeat(request: HeartbeatRequest): void {
    const session = this.state.sessions[request.nodeId];
    if (!session || session.id !== request.sessionId) return this.refuse(request, 'session invalid', request.sessionId);
    if (!this.context.store.get('node', request.nodeId)) {
      delete this.state.sessions[request.nodeId];
      return this.refuse(session.agent, 'node removed', session.id);
    }
    const period = this.drawPeriod();
    session.heardAt = this.context.now;
    session.expiresAt = this.context.now + period * GRACE_PERIODS;
    this.watchExpiry(request.nodeId, session);
    this.context.answer(session.agent, 'dispatcher.heartbeat-reply', { sessionId: session.id, period });
  }

  private refuse(to: Relayed, message: string, sessionId = ''): void {
    this.context.answer(to, 'dispatcher.refusal', { sessionId, message });
  }

  /** One timer serves several heartbeats. It is reset only if the period has become shorter. */
  private watchExpiry(nodeId: string, session: Session): void {
    const { expiryTimer, expiresAt: at } = session;
    if (expiryTimer && expiryTimer.at <= at) return;
    if (expiryTimer) this.context.cancel(expiryTimer.timer);
    session.expiryTimer = { at, timer: this.context.schedule(this.name, at - this.context.now, 'expire', nodeId) };
  }

  /** The 24 hours restart each time the node goes down. `dispatcher.go markNodeNotReady` */
  private countDownToOrphans(nodeId: string): void {
    const { orphanTimers } = this.state;
    this.context.cancel(orphanTimers[nodeId] ?? 0);
    orphanTimers[nodeId] = this.context.schedule(this.name, ORPHAN_TIMEOUT, 'orphan', nodeId);
  }

  /** Marks the node as down, unless a heartbeat has arrived since the timer was set. */
  private expire(nodeId: string): void {
    const session = this.state.sessions[nodeId];
    if (!session) return;
    session.expiryTimer = null;
    if (session.expiresAt > this.context.now) return this.watchExpiry(nodeId, session);
    delete this.state.sessions[nodeId];
    if (!this.context.store.get('node', nodeId)) return;
    this.traceSilence(nodeId, session.agent.origin, session.heardAt, false);
    this.requestWrite({ type: 'down', nodeId, ifUnknown: false });
  }

  /** Traces that a node known to the previous leader has not registered in time. */
  private traceNotRegistered(nodeId: string): void {
    const { context } = this;
    const hostname = context.store.get('node', nodeId)?.description?.hostname;
    if (hostname === undefined || context.store.get('node', nodeId)?.status.state !== 'unknown') return;
    this.traceSilence(nodeId, hostname, this.state.startedAt, true);
  }

  private traceSilence(nodeId: string, hostname: string, since: Micros, afterElection: boolean): void {
    const { context } = this;
    // A manager's agent reports to its own manager, which has to follow the leader.
    const traffic = context.store.get('node', nodeId)?.role === 'manager' ? 'raft' : 'agent';
    const payload = {
      hostname,
      periods: afterElection ? GRACE_PERIODS_UNKNOWN : GRACE_PERIODS,
      period: this.period(),
      waited: context.now - since,
      afterElection,
      fault: context.faultOf(hostname, traffic, since),
      ...(context.clockRate !== 1 && { isClockWrong: true as const }),
    };
    context.begin(
      'node.silent',
      [`node:${nodeId}`, `machine:${hostname}`],
      payload,
      context.silenceOf(hostname) || context.cause,
    );
    const node = context.store.get('node', nodeId);
    if (node)
      context.decided({ ...aboutNode(node), outcome: 'marked-down', setting: this.heartbeatSetting(), specVersion: 0 });
  }

  /** Draws the next heartbeat period: 5 s (or the cluster's setting), plus or minus half a second. */
  private drawPeriod(): Micros {
    return this.period() + this.context.random('dispatcher').between(-HEARTBEAT_EPSILON, HEARTBEAT_EPSILON);
  }

  private period(): Micros {
    return theCluster(this.context.store)?.spec.dispatcherHeartbeat || DEFAULT_CLUSTER_SPEC.dispatcherHeartbeat;
  }

  // ---- messages to agents

  private sendSessionMessage(nodeId: string, node: Node, first: boolean): void {
    const session = this.state.sessions[nodeId];
    const cluster = theCluster(this.context.store);
    if (!session || !cluster) return;
    const managers = this.context.members().map(({ nodeId: id, address }) => ({ nodeId: id, address }));
    this.context.answer(session.agent, 'dispatcher.session-message', {
      sessionId: session.id,
      node,
      managers,
      rootCa: cluster.rootCa,
      networkKeys: cluster.networkBootstrapKeys ?? [],
      dataPathPort: cluster.dataPathPort,
      networks: this.networksOf(node),
      first,
      asked: session.asked,
    });
  }

  private nodeChanged({ action, object: node, old }: StoreEvent<'node'>): void {
    const session = this.state.sessions[node.id];
    // The streams to the agent stay open until its next heartbeat, so it still learns that its tasks are to be shut
    // down.
    if (action === 'remove') return;
    if (old && old.status.state !== 'down' && node.status.state === 'down') this.countDownToOrphans(node.id);
    const concernsAgent =
      old &&
      (old.spec !== node.spec ||
        old.role !== node.role ||
        old.attachments !== node.attachments ||
        old.certificate.state !== node.certificate.state);
    if (session?.registered && concernsAgent) this.sendSessionMessage(node.id, node, false);
  }

  /** The ingress network, and those that the node has an address on. */
  private networksOf(node: Node): Network[] {
    return [...this.context.store.all('network')].filter(
      (network) => network.spec.ingress || node.attachments[network.id] !== undefined,
    );
  }

  private taskChanged(task: Task, old: Task | undefined, removed: boolean): void {
    const session = this.state.sessions[task.nodeId];
    if (!session?.registered) return;
    if (task.status.state < TaskState.assigned) return;
    // A change that the agent reported itself is not sent back to it.
    if (!removed && old && sameForAgent(old, task) && session.tasks.has(task.id) && !freesFiles(old, task)) return;
    session.causes.set(task.id, this.context.cause);
    if (session.batching) return;
    session.batching = true;
    this.context.schedule(this.name, ASSIGNMENT_BATCH, 'assign', task.nodeId);
  }

  private sendComplete(nodeId: string, session: Session): void {
    session.tasks.clear();
    session.secrets.clear();
    session.configs.clear();
    this.sendAssignments(session, 'complete', this.difference(nodeId, session));
  }

  private sendIncremental(nodeId: string): void {
    const session = this.state.sessions[nodeId];
    if (!session) return;
    session.batching = false;
    if (!session.registered) return;
    const all = this.difference(nodeId, session);
    const changes = this.context.store.get('node', nodeId) ? all : all.filter(isEnding);
    if (changes.length > 0) this.sendAssignments(session, 'incremental', changes);
  }

  private sendAssignments({ id, agent }: Session, type: Assignments['type'], changes: readonly Assignment[]): void {
    const label = { note: String(changes.length) };
    this.context.answer(agent, 'dispatcher.assignments', { sessionId: id, type, changes }, label);
  }

  /** Returns the assignment changes that bring the agent up to date with the store, and records them as sent. */
  private difference(nodeId: string, session: Session): Assignment[] {
    const { store } = this.context;
    const tasks = new Map<string, Task>();
    const secrets = new Map<string, Secret>();
    const configs = new Map<string, Config>();
    for (const task of store.tasksOfNode(nodeId)) {
      if (task.status.state < TaskState.assigned) continue;
      tasks.set(task.id, task);
      // A task keeps its secrets and configs until it has ended, whatever its desired state.
      if (task.status.state > TaskState.running) continue;
      for (const { id } of task.spec.container.secrets) {
        const secret = store.get('secret', id);
        if (secret) secrets.set(id, secret);
      }
      for (const { id } of task.spec.container.configs) {
        const config = store.get('config', id);
        if (config) configs.set(id, config);
      }
    }
    const changes: Assignment[] = [];
    for (const [id, secret] of secrets)
      if (session.secrets.get(id) !== secret) changes.push({ action: 'update', secret });
    for (const [id, config] of configs)
      if (session.configs.get(id) !== config) changes.push({ action: 'update', config });
    for (const [id, task] of tasks) {
      const lastSent = session.tasks.get(id);
      if (!lastSent || (lastSent !== task && !sameForAgent(lastSent, task)))
        changes.push({ action: 'update', task, cause: session.causes.get(id) ?? this.context.cause });
    }
    for (const id of session.tasks.keys()) if (!tasks.has(id)) changes.push({ action: 'remove', taskId: id });
    for (const id of session.secrets.keys()) if (!secrets.has(id)) changes.push({ action: 'remove', secretId: id });
    for (const id of session.configs.keys()) if (!configs.has(id)) changes.push({ action: 'remove', configId: id });
    session.causes.clear();
    session.tasks = tasks;
    session.secrets = secrets;
    session.configs = configs;
    return changes;
  }

  // ---- status reports

  private status(request: StatusRequest): void {
    const session = this.state.sessions[request.nodeId];
    if (!session || session.id !== request.sessionId) return this.refuse(request, 'session invalid', request.sessionId);
    for (const update of request.updates) this.state.reports.push({ nodeId: request.nodeId, ...update });
    if (this.state.flushing) return;
    this.state.flushing = true;
    const sinceTick = (this.context.now - this.state.startedAt) % STATUS_BATCH;
    this.context.schedule(this.name, STATUS_BATCH - sinceTick, 'flush');
  }

  private writeReports(transaction: Transaction): void {
    const reports = this.state.reports;
    this.state.reports = [];
    for (const { nodeId, taskId, status, cause } of reports) {
      const task = transaction.get('task', taskId);
      // Ignores a report for a deleted task or another node's task, and one that moves the state backwards.
      if (!task || task.nodeId !== nodeId || status.state < task.status.state) continue;
      this.context.attribute(`task:${taskId}`, cause);
      const applied = { appliedBy: this.context.nodeId, appliedAt: transaction.now };
      transaction.update({ ...task, status: { ...status, ...applied } });
    }
  }

  private writeRegistration(transaction: Transaction, nodeId: string, request: SessionRequest): void {
    const node = transaction.get('node', nodeId);
    if (!node) return;
    this.context.attribute(`node:${nodeId}`, this.context.cause);
    transaction.update({
      ...node,
      description: request.description,
      status: { state: 'ready', message: '', address: request.address },
    });
  }

  private writeDown(transaction: Transaction, nodeId: string, ifUnknown: boolean): void {
    const node = transaction.get('node', nodeId);
    if (!node || node.status.state === 'down' || this.state.sessions[nodeId]) return;
    if (ifUnknown && node.status.state !== 'unknown') return;
    this.context.attribute(`node:${nodeId}`, this.context.cause);
    const message = ifUnknown ? 'heartbeat failure for node in "unknown" state' : 'heartbeat failure';
    transaction.update({ ...node, status: { ...node.status, state: 'down', message } });
  }

  private writeOrphans(transaction: Transaction, nodeId: string): void {
    for (const task of transaction.tasksOfNode(nodeId)) {
      const { state } = task.status;
      if (state < TaskState.assigned || state > TaskState.running) continue;
      transaction.update({
        ...task,
        status: { ...task.status, state: TaskState.orphaned, timestamp: this.context.wallClock },
      });
    }
  }

  private requestWrite(write: DispatcherWrite): void {
    this.context.requestWrite(this.name, write);
  }
}

/**
 * Returns true if the task has just ended, which releases its secrets and configs. `assignments.go
 * releaseTaskDependencies`
 */
function freesFiles(old: Task, task: Task): boolean {
  const { secrets, configs } = task.spec.container;
  const ended = old.status.state <= TaskState.running && task.status.state > TaskState.running;
  return ended && (secrets.length > 0 || configs.length > 0);
}

/** Returns true if the tasks differ in nothing that an agent acts on. `swarmkit: api/equality TasksEqualStable`. */
function sameForAgent(a: Task, b: Task): boolean {
  return (
    a.desiredState === b.desiredState &&
    a.spec === b.spec &&
    a.nodeId === b.nodeId &&
    a.networks === b.networks &&
    a.endpoint === b.endpoint &&
    a.assignedGeneric === b.assignedGeneric
  );
}

/** A removed node receives only the changes that end its assignments. */
function isEnding(change: Assignment): boolean {
  if (change.action === 'remove') return true;
  return 'task' in change && change.task !== undefined && change.task.desiredState >= TaskState.shutdown;
}
