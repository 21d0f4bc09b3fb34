/**
 * Checks the scheduler's and orchestrator's choices. S8: a task goes to the eligible node with the fewest tasks of its
 * service, then the fewest tasks overall. A node on which the service has failed repeatedly ranks last. Scaling down
 * removes tasks from the fullest nodes, and within a node first those that are not running, then the highest slots.
 * Scaling up uses the lowest free slots.
 * Source: `design/scheduler.md`, `design/orchestrators.md`.
 */
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { occupants, whyUnfit } from './placement-rules.ts';
import type { SlotLedger } from './slot-ledger.ts';
import { taskViolation } from './task-checker.ts';

const PENDING = 64;
const ASSIGNED = 192;
const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;
const FAILED = 704;
const REJECTED = 768;
const REMOVE = 800;
/** A node ranks last after this many failures within the window below. */
const MOST_FAILURES = 5;
const FAILURES_COUNT: Micros = 5 * 60 * 1_000_000;
const UNSURE: Micros = 1_000_000;

export class RankingChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  /** Task failure times on the leader's clock, by node, service and spec version. A new leader starts over. */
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
    if (entry.writer === 'replicated') this.checkScaleDown(entry);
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
   * In a batch each placement affects the next, so batches are checked only for new services. Preassigned tasks are
   * placed first and count towards their node's load.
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

  /**
   * Checks a service's first batch: no node has two tasks more than a node that could take another, and emptier nodes
   * get the extra tasks.
   */
  private checkEven(placed: readonly Task[]): void {
    // A task that should no longer run is still assigned a node, but does not count towards its load.
    if (placed.some(({ desiredState }) => desiredState > COMPLETE)) return;
    const [first] = placed;
    const all = [...this.history.tasksOfService(first!.serviceId)];
    if (all.some(({ nodeId, id }) => nodeId !== '' && !placed.some((task) => task.id === id))) return;
    // Nodes with repeated failures rank last, and the scheduler's round stops before them.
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
      // With no task history, a service that has failed repeatedly on the node looks new.
      if (this.load(first!, node).atMost > 0) continue;
      for (const task of placed) {
        const more = onNode(task.nodeId) - onNode(node.id);
        if (more > 1 || (more === 1 && others(task.nodeId) > others(node.id)))
          throw taskViolation(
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
    // The filters ignore the desired state.
    const asked: Task = { ...task, nodeId: '', desiredState: COMPLETE };
    for (const node of this.history.tables.node.values()) {
      if (node === chosen || whyUnfit(this.history, asked, node) !== null) continue;
      const load = this.load(task, node);
      const worse = best.surely > load.atMost || (best.surely === load.atMost && isMore(best.tasks, load.tasks));
      if (worse)
        throw taskViolation(
          'S8 the emptiest node is chosen',
          task,
          `is given to ${chosen.description?.hostname} (${best.tasks}), ${node.description?.hostname} has ${load.tasks}`,
        );
    }
  }

  /**
   * Returns a node's rank inputs: lower and upper bounds of its recent failures, its tasks of the service, and all its
   * tasks.
   */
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

  /**
   * Returns the decision time on the leader's clock. A later leader may commit the entry minutes afterwards, once
   * quorum returns.
   */
  private decidedAt({ meta }: Task): Micros {
    const { history, leader } = this;
    const isTrue = leader === undefined ? history.hasCorrectClocks : !history.everWrongClock.has(leader);
    return isTrue ? meta.updatedAt : history.timeOf(leader);
  }

  // ---- slots

  /**
   * Checks which tasks a scale-down removes, for services with one assigned task per slot. Other checkers cover the
   * rest.
   */
  private checkScaleDown({ changes }: CommittedEntry): void {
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
      if (service && !others) this.checkScaleDownOf(service, gone);
    }
  }

  private checkScaleDownOf({ id, spec }: Service, gone: ReadonlySet<string>): void {
    // If restarts are limited, slots that have only finished tasks count too.
    const { condition, maxAttempts } = spec.task.restart;
    if (condition !== 'any' || maxAttempts > 0) return;
    const live = [...this.history.tasksOfService(id)].filter(({ desiredState }) => desiredState <= RUNNING);
    const slots = new Set(live.map(({ slot }) => slot));
    if (slots.size !== live.length) return;
    const order = inScaleDownOrder(live);
    const firstGone = order.findIndex((task) => gone.has(task.id));
    const other = order.findLast((task, at) => at > firstGone && !gone.has(task.id));
    const victim = order[firstGone];
    if (victim && other)
      throw taskViolation('S8 who goes first', victim, `goes, and slot ${other.slot} stays, which is to go before it`);
  }

  /**
   * No task is created on a down, drained or paused node, except by a running update. An update replaces the tasks that
   * it found at its start, even one that has since been stopped for good because of its node.
   */
  private checkNewNodes({ changes }: CommittedEntry): void {
    for (const { kind, action, object } of changes) {
      const task = object as Task;
      const node = this.history.tables.node.get(task.nodeId);
      const { how, replaces } = this.ledger.record(task.id) ?? {};
      if (kind !== 'task' || action !== 'create') continue;
      // A task that fails during its restart delay is replaced without another check of the node.
      const isRestart = how === 'restart' && task.jobIteration === null && replaces?.desiredState === RUNNING;
      if (how !== 'new' && !isRestart) continue;
      if (task.nodeId === '' || this.isUpdated(task) || this.isRunAgain(task)) continue;
      if (!node || node.status.state === 'down' || node.spec.availability !== 'active')
        throw taskViolation(
          'S6 paused nodes get nothing new',
          task,
          `is made for ${node?.description?.hostname}, which is ${node?.status.state} and on ${node?.spec.availability}`,
        );
    }
  }

  /** A job's failed task is retried on the same node, whatever that node's state. */
  private isRunAgain({ id, nodeId, serviceId, jobIteration }: Task): boolean {
    if (jobIteration === null) return false;
    return [...this.history.tasksOfNode(nodeId)].some(
      (task) => task.id !== id && task.serviceId === serviceId && task.jobIteration === jobIteration,
    );
  }

  /** An update creates delayed tasks, and only in place of tasks with another spec. */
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
      // A task that starts out delayed is a replacement.
      if (task.desiredState !== RUNNING || this.ledger.record(task.id)?.how !== 'new') continue;
      const used = new Set<number>();
      for (const { slot, desiredState } of this.history.tasksOfService(task.serviceId))
        if (desiredState < REMOVE) used.add(slot);
      for (let slot = 1; slot < task.slot; slot++)
        if (!used.has(slot))
          throw taskViolation('S4 the lowest slots are used', task, `is made while slot ${slot} is free`);
      if (task.slot < 1) throw taskViolation('S4 the lowest slots are used', task, 'has no number');
    }
  }
}

/**
 * Sorts tasks by how long a scale-down keeps them. Each task is numbered within its node, running tasks and lower slots
 * first, and lower numbers are kept longer. Unassigned tasks are removed first.
 */
function inScaleDownOrder(tasks: readonly Task[]): Task[] {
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
