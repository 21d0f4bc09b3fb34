/**
 * What is chosen where something could be chosen. S8: a task goes to the node that has the fewest tasks of its service, then the fewest
 * at all, of those that fit; a node on which the service has failed again and again comes last. Scaling down takes from the fullest
 * nodes, from one node those that do not run, then the highest slots; scaling up takes the lowest free slots.
 * Source: `design/scheduler.md`, `design/orchestrators.md`.
 */
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { occupants, whyUnfit } from './placement-rules.ts';
import type { SlotLedger } from './slot-ledger.ts';
import { broken } from './task-checker.ts';

const PENDING = 64;
const ASSIGNED = 192;
const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;
const FAILED = 704;
const REJECTED = 768;
const REMOVE = 800;
/** So many failures within so long make a node the last choice. */
const MOST_FAILURES = 5;
const FAILURES_COUNT: Micros = 5 * 60 * 1_000_000;
const UNSURE: Micros = 1_000_000;

export class ChoiceChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  /** When tasks failed by the leader's clock, by node and service with its version; a new leader begins to count anew. */
  private failures = new Map<string, Micros[]>();
  private term = 0;
  private leader: string | undefined;

  constructor(history: CommittedHistory, ledger: SlotLedger) {
    this.history = history;
    this.ledger = ledger;
  }

  before(entry: CommittedEntry): void {
    if (entry.term !== this.term) {
      this.failures = new Map();
      this.leader = this.history.leaderOf(entry.term);
    }
    this.term = entry.term;
    if (entry.writer === 'replicated') this.checkVictims(entry);
    for (const { kind, action, object, old } of entry.changes)
      if (kind === 'task' && action === 'update') this.noteFailure(object as Task, old as Task);
  }

  after(entry: CommittedEntry): void {
    if (entry.writer === 'scheduler') this.checkAssignments(entry);
    if (entry.writer === 'replicated') this.checkNewSlots(entry);
    if (entry.writer === 'global' || entry.writer === 'jobs') this.checkNewNodes(entry);
  }

  // ---- nodes

  private noteFailure(task: Task, { status: was }: Task): void {
    const { state } = task.status;
    if ((state !== FAILED && state !== REJECTED) || was.state > RUNNING || was.state < PENDING) return;
    const key = keyOf(task, task.nodeId);
    this.failures.set(key, [...(this.failures.get(key) ?? []), this.history.timeOf(this.leader)]);
  }

  /**
   * Where several tasks are placed at once each changes what the next one finds: of those only new services are judged. Those that had their
   * node before come first: they count, and what they take is taken.
   */
  private checkAssignments({ changes }: CommittedEntry): void {
    const assigned: Task[] = [];
    for (const { kind, object, old } of changes) {
      const task = object as Task;
      if (kind === 'task' && task.status.state === ASSIGNED && (old as Task | undefined)?.nodeId === '')
        assigned.push(task);
    }
    const [first] = assigned;
    if (!first || first.spec.placement.preferences.length > 0) return;
    if (assigned.length === 1) this.checkChoice(first);
    else if (assigned.every(({ serviceId }) => serviceId === first.serviceId)) this.checkEven(assigned);
  }

  /** The first tasks of a service, placed together: no node has two more than one that could take another, and the emptier ones have more. */
  private checkEven(placed: readonly Task[]): void {
    // One that is not to run any more is given a node all the same, and does not count there.
    if (placed.some(({ desiredState }) => desiredState > COMPLETE)) return;
    const [first] = placed;
    const all = [...this.history.tasksOfService(first!.serviceId)];
    if (all.some(({ nodeId, id }) => nodeId !== '' && !placed.some((task) => task.id === id))) return;
    // Nodes on which it has failed often come last, and the round through the nodes stops at the one before them.
    for (const id of this.history.tables.node.keys())
      if ((this.failures.get(keyOf(first!, id))?.length ?? 0) >= MOST_FAILURES) return;
    const onNode = (id: string): number => placed.filter(({ nodeId }) => nodeId === id).length;
    const others = (id: string): number =>
      [...occupants(this.history, id)].filter(
        ({ desiredState, serviceId }) => desiredState <= COMPLETE && serviceId !== first!.serviceId,
      ).length;
    const asked: Task = { ...first!, id: '', nodeId: '', desiredState: COMPLETE };
    for (const node of this.history.tables.node.values()) {
      if (whyUnfit(this.history, asked, node) !== null) continue;
      // Without a history of tasks a service looks new that has failed there again and again.
      if (this.load(first!, node).atMost > 0) continue;
      for (const task of placed) {
        const more = onNode(task.nodeId) - onNode(node.id);
        if (more > 1 || (more === 1 && others(task.nodeId) > others(node.id)))
          throw broken(
            'S8 the emptiest node is chosen',
            task,
            `is one of ${onNode(task.nodeId)} on its node, beside ${others(task.nodeId)} others; ${node.description?.hostname} got ${onNode(node.id)} beside ${others(node.id)}`,
          );
      }
    }
  }

  private checkChoice(task: Task): void {
    const chosen = this.history.tables.node.get(task.nodeId);
    if (!chosen) return;
    const best = this.load(task, chosen);
    // The filters do not ask whether it is still to run.
    const asked: Task = { ...task, nodeId: '', desiredState: COMPLETE };
    for (const node of this.history.tables.node.values()) {
      if (node === chosen || whyUnfit(this.history, asked, node) !== null) continue;
      const load = this.load(task, node);
      const worse = best.surely > load.atMost || (best.surely === load.atMost && isMore(best.tasks, load.tasks));
      if (worse)
        throw broken(
          'S8 the emptiest node is chosen',
          task,
          `is given to ${chosen.description?.hostname} (${best.tasks}), ${node.description?.hostname} has ${load.tasks}`,
        );
    }
  }

  /** Failures that count for sure and at most, of one that is failing; tasks of the service, and tasks at all. */
  private load(task: Task, { id }: Node): { surely: number; atMost: number; tasks: readonly number[] } {
    const times = this.failures.get(keyOf(task, id)) ?? [];
    const now = this.decidedAt(task);
    const counted = (longest: Micros): number => {
      const failures = times.filter((time) => time <= now && now - time < longest).length;
      return failures >= MOST_FAILURES ? failures : 0;
    };
    const live = [...occupants(this.history, id, task.id)].filter(({ desiredState }) => desiredState <= COMPLETE);
    const own = live.filter(({ serviceId }) => serviceId === task.serviceId).length;
    return {
      surely: counted(FAILURES_COUNT - UNSURE),
      atMost: counted(FAILURES_COUNT + UNSURE),
      tasks: [own, live.length],
    };
  }

  /** By the leader's clock. An entry may be committed minutes after it was written: by a later leader, once there is a majority again. */
  private decidedAt({ meta }: Task): Micros {
    const { history, leader } = this;
    const isTrue = leader === undefined ? history.hasTrueClocks : !history.everWrong.has(leader);
    return isTrue ? meta.updatedAt : history.timeOf(leader);
  }

  // ---- slots

  /** Of services in which each slot has one task, on a node: what is done with the others is told elsewhere. */
  private checkVictims({ changes }: CommittedEntry): void {
    const gone = new Set<string>();
    const services = new Set<string>();
    for (const { kind, action, object, old } of changes) {
      const task = object as Task;
      if (kind !== 'task') continue;
      if (action === 'update' && task.desiredState === REMOVE && (old as Task).desiredState <= RUNNING) {
        gone.add(task.id);
        services.add(task.serviceId);
      }
    }
    for (const id of services) {
      const service = this.history.tables.service.get(id);
      const others = changes.some(
        ({ object, action }) => action !== 'remove' && (object as Task).serviceId === id && !gone.has(object.id),
      );
      if (service && !others) this.checkVictimsOf(service, gone);
    }
  }

  private checkVictimsOf({ id, spec }: Service, gone: ReadonlySet<string>): void {
    // Slots that are at rest, with nothing but history, count as well where tasks may not be restarted.
    const { condition, maxAttempts } = spec.task.restart;
    if (condition !== 'any' || maxAttempts > 0) return;
    const live = [...this.history.tasksOfService(id)].filter(({ desiredState }) => desiredState <= RUNNING);
    const slots = new Set(live.map(({ slot }) => slot));
    if (slots.size !== live.length) return;
    const order = inOrderOfKeeping(live);
    const firstGone = order.findIndex((task) => gone.has(task.id));
    const other = order.findLast((task, at) => at > firstGone && !gone.has(task.id));
    const victim = order[firstGone];
    if (victim && other)
      throw broken('S8 who goes first', victim, `goes, and slot ${other.slot} stays, which is to go before it`);
  }

  /**
   * Nobody begins anything on a node that is lost, drained or paused, but updates that are under way: those replace what they found when
   * they began, also where it was stopped since, because of the node, and is not to be restarted.
   */
  private checkNewNodes({ changes }: CommittedEntry): void {
    for (const { kind, action, object } of changes) {
      const task = object as Task;
      const node = this.history.tables.node.get(task.nodeId);
      const { how, replaces } = this.ledger.record(task.id) ?? {};
      if (kind !== 'task' || action !== 'create') continue;
      // What has failed while it was held back is made anew without another look at the node.
      const isRestart = how === 'restart' && task.jobIteration === null && replaces?.desiredState === RUNNING;
      if (how !== 'new' && !isRestart) continue;
      if (task.nodeId === '' || this.isUpdated(task) || this.isRunAgain(task)) continue;
      if (!node || node.status.state === 'down' || node.spec.availability !== 'active')
        throw broken(
          'S6 paused nodes get nothing new',
          task,
          `is made for ${node?.description?.hostname}, which is ${node?.status.state} and on ${node?.spec.availability}`,
        );
    }
  }

  /** What has failed of a job is run again where it was, whatever has become of the node. */
  private isRunAgain({ id, nodeId, serviceId, jobIteration }: Task): boolean {
    if (jobIteration === null) return false;
    return [...this.history.tasksOfNode(nodeId)].some(
      (task) => task.id !== id && task.serviceId === serviceId && task.jobIteration === jobIteration,
    );
  }

  /** An update holds its tasks back at first, and makes them only where one of another spec was. */
  private isUpdated(task: Task): boolean {
    const service = this.history.tables.service.get(task.serviceId);
    if (task.desiredState !== READY || !service) return false;
    return [...this.history.tasksOfSlot(service, task)].some(({ specVersion }) => specVersion !== task.specVersion);
  }

  private checkNewSlots({ changes }: CommittedEntry): void {
    for (const { kind, action, object } of changes) {
      const task = object as Task;
      const service = this.history.tables.service.get(task.serviceId);
      if (kind !== 'task' || action !== 'create' || service?.spec.mode.kind !== 'replicated') continue;
      // What waits at first takes the place of another one.
      if (task.desiredState !== RUNNING || this.ledger.record(task.id)?.how !== 'new') continue;
      const used = new Set<number>();
      for (const { slot, desiredState } of this.history.tasksOfService(task.serviceId))
        if (desiredState < REMOVE) used.add(slot);
      for (let slot = 1; slot < task.slot; slot++)
        if (!used.has(slot)) throw broken('S4 the lowest slots are used', task, `is made while slot ${slot} is free`);
      if (task.slot < 1) throw broken('S4 the lowest slots are used', task, 'has no number');
    }
  }
}

/**
 * Tasks in the order in which they are kept when a service is scaled down: each counts as the n-th of its node, those that run before
 * those that do not, lower slots before higher ones; the lower the count the longer it is kept. Those without a node go first.
 */
function inOrderOfKeeping(tasks: readonly Task[]): Task[] {
  const bySlot = tasks.toSorted((a, b) => Number(isRunning(b)) - Number(isRunning(a)) || a.slot - b.slot);
  const nth = (task: Task): number =>
    task.nodeId === '' ? tasks.length : bySlot.filter(({ nodeId }) => nodeId === task.nodeId).indexOf(task);
  return bySlot.toSorted((a, b) => nth(a) - nth(b));
}

function isRunning({ status }: Task): boolean {
  return status.state === RUNNING;
}

function isMore(a: readonly number[], b: readonly number[]): boolean {
  const at = a.findIndex((number, i) => number !== b[i]);
  return at >= 0 && a[at]! > b[at]!;
}

function keyOf({ serviceId, specVersion }: Task, nodeId: string): string {
  return `${nodeId}/${serviceId}/${specVersion}`;
}
