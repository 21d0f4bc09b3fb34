/**
 * S13 at all times: a leader that has nothing on its hands has done what there is to do. What follows from the store alone, without waiting
 * for any machine, is done within moments: tasks that fit somewhere have a node, those of lost nodes are given up, scaled and global
 * services have the slots that they are to have, what was to be removed is removed, roles are as wanted. What only waits for a delay to pass
 * is done when it has passed.
 *
 * Looked at every second: what is still to be done after some seconds, with a leader that was never seen busy, is forgotten.
 * Source: `design/orchestrators.md`, `design/task_model.md`, `design/scheduler.md`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import { hasEndpoint, isFull, networksOfNode, vipNetworks } from './address-checker.ts';
import type { CommittedHistory } from './committed-history.ts';
import {
  isHalfway,
  isInUnequalGroup,
  isOtherThan,
  portTaken,
  slotsOf,
  subnetTaken,
  waitsForRoom,
} from './convergence-checker.ts';
import { type Wait, waitOfUpdate, waitToStart } from './deadline-rules.ts';
import { isIdle } from './heartbeat-checker.ts';
import { occupants, unsatisfied, whyUnfit } from './placement-rules.ts';
import type { VerdictChecker } from './rejection-checker.ts';
import type { SlotLedger } from './slot-ledger.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
const NEW = 0;
const PENDING = 64;
const ASSIGNED = 192;
const RUNNING = 512;
const COMPLETE = 576;
const REMOVE = 800;
/** The scheduler waits up to a second for more to come, the reaper a quarter; role changes are tried again every five. */
const SOON = 4 * SECOND;
const LOOK = SECOND;

/** Something that is still to be done, by what is known to be decided. */
interface Duty {
  readonly key: string;
  readonly what: string;
  /** A moment that has to come, or a delay that has to pass, before it is due. */
  readonly until?: Micros;
  readonly longest?: Micros;
}

export class IdleChecker {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  private readonly verdicts: VerdictChecker;
  private nextLook: Micros = 0;
  /** Of the leader that has the duties. */
  private term = 0;
  private since = new Map<string, Micros>();
  /** The last term whose leader was seen handing on. Raft drops what is proposed meanwhile, and nobody but the next leader does it again. */
  private handedOn = 0;
  /** What is still to be done follows from what was decided, and is the same until the next write. */
  private known: { written: number; duties: readonly Duty[] } | null = null;

  constructor(cluster: Cluster, history: CommittedHistory, ledger: SlotLedger, verdicts: VerdictChecker) {
    this.cluster = cluster;
    this.history = history;
    this.ledger = ledger;
    this.verdicts = verdicts;
    // Where nobody else ran either, nothing happened, and no look has seen it held still.
    cluster.kernel.onEventOf('daemon.resumed', () => this.since.clear());
  }

  /** To be called after every event. */
  observe(): void {
    const { now } = this.cluster;
    if (now < this.nextLook) return;
    this.nextLook = now + LOOK;
    const leader = this.idleLeader();
    const term = leader?.swarm.state.manager?.leading?.term ?? 0;
    if (term !== this.term || !leader) {
      this.since = new Map();
      this.known = null;
    }
    this.term = term;
    if (leader) this.look(now, term);
  }

  /** The one leader there is, if it knows all that was decided and has nothing to do. */
  private idleLeader(): Machine | null {
    const { machines, kernel } = this.cluster;
    const leaders = machines.filter(({ swarm }) => swarm.state.manager?.leading);
    const [leader] = leaders;
    if (leaders.length !== 1 || !leader) return null;
    const { term, leadTransferee } = leader.swarm.state.manager!.raftNode.raft;
    if (leadTransferee !== null) this.handedOn = term;
    if (term === this.handedOn || kernel.isFrozen(leader.name) || !isIdle(leader)) return null;
    return leader.swarm.state.manager!.store.version === this.history.written ? leader : null;
  }

  private look(now: Micros, term: number): void {
    const { written } = this.history;
    if (this.known?.written !== written) this.known = { written, duties: [...this.duties(term)] };
    const seen = new Map<string, Micros>();
    for (const { key, what, until, longest } of this.known.duties) {
      if ((until !== undefined || longest !== undefined) && !this.history.hasTrueClocks) continue;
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
      const what = this.dutyToNode(node) ?? this.verdicts.owedOn(node);
      if (what) yield { key: `${node.id} ${what}`, what: `node ${node.description?.hostname} ${what}` };
    }
    for (const node of tables.node.values())
      if (node.role === 'worker' && node.spec.desiredRole === 'manager')
        yield { key: node.id, what: `node ${node.description?.hostname} is to be a manager, and has not got the role` };
  }

  private dutyToTask(task: Task, service: Service | undefined): string | null {
    // The place of a user's container belongs to no service.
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
    if (this.isForgotten(task, service)) return `is of version ${task.specVersion}, and no update is at work`;
    const node = this.history.tables.node.get(task.nodeId);
    if (task.nodeId === '') return null;
    if (!node || isLost(node)) return 'is wanted on a node that is lost or drained';
    // The tasks of a node that is paused are left alone.
    if (!isOpen(node)) return null;
    // Replicas are moved by the update that has brought the constraints, which may take its time, or be paused; where the new
    // task starts first, the old one stays if that fails.
    const isMoved = kind === 'global' || !(isHalfway(service) || this.ledger.mayOverlap(service.id));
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

  /** It may have to wait for a port that another one has, or for a network that is full, gone, or without a subnet. */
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

  /** Does it run by another spec than its service asks for, where an update has ended or there was none. */
  private isForgotten(task: Task, service: Service): boolean {
    const node = this.history.tables.node.get(task.nodeId);
    if (task.specVersion === service.specVersion || task.status.state !== RUNNING || !node || !isOpen(node))
      return false;
    // Where the new task starts first, the old one stays if that fails.
    return !isHalfway(service) && !this.ledger.mayOverlap(service.id) && isOtherThan(task, service);
  }

  private dutyToWaiting(task: Task): string | null {
    const { history } = this;
    if (task.status.state === NEW) return waitsForRoom(history, task) ? null : 'has its addresses to get';
    if (isInUnequalGroup(history, task)) return null;
    const nodes = task.nodeId ? [history.tables.node.get(task.nodeId)] : history.tables.node.values();
    for (const node of nodes)
      if (node && whyUnfit(history, task, node) === null && this.hasPlace(task, node))
        return `fits on ${node.description?.hostname}, and waits`;
    // A global job's task is restarted on its node even if that was removed, and nobody is there to be asked.
    const isAsked = task.nodeId === '' || history.tables.node.has(task.nodeId);
    return isAsked && task.status.err === '' ? 'waits, and is not told why' : null;
  }

  /** Tasks that are on their way out keep the place of one of so many per node until they have ended. */
  private hasPlace({ serviceId, spec }: Task, node: Node): boolean {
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
          !this.history.wasReapedBare(service, node) &&
          unsatisfied(task.placement.constraints, node) === null
        )
          return `has no task on ${node.description?.hostname}`;
    if (mode.kind === 'replicated-job' && goesOn(service, [...this.history.tasksOfService(service.id)]))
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

  /** Has the node been there, and able to take tasks, since before the job was begun. */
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
  // The next update has its own time, also if no look came in between.
  return { key: `${object.id} ${object.specVersion} ${what}`, what: `${name} ${what}`, until, longest };
}

/** Are there completions of a job that no task works on, though more tasks may run. Where one was given up nothing more need begin. */
function goesOn({ spec: { mode }, jobIteration }: Service, tasks: readonly Task[]): boolean {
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
