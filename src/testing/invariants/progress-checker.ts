/**
 * S13 at all times: an idle leader has no work left. Work that depends only on the store is done within seconds: tasks
 * that fit get a node, tasks on lost nodes are shut down, replicated and global services get their slots, removals
 * finish and roles change. Delayed work is done once its delay is over.
 *
 * The check runs every second. Work that is still pending after several seconds under a continuously idle leader is a
 * violation.
 * Source: `design/orchestrators.md`, `design/task_model.md`, `design/scheduler.md`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import { hasEndpoint, isFull, networksOfNode, vipNetworks } from './address-checker.ts';
import type { CommittedHistory } from './committed-history.ts';
import {
  differsFromSpec,
  isInUnequalGroup,
  isMidUpdate,
  isUnschedulable,
  portTaken,
  slotsOf,
  subnetTaken,
} from './convergence-checker.ts';
import { type Wait, waitOfUpdate, waitToStart } from './deadline-rules.ts';
import { isIdle } from './heartbeat-checker.ts';
import { occupants, unsatisfied, whyUnfit } from './placement-rules.ts';
import type { RejectionChecker } from './rejection-checker.ts';
import type { SlotLedger } from './slot-ledger.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
const NEW = 0;
const PENDING = 64;
const ASSIGNED = 192;
const RUNNING = 512;
const COMPLETE = 576;
const REMOVE = 800;
/** The scheduler batches for up to 1 s and the reaper for 250 ms. Role changes are retried every 5 s. */
const SOON = 4 * SECOND;
const CHECK_INTERVAL = SECOND;

/** Pending work that follows from the committed state. */
interface Duty {
  readonly key: string;
  readonly what: string;
  /** The time at which the work becomes due. The next field gives a delay instead. */
  readonly until?: Micros;
  readonly longest?: Micros;
}

export class ProgressChecker {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  private readonly rejections: RejectionChecker;
  private nextCheck: Micros = 0;
  /** The term of the leader that owes the work. */
  private term = 0;
  private since = new Map<string, Micros>();
  /**
   * The last term with a leadership transfer. Raft drops proposals during a transfer, and only the next leader repeats
   * them.
   */
  private lastTransferTerm = 0;
  /** The pending work, cached until the next write. */
  private known: { written: number; duties: readonly Duty[] } | null = null;

  constructor(cluster: Cluster, history: CommittedHistory, ledger: SlotLedger, verdicts: RejectionChecker) {
    this.cluster = cluster;
    this.history = history;
    this.ledger = ledger;
    this.rejections = verdicts;
    // If everything else was frozen too, no event ran and no check saw the freeze.
    cluster.kernel.onEventOf('daemon.resumed', () => this.since.clear());
  }

  /** Call after every event. */
  observe(): void {
    const { now } = this.cluster;
    if (now < this.nextCheck) return;
    this.nextCheck = now + CHECK_INTERVAL;
    const leader = this.idleLeader();
    const term = leader?.swarm.state.manager?.leading?.term ?? 0;
    if (term !== this.term || !leader) {
      this.since = new Map();
      this.known = null;
    }
    this.term = term;
    if (leader) this.check(now, term);
  }

  /** Returns the only leader if it has applied all committed entries and is idle. */
  private idleLeader(): Machine | null {
    const { machines, kernel } = this.cluster;
    const leaders = machines.filter(({ swarm }) => swarm.state.manager?.leading);
    const [leader] = leaders;
    if (leaders.length !== 1 || !leader) return null;
    const { term, leadTransferee } = leader.swarm.state.manager!.raftNode.raft;
    if (leadTransferee !== null) this.lastTransferTerm = term;
    if (term === this.lastTransferTerm || kernel.isFrozen(leader.name) || !isIdle(leader)) return null;
    return leader.swarm.state.manager!.store.version === this.history.written ? leader : null;
  }

  private check(now: Micros, term: number): void {
    const { written } = this.history;
    if (this.known?.written !== written) this.known = { written, duties: [...this.duties(term)] };
    const seen = new Map<string, Micros>();
    for (const { key, what, until, longest } of this.known.duties) {
      if ((until !== undefined || longest !== undefined) && !this.history.hasCorrectClocks) continue;
      const since = this.since.get(key) ?? now;
      seen.set(key, since);
      if (now - Math.max(since + (longest ?? 0), until ?? 0) >= SOON)
        throw new Violation('S13 nothing is forgotten', `${what}, for ${(now - since) / SECOND} s`);
    }
    this.since = seen;
  }

