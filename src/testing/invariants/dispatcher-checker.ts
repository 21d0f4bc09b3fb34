/**
 * N7, N8, S14: checks each message between managers and agents. A secret or config goes only to a node whose task needs
 * it, and arrives before that task is prepared. A task goes to its own node, a removed node gets no session, and a
 * certificate has the role in the store.
 * Source: `design/task_model.md`, `manager/dispatcher`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { Machine } from '../../engine/machine.ts';
import type {
  Assignments,
  CertificateReply,
  CertificateRequest,
  SessionMessage,
  StatusRequest,
} from '../../engine/manager/messages.ts';
import { type Cluster as Swarm, type Task, TaskState } from '../../engine/store/objects.ts';
import { SentTasks } from './agent-sync-checker.ts';
import type { CommittedHistory } from './committed-history.ts';
import type { RunningManagers } from './running-managers.ts';
import { taskViolation } from './task-checker.ts';
import { Violation } from './violation.ts';

const ASSIGNED = 192;
const PREPARING = 320;
const RUNNING = 512;

export class DispatcherChecker {
  private readonly cluster: Cluster;
  private readonly runningManagers: RunningManagers;
  private readonly history: CommittedHistory;
  private readonly tasks = new SentTasks();
  /**
   * The role of every current and former join token. The next field is the swarm object that they were last read from.
   */
  private readonly tokens = new Map<string, string>();
  private swarm: Swarm | undefined;
  /** The entry index at which `swarm` was read. */
  private written = -1;
  /** The tokens in each machine's join requests, until it has joined. */
  private readonly asked = new Map<string, Set<string>>();
  /**
   * Tasks that daemons restored from disk at startup. Their secrets and configs are not persisted and arrive after the
   * first report.
   */
  private readonly resumed = new Set<string>();
  /** Leader messages that were relayed through another manager. */
  private readonly relayed = new WeakSet<object>();

  constructor(cluster: Cluster, runningManagers: RunningManagers, history: CommittedHistory) {
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    this.history = history;
    cluster.kernel.onEventOf('daemon.started', ({ machine }) => {
      const saved = cluster.hardware.machine(machine!).disk.durable['agent.tasks'] as { task: Task }[] | undefined;
      for (const { task } of saved ?? []) this.resumed.add(task.id);
    });
  }

  /** Call after every event. */
  observe(): void {
    if (this.written !== this.history.written) this.noteTokens();
    for (const envelope of this.runningManagers.sent) this.checkMessage(envelope);
  }

  private noteTokens(): void {
    this.written = this.history.written;
    const [swarm] = this.history.tables.cluster.values();
    if (swarm === this.swarm) return;
    this.swarm = swarm;
    for (const [role, token] of Object.entries(swarm?.joinTokens ?? {})) this.tokens.set(token, role);
  }

  private checkMessage({ kind, from, to, payload }: Envelope): void {
    if (kind.startsWith('relay.')) {
      const inner = payload as { to: string; payload: object };
      this.sentTasks(kind.slice('relay.'.length), from, inner.to, inner.payload);
      this.relayed.add(inner.payload);
    } else if (kind === 'ca.request') this.askedFor(payload as CertificateRequest);
    else if (kind === 'dispatcher.status') this.reported(from, payload as StatusRequest);
    else if (kind === 'dispatcher.assignments' || kind === 'dispatcher.session-message' || kind === 'ca.reply')
      this.sentTasks(kind, from, to, payload);
  }

  // ---- what managers tell

  private sentTasks(kind: string, from: string, to: string, payload: unknown): void {
    const manager = this.cluster.machine(from);
    // A manager that only relays a message is not responsible for it, even if it believes that it leads.
    if (!manager?.swarm.state.manager?.leading || this.relayed.has(payload as object)) return;
    if (kind === 'dispatcher.assignments') this.assigned(manager, to, payload as Assignments);
    else if (kind === 'dispatcher.session-message') this.session(manager, to, payload as SessionMessage);
    else if (kind === 'ca.reply') this.certified(manager, to, payload as CertificateReply);
  }

  private assigned(manager: Machine, to: string, { changes, sessionId, type }: Assignments): void {
    const nodeId = this.nodeOfSession(manager, sessionId);
    if (nodeId === null) throw new Violation('N8 sessions', `${to} is given tasks in a session that is not known`);
    const { tables } = manager.swarm.state.manager!.store;
    // Until its next heartbeat, a node still receives updates of the tasks that it has.
    const isEnd = (change: Assignments['changes'][number]): boolean =>
      change.action === 'remove' || ('task' in change && change.task!.desiredState >= TaskState.shutdown);
    if (!tables.node.has(nodeId) && !changes.every(isEnd))
      throw new Violation('N8 sessions', `${to} is given tasks, its node was removed`);
    this.tasks.record(to, { sessionId, type, changes });
    let needed: Set<string> | null = null;
    if (type === 'complete') checkComplete(to, nodeId, changes, tables.task.values());
    for (const change of changes) {
      if (change.action === 'remove') continue;
      if ('task' in change) {
        if (change.task.nodeId !== nodeId)
          throw taskViolation('S14 tasks go to their node', change.task, `is sent to ${to}`);
        if (change.task.status.state < ASSIGNED)
          throw taskViolation('S14 tasks go to their node', change.task, `is sent to ${to} before it is assigned`);
        continue;
      }
      const file = 'secret' in change ? change.secret : change.config;
      needed ??= filesNeeded(tables.task.values(), nodeId);
      if (!needed.has(file.id))
        throw new Violation(
          'N7 files only where needed',
          `${to} is sent ${file.kind} ${file.spec.annotations.name}, which no task there needs`,
        );
    }
  }

  private nodeOfSession(manager: Machine, sessionId: string): string | null {
    const dispatcher = manager.swarm.state.manager!.leading!.subsystems.dispatcher as
      | { sessions: Record<string, { id: string }> }
      | undefined;
    for (const nodeId in dispatcher?.sessions) if (dispatcher.sessions[nodeId]!.id === sessionId) return nodeId;
    return null;
  }

  private session(manager: Machine, to: string, { node, first }: SessionMessage): void {
    const stored = manager.swarm.state.manager!.store.tables.node.get(node.id);
    // Node updates may arrive late, because a removed node's session ends only with its next heartbeat.
    if (!first) return;
    if (!stored) throw new Violation('N8 sessions', `${to} is given a session, its node was removed`);
    if (stored.role !== node.role) throw new Violation('N8 sessions', `${to} is told that it is a ${node.role}`);
  }

  private askedFor({ hostname, nodeId, token }: CertificateRequest): void {
    if (nodeId !== '') return;
    const tokens = this.asked.get(hostname);
    if (tokens) tokens.add(token);
    else this.asked.set(hostname, new Set([token]));
  }

  private certified(manager: Machine, to: string, reply: CertificateReply): void {
    if (!reply.ok) return;
    const node = manager.swarm.state.manager!.store.tables.node.get(reply.nodeId);
    if (!node) throw new Violation('N8 certificates', `a certificate is given to ${reply.nodeId}, which was removed`);
    if (node.certificate.role !== reply.role)
      throw new Violation('N8 certificates', `${node.description?.hostname} gets a certificate as ${reply.role}`);
    const tokens = this.asked.get(to);
    // A node that has registered before is only renewing its certificate.
    if (!tokens || node.description) return;
    this.asked.delete(to);
    if (![...tokens].some((token) => this.tokens.get(token) === reply.role))
      throw new Violation('N8 roles', `${to} joins by the token of another role, and becomes a ${reply.role}`);
  }

  // ---- what agents report

  private reported(from: string, { updates }: StatusRequest): void {
    const machine = this.cluster.machine(from);
    const agent = machine?.swarm.state.agent;
    if (!machine || !agent) return;
    for (const { taskId, status } of updates) {
      const run = agent.tasks.get(taskId);
      const task = run?.task;
      // A task that is being removed may have lost its files already.
      if (!task || run.removing || status.state < PREPARING || status.state > RUNNING || task.desiredState > RUNNING)
        continue;
      const { tables } = this.history;
      // So may a task that the constraint enforcer rejected before its agent was told.
      if ((tables.task.get(taskId)?.status.state ?? 0) > RUNNING) continue;
      const { secrets, configs } = task.spec.container;
      // A rollback may ask for files that were deleted meanwhile.
      const missing =
        secrets.find(({ id }) => tables.secret.has(id) && !agent.secrets[id])?.name ??
        configs.find(({ id }) => tables.config.has(id) && !agent.configs[id])?.name;
      if (missing !== undefined && !this.resumed.has(taskId))
        throw taskViolation('N7 files before tasks', task, `is prepared on ${from}, where ${missing} is not`);
      if (status.state === RUNNING && agent.tasks.get(taskId)!.status.state === RUNNING)
        this.checkInterfaces(machine, task);
    }
  }

  private checkInterfaces({ name, network }: Machine, task: Task): void {
    for (const sandbox of network.state.sandboxes.values()) {
      if (sandbox.task !== task.id) continue;
      for (const { networkId, addresses } of task.networks) {
        const [address] = addresses;
        if (address === undefined) continue;
        const made = sandbox.interfaces.find((one) => one.network === networkId);
        if (made?.address !== address.split('/')[0])
          throw taskViolation('N7 networks before tasks', task, `runs on ${name} without its address ${address}`);
      }
    }
  }
}

/** Checks that a session's first assignment message contains everything that the node needs. */
function checkComplete(to: string, nodeId: string, changes: Assignments['changes'], tasks: Iterable<Task>): void {
  const told = new Set(changes.map((change) => ('task' in change ? change.task.id : '')));
  for (const task of tasks)
    if (task.nodeId === nodeId && task.status.state >= ASSIGNED && !told.has(task.id))
      throw taskViolation(
        'S14 agents are told all',
        task,
        `is missing in what ${to} is told at the start of its session`,
      );
}

/** Returns the ids of the secrets and configs that a node's live tasks need. */
export function filesNeeded(tasks: Iterable<Task>, nodeId: string): Set<string> {
  const needed = new Set<string>();
  for (const task of tasks) {
    if (task.nodeId !== nodeId || task.status.state > RUNNING) continue;
    for (const { id } of task.spec.container.secrets) needed.add(id);
    for (const { id } of task.spec.container.configs) needed.add(id);
  }
  return needed;
}
