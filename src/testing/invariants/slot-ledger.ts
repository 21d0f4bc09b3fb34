/**
 * Why each task was made, read from the committed history: a write that makes a task in a slot says by what else it does to that
 * slot whether it is a restart (the task before has ended, or its node is lost), an update (a healthy task of an older spec goes)
 * or a new replica. With the moments at which tasks were told to stop, ran and ended this is what the rules of slots need.
 */
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';

const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;
const A_MOMENT: Micros = 1_000_000;

/** When something was decided: where in the log, by the clock of the leader that wrote it, and truly. */
export interface Moment {
  readonly index: number;
  readonly at: Micros;
  readonly truly: Micros;
}

export interface TaskRecord {
  readonly id: string;
  readonly serviceId: string;
  readonly created: Moment;
  /** Term of the leader that made it: what a leader remembers ends with it. */
  readonly term: number;
  /** `replacement`: the task before has ended and is of an older spec, so that a restart or an update may have made it. */
  readonly how: 'new' | 'restart' | 'update' | 'replacement';
  /** The task whose place it takes, as it was then. */
  readonly replaces: Task | null;
  /** That one was told to stop in the same write. An update that starts first does so only when the new one runs. */
  readonly stopsIt: boolean;
  /** The node of that one was drained, or down: its replacement need not wait. */
  readonly fromDrained: boolean;
  readonly fromDown: boolean;
  /** When it was told to stop, with the node that it had then; when it ran, and ended. */
  stopped: (Moment & { readonly nodeId: string }) | null;
  ran: Moment | null;
  ended: Moment | null;
}

export class SlotLedger implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly records = new Map<string, TaskRecord>();
  /** Services that have ever been updated with `start-first`: two tasks of a slot may run, also when an update is given up. */
  private readonly startFirst = new Set<string>();
  /** When a node was last down, and last down or drained: what was begun because of that is finished when it is back. */
  private readonly down = new Map<string, Moment>();
  private readonly lost = new Map<string, Moment>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  record(taskId: string): TaskRecord | undefined {
    return this.records.get(taskId);
  }

  /**
   * The longest that may have passed between two moments, by true time or by the clock of who wrote them down. Nobody can tell if a clock
   * was changed in between: timers go by how it ran at each moment.
   */
  passed(from: Moment, to: Omit<Moment, 'index'>): Micros {
    if (this.history.clocksChangedAt >= from.truly) return Number.POSITIVE_INFINITY;
    return Math.max(to.at - from.at, to.truly - from.truly);
  }

  mayOverlap(serviceId: string): boolean {
    return this.startFirst.has(serviceId);
  }

  /** Index of the last entry at which the node was down. */
  lastDown(nodeId: string): number {
    return this.isDown(nodeId) ? this.history.written : (this.down.get(nodeId)?.index ?? 0);
  }

  /** When the node was last down or drained. */
  lastLost(nodeId: string): Moment | undefined {
    return this.lost.get(nodeId);
  }

  private isDown(nodeId: string): boolean {
    const node = this.history.tables.node.get(nodeId);
    return node === undefined || node.status.state === 'down';
  }

  private nodeChanged({ index, at: truly }: CommittedEntry, node: Node, old: Node | undefined): void {
    const moment = { index, at: node.meta.updatedAt, truly };
    const was = old ?? node;
    if (was.status.state === 'down' || node.status.state === 'down') this.down.set(node.id, moment);
    if (isLost(was) || isLost(node)) this.lost.set(node.id, moment);
  }

  before(entry: CommittedEntry): void {
    for (const { kind, action, object, old } of entry.changes) {
      if (kind === 'node') this.nodeChanged(entry, object as Node, old as Node | undefined);
      if (kind === 'service') {
        const { update, rollback } = (object as Service).spec;
        if (update?.order === 'start-first' || rollback?.order === 'start-first') this.startFirst.add(object.id);
      }
      if (kind !== 'task') continue;
      if (action === 'create') this.born(entry, object as Task);
      else if (action === 'remove') this.records.delete(object.id);
      else this.changed(entry, object as Task, old as Task);
    }
  }

  private born(entry: CommittedEntry, task: Task): void {
    const { tables } = this.history;
    const service = tables.service.get(task.serviceId);
    const others = service ? [...this.history.tasksOfSlot(service, task)] : [];
    // What a job lacks it begins anew, to be run at once, also where a task has just ended that may not be restarted any more.
    const isBegun = task.jobIteration !== null && task.desiredState === COMPLETE;
    const live = others.filter(
      (other) => !isBegun && other.desiredState <= COMPLETE && other.jobIteration === task.jobIteration,
    );
    const ended = live.find((other) => isOver(other, tables.node.get(other.nodeId)));
    const older = live.find((other) => other.specVersion !== task.specVersion);
    const forOlder = older && live.some((other) => this.wasLost(other, entry.at)) ? 'replacement' : 'update';
    const replaces = ended ?? older ?? null;
    const node = replaces && tables.node.get(replaces.nodeId);
    this.records.set(task.id, {
      id: task.id,
      serviceId: task.serviceId,
      created: { index: entry.index, at: task.meta.createdAt, truly: entry.at },
      term: entry.term,
      how: ended ? (ended.specVersion === task.specVersion ? 'restart' : 'replacement') : older ? forOlder : 'new',
      replaces,
      stopsIt: entry.changes.some(
        ({ object }) => object.id === replaces?.id && (object as Task).desiredState > COMPLETE,
      ),
      fromDrained: node?.spec.availability === 'drain',
      fromDown: replaces !== null && replaces.nodeId !== '' && this.isDown(replaces.nodeId),
      stopped: null,
      ran: null,
      ended: null,
    });
  }

  /** Its node is back, and it is restarted all the same: a moment later, or, if it was held back, when its delay is over. */
  private wasLost({ id, nodeId, desiredState }: Task, now: Micros): boolean {
    const [lost, record] = [this.lost.get(nodeId), this.records.get(id)];
    if (!lost || !record || lost.index <= record.created.index) return false;
    return desiredState === READY || now - lost.truly < A_MOMENT;
  }

  private changed(entry: CommittedEntry, task: Task, old: Task): void {
    const record = this.records.get(task.id);
    if (!record) return;
    const moment = { index: entry.index, at: task.meta.updatedAt, truly: entry.at };
    if (task.desiredState > COMPLETE && old.desiredState <= COMPLETE)
      record.stopped = { nodeId: task.nodeId, ...moment };
    if (task.status.state >= RUNNING) record.ran ??= moment;
    if (task.status.state > RUNNING) record.ended ??= moment;
  }
}

/** When a manager last heard of the task, by its own clock; before any has, when it was given its state. */
export function heardOfAt({ status }: Task): Micros {
  return status.appliedAt ?? status.timestamp;
}

/** Has the task ended, or is its node gone, down or drained: then it is to be replaced. */
export function isOver(task: Task, node: Node | undefined): boolean {
  if (task.status.state > RUNNING) return true;
  if (task.nodeId === '') return false;
  return node === undefined || isLost(node);
}

function isLost({ status, spec }: Node): boolean {
  return status.state === 'down' || spec.availability === 'drain';
}

/** Is a task that was held back let go by this change. */
export function isLetGo(task: Task, old: Task | undefined): boolean {
  return old?.desiredState === READY && task.desiredState > READY && task.desiredState <= COMPLETE;
}