  private *duties(term: number): Generator<Duty> {
    const { tables } = this.history;
    for (const task of tables.task.values()) {
      const work = this.dutyToTask(task, tables.service.get(task.serviceId));
      if (work) yield dutyTo(task, { what: work });
      const wait = waitToStart(this.history, this.ledger, task, term);
      if (wait) yield dutyTo(task, wait);
    }
    for (const service of tables.service.values()) {
      const work = this.dutyToService(service);
      if (work) yield dutyTo(service, { what: work });
      const wait = !this.ledger.mayOverlap(service.id) && waitOfUpdate(this.history, service);
      if (wait) yield dutyTo(service, wait);
    }
    for (const network of tables.network.values())
      if (!network.allocated && !subnetTaken(this.history, network))
        yield { key: network.id, what: `network ${network.spec.annotations.name} has its addresses to get` };
    for (const node of tables.node.values()) {
      const what = this.dutyToNode(node) ?? this.rejections.pendingRejectionOn(node);
      if (what) yield { key: `${node.id} ${what}`, what: `node ${node.description?.hostname} ${what}` };
    }
    for (const node of tables.node.values())
      if (node.role === 'worker' && node.spec.desiredRole === 'manager')
        yield { key: node.id, what: `node ${node.description?.hostname} is to be a manager, and has not got the role` };
  }

  private dutyToTask(task: Task, service: Service | undefined): string | null {
    // The attachment task of a standalone container belongs to no service.
    if (task.spec.attachment) return null;
    const { state } = task.status;
    if (task.desiredState === REMOVE && (state < ASSIGNED || state > RUNNING))
      return 'is to be removed, and is still there';
    if (!service) return task.desiredState < REMOVE ? 'goes on without its service' : null;
    if (task.desiredState <= COMPLETE && state <= PENDING) return this.dutyToWaiting(task);
    const { kind } = service.spec.mode;
    const isFailed = task.jobIteration === service.jobIteration && state > COMPLETE;
    if (task.desiredState === COMPLETE && isFailed) return 'has failed, and is wanted still';
    if (task.desiredState !== RUNNING || (kind !== 'replicated' && kind !== 'global')) return null;
    if (state > RUNNING) return 'has ended, and is wanted still';
    if (this.missedUpdate(task, service)) return `is of version ${task.specVersion}, and no update is at work`;
    const node = this.history.tables.node.get(task.nodeId);
    if (task.nodeId === '') return null;
    if (!node || isLost(node)) return 'is wanted on a node that is lost or drained';
    // Tasks on a paused node are left alone.
    if (!isOpen(node)) return null;
    // Replicas are moved by the update that changed the constraints, which may be slow or paused. With start-first, the
    // old task stays if the new one fails.
    const isMoved = kind === 'global' || !(isMidUpdate(service) || this.ledger.mayOverlap(service.id));
    if (unsatisfied(service.spec.task.placement.constraints, node) && isMoved)
      return 'is wanted on a node that its service does not go to';
    return null;
  }

  private dutyToNode(node: Node): string | null {
    const { history } = this;
    const wanted = networksOfNode(history, node);
    const nameOf = (id: string): string => history.tables.network.get(id)?.spec.annotations.name ?? id;
    for (const id of wanted)
      if (!(id in node.attachments) && !isFull(history, history.tables.network.get(id)!))
        return `has an address on ${nameOf(id)} to get`;
    for (const id in node.attachments)
      if (!wanted.has(id)) return `has an address on ${nameOf(id)}, where it has nothing`;
    return null;
  }

  /**
   * Returns true if the service waits for a port that is taken, or for a network that is full, removed or without a
   * subnet.
   */
  private waitsForEndpoint(service: Service): boolean {
    const { history } = this;
    return (
      portTaken(history, service.id) ||
      [...vipNetworks(history, service)].some((id) => {
        const network = history.tables.network.get(id);
        return !network?.allocated || isFull(history, network);
      })
    );
  }

  /** Returns true if the task runs an outdated spec although no update is in progress. */
  private missedUpdate(task: Task, service: Service): boolean {
    const node = this.history.tables.node.get(task.nodeId);
    if (task.specVersion === service.specVersion || task.status.state !== RUNNING || !node || !isOpen(node))
      return false;
    // With start-first, the old task stays if the new one fails.
    return !isMidUpdate(service) && !this.ledger.mayOverlap(service.id) && differsFromSpec(task, service);
  }

  private dutyToWaiting(task: Task): string | null {
    const { history } = this;
    if (task.status.state === NEW) return isUnschedulable(history, task) ? null : 'has its addresses to get';
    if (isInUnequalGroup(history, task)) return null;
    const nodes = task.nodeId ? [history.tables.node.get(task.nodeId)] : history.tables.node.values();
    for (const node of nodes)
      if (node && whyUnfit(history, task, node) === null && this.isBelowMaxReplicas(task, node))
        return `fits on ${node.description?.hostname}, and waits`;
    // A global job's task is restarted on its node even if that node was removed, and then there is no node to filter.
    const isAsked = task.nodeId === '' || history.tables.node.has(task.nodeId);
    return isAsked && task.status.err === '' ? 'waits, and is not told why' : null;
  }

