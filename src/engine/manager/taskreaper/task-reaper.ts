/**
 * The task reaper deletes tasks with desired state REMOVE once they have stopped, and the oldest finished tasks of a
 * slot beyond the history limit. Source: `swarmkit: manager/orchestrator/taskreaper/task_reaper.go`.
 *
 * A slot is checked after a task is created in it: every 250 ms, or at once if more than 1000 items are waiting. The
 * limit includes the running task. A limit on restart attempts overrides it, because the history is needed to count
 * them.
 */

import type { Micros } from '../../../protocol/events.ts';
import type { TaskReason } from '../../../protocol/reasons.ts';
import { settingOf } from '../../../protocol/settings.ts';
import { milliseconds } from '../../kernel/time.ts';
import { decisionOnService, defeating, serviceSetting } from '../../store/concerned.ts';
import type { Service, Task } from '../../store/objects.ts';
import { TaskState } from '../../store/objects.ts';
import { type StoreEvent, type StoreReader, type Transaction, theCluster } from '../../store/store.ts';
import { DEFAULT_CLUSTER_SPEC } from '../controlapi/defaults.ts';
import { CHANGES_PER_TURN, isJob } from '../orchestrator/service.ts';
import { slotKey, slotTasks } from '../orchestrator/slot.ts';
import { isTerminal, taskRefs, taskTimestamp } from '../orchestrator/task.ts';
import type { LeaderContext, Subsystem } from '../subsystem.ts';

const MAX_DIRTY = 1000;
const BATCHING_INTERVAL: Micros = milliseconds(250);

interface DirtySlot {
  readonly serviceId: string;
  readonly slot: number;
  readonly nodeId: string;
}

export interface TaskReaperState {
  /** Slots whose history may be too long. */
  dirty: Map<string, DirtySlot>;
  /** Tasks to delete: desired REMOVE and stopped, or never assigned. */
  cleanup: Set<string>;
  timer: number;
}

export class TaskReaper implements Subsystem<TaskReaperState> {
  readonly name = 'task-reaper';
  readonly state: TaskReaperState;
  private readonly context: LeaderContext;

  constructor(context: LeaderContext, state?: TaskReaperState) {
    this.context = context;
    this.state = state ?? { dirty: new Map(), cleanup: new Set(), timer: 0 };
  }

  start(): void {
    for (const task of this.context.store.all('task')) if (isRemovable(task)) this.state.cleanup.add(task.id);
    if (this.state.cleanup.size > 0) this.context.requestWrite(this.name);
  }

  onCommit(events: readonly StoreEvent[]): void {
    const { state, context } = this;
    for (const { kind, action, object: task } of events) {
      if (kind !== 'task') continue;
      if (action === 'create') {
        const { serviceId, slot, nodeId } = task;
        state.dirty.set(`${serviceId}/${slot}/${nodeId}`, { serviceId, slot, nodeId });
        // A task that an update creates and a scale-down removes in the same write never gets an update event.
        if (task.desiredState === TaskState.remove) state.cleanup.add(task.id);
      } else if (action === 'update') {
        if (isRemovable(task)) state.cleanup.add(task.id);
      } else state.cleanup.delete(task.id);
    }
    const size = state.dirty.size + state.cleanup.size;
    if (size > MAX_DIRTY) {
      context.cancel(state.timer);
      state.timer = 0;
      context.requestWrite(this.name);
    } else if (size > 0 && state.timer === 0) {
      state.timer = context.schedule(this.name, BATCHING_INTERVAL, 'tick');
    }
  }

  timer(): void {
    this.state.timer = 0;
    this.context.requestWrite(this.name);
  }

  write(transaction: Transaction): void {
    const { state } = this;
    for (const id of state.cleanup) {
      if (this.isFull(transaction)) return;
      state.cleanup.delete(id);
      const task = transaction.get('task', id);
      // It may have been assigned since, in which case it is deleted once it has stopped on its node.
      if (task && isRemovable(task)) this.remove(transaction, task, { code: 'marked-for-removal' });
    }
    for (const [key, slot] of state.dirty) {
      if (this.isFull(transaction)) return;
      if (this.pruneSlot(transaction, slot)) state.dirty.delete(key);
    }
  }

  /** Returns true if the turn is full, and requests another. */
  private isFull(transaction: Transaction): boolean {
    if (transaction.size < CHANGES_PER_TURN) return false;
    this.context.requestWrite(this.name);
    return true;
  }

  /** Returns false if the slot must be checked again because several of its tasks are still running. */
  private pruneSlot(transaction: Transaction, slot: DirtySlot): boolean {
    const service = transaction.get('service', slot.serviceId);
    if (!service) return true;
    const limit = historyLimit(transaction, service);
    if (limit < 0) return true;
    const tasks = historyOf(transaction, service, slot);
    let surplus = tasks.length - limit;
    if (surplus <= 0) return true;
    let running = 0;
    for (const task of tasks) {
      if (!isTerminal(task) && !willNeverRun(task)) {
        running++;
        continue;
      }
      this.remove(transaction, task, { code: 'history-limit', limit });
      const { maxAttempts } = service.spec.task.restart;
      const setting =
        maxAttempts > 0
          ? serviceSetting(service, 'restart-max-attempts', maxAttempts)
          : settingOf('task-history-limit', '', limit);
      const report = decisionOnService('history-pruned', service, setting);
      // With no room beside the new task, nothing is left to show why the old one failed.
      this.context.decided(limit <= 1 && task.status.err ? defeating(report) : report);
      surplus--;
      if (surplus <= 0) break;
    }
    return running <= 1;
  }

  private remove(transaction: Transaction, task: Task, why: TaskReason): void {
    transaction.remove('task', task.id);
    const payload = { service: task.serviceAnnotations.name, slot: task.slot, reasonCode: why };
    this.context.emit('task.reaped', taskRefs(task), payload);
  }
}

function historyLimit(reader: StoreReader, service: Service): number {
  const { maxAttempts } = service.spec.task.restart;
  if (maxAttempts > 0) return maxAttempts + 1;
  return (theCluster(reader)?.spec ?? DEFAULT_CLUSTER_SPEC).taskHistoryLimit;
}

/** The tasks of a slot, oldest report first. Those of jobs are never pruned. */
function historyOf(reader: StoreReader, service: Service, slot: DirtySlot): readonly Task[] {
  if (isJob(service)) return [];
  const tasks = slotTasks(reader, service, slotKey(service, slot));
  return tasks.toSorted((a, b) => taskTimestamp(a) - taskTimestamp(b));
}

/** Returns true if the task is to be deleted and is not running anywhere. */
function isRemovable({ serviceId, status, desiredState }: Task): boolean {
  // Without a service there is no history to keep.
  if (serviceId === '' && status.state >= TaskState.orphaned) return true;
  const isAnywhere = status.state >= TaskState.assigned && status.state < TaskState.complete;
  return desiredState === TaskState.remove && !isAnywhere;
}

function willNeverRun(task: Task): boolean {
  return task.status.state < TaskState.assigned && task.desiredState > TaskState.running;
}
