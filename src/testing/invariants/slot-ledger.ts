/**
 * Infers from the committed history why each task was created. The other changes to its slot in the same write show
 * whether it is a restart (its predecessor ended or lost its node), an update (a healthy task of an older spec is
 * stopped) or a new replica. The slot rules use this, along with when each task was told to stop, ran and ended.
 */
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';

const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;
const A_MOMENT: Micros = 1_000_000;

/** When a decision was made: its log index, the time on the leader's clock, and simulation time. */
export interface DecisionTime {
  readonly index: number;
  readonly at: Micros;
  readonly trueTime: Micros;
}

export interface TaskRecord {
  readonly id: string;
  readonly serviceId: string;
  readonly created: DecisionTime;
  /** The term of the leader that created the task. A leader's in-memory state ends with its term. */
  readonly term: number;
  /**
   * `replacement` means that the predecessor had ended, but either a restart or an update may be the cause.
   */
  readonly how: 'new' | 'restart' | 'update' | 'replacement';
  /** The task that it replaces, as it was at that time. */
  readonly replaces: Task | null;
  /**
   * True if the predecessor was told to stop in the same write. A start-first update does that only once the new task
   * runs.
   */
  readonly stopsPredecessor: boolean;
  /** True if the predecessor's node was drained, or (next field) down. The replacement then need not wait. */
  readonly fromDrained: boolean;
  readonly fromDown: boolean;
  /** When it was told to stop, with its node at that time. The next fields say when it ran and ended. */
  stopped: (DecisionTime & { readonly nodeId: string }) | null;
  ran: DecisionTime | null;
  ended: DecisionTime | null;
}