  /** Stopping tasks count towards the maximum replicas per node until they have ended. */
  private isBelowMaxReplicas({ serviceId, spec }: Task, node: Node): boolean {
    const { maxReplicas } = spec.placement;
    if (maxReplicas === 0) return true;
    let there = 0;
    for (const other of occupants(this.history, node.id)) if (other.serviceId === serviceId) there++;
    return there < maxReplicas;
  }

  private dutyToService(service: Service): string | null {
    const { mode, task } = service.spec;
    if (!hasEndpoint(this.history, service) && !this.waitsForEndpoint(service))
      return 'has its ports or virtual IPs to get';
    const slots = slotsOf(this.history, service);
    if (mode.kind === 'replicated') {
      const used = [...slots.values()].filter((tasks) =>
        tasks.some(({ desiredState }) => desiredState < REMOVE),
      ).length;
      const live = [...slots.values()].filter((tasks) =>
        tasks.some(({ desiredState }) => desiredState <= RUNNING),
      ).length;
      if (used < mode.replicas) return `has ${used} slots of ${mode.replicas}`;
      return live > mode.replicas ? `has ${live} slots that are to run, ${mode.replicas} are asked for` : null;
    }
    if (mode.kind === 'global')
      for (const node of this.history.tables.node.values())
        if (
          isOpen(node) &&
          !slots.has(node.id) &&
          !this.history.wasReapedWithoutHistory(service, node) &&
          unsatisfied(task.placement.constraints, node) === null
        )
          return `has no task on ${node.description?.hostname}`;
    if (mode.kind === 'replicated-job' && hasCompletionsToStart(service, [...this.history.tasksOfService(service.id)]))
      return `has completions left of ${mode.totalCompletions}, and room for another task`;
    if (mode.kind === 'global-job')
      for (const node of this.history.tables.node.values())
        if (
          this.wasThere(service, node) &&
          !slots.get(node.id)?.some((one) => one.jobIteration === service.jobIteration)
        )
          return `has not run on ${node.description?.hostname}`;
    for (const tasks of slots.values())
      for (const { jobIteration, desiredState, status } of tasks)
        if (
          jobIteration !== null &&
          jobIteration !== service.jobIteration &&
          status.state <= RUNNING &&
          desiredState <= COMPLETE
        )
          return `has tasks of iteration ${jobIteration}, it is at ${service.jobIteration}`;
    return null;
  }

  /** Returns true if the node has been able to take tasks since before the job started. */
  private wasThere(service: Service, node: Node): boolean {
    if (!isOpen(node) || unsatisfied(service.spec.task.placement.constraints, node) !== null) return false;
    return this.history.changedAt(node) < this.history.changedAt(service);
  }
}

function dutyTo(object: Task | Service, { what, until, longest }: Wait): Duty {
  const name =
    object.kind === 'task'
      ? `task ${object.id} (${object.serviceAnnotations.name}.${object.slot})`
      : `service ${object.spec.annotations.name}`;
  // The spec version is in the key so that the next update gets its own deadline, even if no check ran in between.
  return { key: `${object.id} ${object.specVersion} ${what}`, what: `${name} ${what}`, until, longest };
}

/**
 * Returns true if a job has completions left to start and may run more tasks. After a task is given up, it need not
 * start any.
 */
function hasCompletionsToStart({ spec: { mode }, jobIteration }: Service, tasks: readonly Task[]): boolean {
  if (mode.kind !== 'replicated-job') return false;
  const own = tasks.filter((task) => task.jobIteration === jobIteration);
  const completed = own.filter(({ status }) => status.state === COMPLETE).length;
  const live = own.filter(({ status, desiredState }) => status.state !== COMPLETE && desiredState <= COMPLETE).length;
  const isOpenStill = ({ status, desiredState }: Task): boolean =>
    status.state === COMPLETE || desiredState <= COMPLETE;
  const isGivenUp = own.some(({ slot }) => !own.some((task) => task.slot === slot && isOpenStill(task)));
  return !isGivenUp && live < mode.maxConcurrent && completed + live < mode.totalCompletions;
}

function isLost({ status, spec }: Node): boolean {
  return status.state === 'down' || spec.availability === 'drain';
}

function isOpen({ status, spec }: Node): boolean {
  return status.state === 'ready' && spec.availability === 'active';
}
