/**
 * S9: a healthy task is stopped only if it lost its node, has an outdated spec, no longer fits, is surplus, or its
 * service was removed. A leader change is not a reason. Scaling down leaves exactly as many slots as replicas, and
 * scaling up never creates more.
 */
import type { Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { differsFromSpec } from './convergence-checker.ts';
import { jsonOf } from './memoize.ts';
import { unsatisfied } from './placement-rules.ts';
import { needsReplacement, type SlotLedger } from './slot-ledger.ts';
import { taskViolation } from './task-checker.ts';

const READY = 384;
const COMPLETE = 576;
const REMOVE = 800;
/** A reaction to a node's loss may be written this long after the node has returned. */
const TURN = 1_000_000;
/** It may also come with the writer's next write, which slow disks and lossy links delay by up to this long. */
const LATE_TURN = 30_000_000;

export class StopReasonChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  /** Index of the last entry of each writer. */
  private readonly wrote = new Map<string, number>();

  constructor(history: CommittedHistory, ledger: SlotLedger) {
    this.history = history;
    this.ledger = ledger;
  }

  before(entry: CommittedEntry): void {
    for (const { kind, action, object, old } of entry.changes) {
      if (kind !== 'task' || action !== 'update') continue;
      const [task, was] = [object as Task, old as Task];
      if (was.desiredState > COMPLETE || task.desiredState <= COMPLETE) continue;
      const service = this.history.tables.service.get(task.serviceId);
      if (!service || this.hasReason(service, was)) continue;
      if (this.wasLostRecently(was, { at: task.meta.updatedAt, trueTime: entry.at }, entry.writer)) continue;
      if (task.desiredState < REMOVE || !isSurplus(service, was))
        throw taskViolation('S9 healthy tasks go on', task, 'is told to stop for no reason');
    }
  }

  /**
   * Returns true if the node's loss is recent enough to be the reason. A delayed task is replaced only after its delay.
   */
  private wasLostRecently(was: Task, now: { at: Micros; trueTime: Micros }, writer: string): boolean {
    const lost = this.ledger.lastLost(was.nodeId);
    if (!lost) return false;
    const heldBack = was.desiredState === READY;
    if (heldBack) return lost.index > (this.ledger.record(was.id)?.created.index ?? 0);
    const isNextTurn = lost.index > (this.wrote.get(writer) ?? 0);
    return Math.min(now.at - lost.at, now.trueTime - lost.trueTime) < (isNextTurn ? LATE_TURN : TURN);
  }

  private hasReason(service: Service, task: Task): boolean {
    const node = this.history.tables.node.get(task.nodeId);
    if (needsReplacement(task, node) || isOutdated(task, service)) return true;
    if (node && unsatisfied(service.spec.task.placement.constraints, node) !== null) return true;
    if (task.jobIteration !== null && task.jobIteration !== service.jobIteration) return true;
    for (const other of this.history.tasksOfSlot(service, task))
      if (other.id !== task.id && other.desiredState <= COMPLETE) return true;
    return false;
  }

  after(entry: CommittedEntry): void {
    this.wrote.set(entry.writer, entry.index);
    const services = new Set<string>();
    for (const { kind, action, object, old } of entry.changes) {
      if (kind !== 'task') continue;
      const task = object as Task;
      const removed = task.desiredState === REMOVE && (old as Task | undefined)?.desiredState !== REMOVE;
      if (action === 'create' || removed) services.add(task.serviceId);
    }
    for (const id of services) {
      const service = this.history.tables.service.get(id);
      if (service?.spec.mode.kind === 'replicated') this.checkSlots(service, service.spec.mode.replicas, entry);
    }
  }

  /** After scaling there are neither too few slots nor too many. */
  private checkSlots(service: Service, replicas: number, { changes }: CommittedEntry): void {
    const all = new Set<number>();
    const live = new Set<number>();
    for (const { slot, desiredState } of this.history.tasksOfService(service.id)) {
      if (desiredState < REMOVE) all.add(slot);
      if (desiredState <= COMPLETE) live.add(slot);
    }
    for (const { kind, action, object } of changes) {
      const task = object as Task;
      if (kind !== 'task' || task.serviceId !== service.id) continue;
      if (action === 'create' && this.ledger.record(task.id)?.how === 'new' && live.size > replicas)
        throw taskViolation(
          'S4 as many as asked for',
          task,
          `is made, with it ${live.size} slots are in use for ${replicas} replicas`,
        );
      if (action === 'update' && task.desiredState === REMOVE && all.size < replicas)
        throw taskViolation(
          'S9 healthy tasks go on',
          task,
          `is to go, which leaves ${all.size} slots for ${replicas} replicas`,
        );
    }
  }
}

/**
 * A change of the replica count outdates no task. A placement change outdates only tasks that are unassigned or no
 * longer fit.
 */
function isOutdated(task: Task, service: Service): boolean {
  if (task.specVersion === service.specVersion) return false;
  const isMoved = jsonOf(task.spec.placement) !== jsonOf(service.spec.task.placement);
  return differsFromSpec(task, service) || (isMoved && task.nodeId === '');
}

/** Only replicated services can have surplus tasks. */
function isSurplus({ spec }: Service, task: Task): boolean {
  return spec.mode.kind === 'replicated' && task.desiredState <= COMPLETE;
}