export class SlotLedger implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly records = new Map<string, TaskRecord>();
  /**
   * Services that have ever had a `start-first` update. Two tasks of a slot may run, even after the update is
   * abandoned.
   */
  private readonly startFirst = new Set<string>();
  /**
   * When each node was last down, and (next field) last down or drained. Rescheduling that this triggered continues
   * after the node returns.
   */
  private readonly down = new Map<string, DecisionTime>();
  private readonly lost = new Map<string, DecisionTime>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  record(taskId: string): TaskRecord | undefined {
    return this.records.get(taskId);
  }

  /**
   * Returns the most time that may have passed between two decisions, in simulation time or on the leader's clock. It
   * is unknown if a clock changed in between, because timers follow the clock's rate at each instant.
   */
  passed(from: DecisionTime, to: Omit<DecisionTime, 'index'>): Micros {
    if (this.history.clocksChangedAt >= from.trueTime) return Number.POSITIVE_INFINITY;
    return Math.max(to.at - from.at, to.trueTime - from.trueTime);
  }

  mayOverlap(serviceId: string): boolean {
    return this.startFirst.has(serviceId);
  }

  /** Index of the last entry at which the node was down. */
  lastDown(nodeId: string): number {
    return this.isDown(nodeId) ? this.history.written : (this.down.get(nodeId)?.index ?? 0);
  }

  /** When the node was last down or drained. */
  lastLost(nodeId: string): DecisionTime | undefined {
    return this.lost.get(nodeId);
  }

  private isDown(nodeId: string): boolean {
    const node = this.history.tables.node.get(nodeId);
    return node === undefined || node.status.state === 'down';
  }

  private nodeChanged({ index, at: trueTime }: CommittedEntry, node: Node, old: Node | undefined): void {
    const time = { index, at: node.meta.updatedAt, trueTime };
    const was = old ?? node;
    if (was.status.state === 'down' || node.status.state === 'down') this.down.set(node.id, time);
    if (isLost(was) || isLost(node)) this.lost.set(node.id, time);
  }

  before(entry: CommittedEntry): void {
    for (const { kind, action, object, old } of entry.changes) {
      if (kind === 'node') this.nodeChanged(entry, object as Node, old as Node | undefined);
      if (kind === 'service') {
        const { update, rollback } = (object as Service).spec;
        if (update?.order === 'start-first' || rollback?.order === 'start-first') this.startFirst.add(object.id);
      }
      if (kind !== 'task') continue;
      if (action === 'create') this.created(entry, object as Task);
      else if (action === 'remove') this.records.delete(object.id);
      else this.changed(entry, object as Task, old as Task);
    }
  }

  private created(entry: CommittedEntry, task: Task): void {
    const { tables } = this.history;
    const service = tables.service.get(task.serviceId);
    const others = service ? [...this.history.tasksOfSlot(service, task)] : [];
    // A job fills a missing completion with a task that starts at once, even in a slot whose task has just used up its
    // restarts.
    const isBegun = task.jobIteration !== null && task.desiredState === COMPLETE;
    const live = others.filter(
      (other) => !isBegun && other.desiredState <= COMPLETE && other.jobIteration === task.jobIteration,
    );
    const ended = live.find((other) => needsReplacement(other, tables.node.get(other.nodeId)));
    const older = live.find((other) => other.specVersion !== task.specVersion);
    const forOlder = older && live.some((other) => this.wasLost(other, entry.at)) ? 'replacement' : 'update';
    const replaces = ended ?? older ?? null;
    const node = replaces && tables.node.get(replaces.nodeId);
    const stopsPredecessor = entry.changes.some(
      ({ object }) => object.id === replaces?.id && (object as Task).desiredState > COMPLETE,
    );
    // A start-first update also starts a task in a slot that already has the new spec. Unlike a restart, it stops nothing yet.
    // If both happen in one write, either task may be the restart.
    const isRestart =
      ended?.specVersion === task.specVersion &&
      (!this.mayOverlap(task.serviceId) || (stopsPredecessor && !createsAnotherInSlot(entry, task)));
    this.records.set(task.id, {
      id: task.id,
      serviceId: task.serviceId,
      created: { index: entry.index, at: task.meta.createdAt, trueTime: entry.at },
      term: entry.term,
      how: ended ? (isRestart ? 'restart' : 'replacement') : older ? forOlder : 'new',
      replaces,
      stopsPredecessor,
      fromDrained: node?.spec.availability === 'drain',
      fromDown: replaces !== null && replaces.nodeId !== '' && this.isDown(replaces.nodeId),
      stopped: null,
      ran: null,
      ended: null,
    });
  }

  /**
   * A task is still restarted after its node has returned: right afterwards or, if it was delayed, when its delay is
   * over.
   */
  private wasLost({ id, nodeId, desiredState }: Task, now: Micros): boolean {
    const [lost, record] = [this.lost.get(nodeId), this.records.get(id)];
    if (!lost || !record || lost.index <= record.created.index) return false;
    return desiredState === READY || now - lost.trueTime < A_MOMENT;
  }

  private changed(entry: CommittedEntry, task: Task, old: Task): void {
    const record = this.records.get(task.id);
    if (!record) return;
    const time = { index: entry.index, at: task.meta.updatedAt, trueTime: entry.at };
    if (task.desiredState > COMPLETE && old.desiredState <= COMPLETE) record.stopped = { nodeId: task.nodeId, ...time };
    if (task.status.state >= RUNNING) record.ran ??= time;
    if (task.status.state > RUNNING) record.ended ??= time;
  }
}

/**
 * Returns when a manager last received the task's status, on that manager's clock, or else the status's own timestamp.
 */
export function lastReportAt({ status }: Task): Micros {
  return status.appliedAt ?? status.timestamp;
}

/** Returns true if the task must be replaced: it has ended, or its node is removed, down or drained. */
export function needsReplacement(task: Task, node: Node | undefined): boolean {
  if (task.status.state > RUNNING) return true;
  if (task.nodeId === '') return false;
  return node === undefined || isLost(node);
}

/** A new task has either a slot number or, in a global service, a node. */
function createsAnotherInSlot({ changes }: CommittedEntry, { id, serviceId, slot, nodeId }: Task): boolean {
  return changes.some(
    ({ action, object }) =>
      action === 'create' &&
      object.kind === 'task' &&
      object.id !== id &&
      object.serviceId === serviceId &&
      object.slot === slot &&
      object.nodeId === nodeId,
  );
}

function isLost({ status, spec }: Node): boolean {
  return status.state === 'down' || spec.availability === 'drain';
}

/** Returns true if this change lets a delayed task start. */
export function isReleased(task: Task, old: Task | undefined): boolean {
  return old?.desiredState === READY && task.desiredState > READY && task.desiredState <= COMPLETE;
}
