/** The figures of a service's row, kept up to date as its tasks come, change and go. */
import type { ServiceView } from '../../protocol/snapshot.ts';
import { type Service, type Task, TaskState } from '../store/objects.ts';

/** Identifies a slot within its service: by number, or by node for global services. */
export type SlotKey = number | string;

export function slotKey(task: Task): SlotKey {
  return task.slot > 0 || task.jobIteration !== null ? task.slot : task.nodeId;
}

export class TaskCounts {
  private wanted = 0;
  private starting = 0;
  private running = 0;
  private completed = 0;
  private unfit = 0;
  private readonly runningByNode = new Map<string, number>();
  private readonly wantedBySlot = new Map<SlotKey, number>();
  /** The tasks that ended by themselves. */
  private readonly endedBySlot = new Map<SlotKey, number>();
  /** The tasks of a global service that are no longer wanted, by node and id. */
  private readonly unwantedByNode = new Map<string, Map<string, Task>>();

  /** Counts a task in, or with -1 out again. */
  count(task: Task, by: 1 | -1): void {
    const { desiredState, status } = task;
    if (desiredState <= TaskState.complete) {
      this.wanted += by;
      addTo(this.wantedBySlot, slotKey(task), by);
      if (status.state < TaskState.running) this.starting += by;
      if (status.state === TaskState.pending && status.err !== '') this.unfit += by;
    }
    if (status.state === TaskState.running && desiredState <= TaskState.running) {
      this.running += by;
      addTo(this.runningByNode, task.nodeId, by);
    }
    if (status.state === TaskState.complete) this.completed += by;
    if (desiredState === TaskState.shutdown && hasEndedItself(task)) addTo(this.endedBySlot, slotKey(task), by);
    if (desiredState > TaskState.complete && slotKey(task) === task.nodeId) this.countUnwanted(task, by);
  }

  private countUnwanted(task: Task, by: 1 | -1): void {
    const tasks = this.unwantedByNode.get(task.nodeId) ?? new Map<string, Task>();
    if (by > 0) tasks.set(task.id, task);
    else if (tasks.get(task.id) === task) tasks.delete(task.id);
    if (tasks.size > 0) this.unwantedByNode.set(task.nodeId, tasks);
    else this.unwantedByNode.delete(task.nodeId);
  }

  /** A node's failed task can have had a successor, which a drain or the node's loss has ended since. */
  private wasRestarted(slot: SlotKey): boolean {
    const tasks = typeof slot === 'string' ? [...(this.unwantedByNode.get(slot)?.values() ?? [])] : [];
    const last = tasks.sort((a, b) => a.meta.createdAt - b.meta.createdAt).at(-1);
    return last !== undefined && !hasEndedItself(last);
  }

  /** Tasks on nodes that are down do not count as running. */
  figures(
    { spec: { mode } }: Service,
    downNodes: Iterable<string>,
  ): Pick<ServiceView, 'desired' | 'running' | 'completed' | 'starting' | 'left' | 'unfit'> {
    const { wanted, starting, completed, unfit } = this;
    let { running } = this;
    for (const node of downNodes) running -= this.runningByNode.get(node) ?? 0;
    const left = this.slotsLeft(mode);
    return {
      desired:
        mode.kind === 'replicated' ? mode.replicas : mode.kind === 'replicated-job' ? mode.totalCompletions : wanted,
      running,
      ...(mode.kind.endsWith('-job') && { completed, ...(starting > 0 && { starting }) }),
      ...(left > 0 && { left }),
      ...(unfit > 0 && { unfit }),
    };
  }

  /**
   * Counts the slots whose task ended by itself and has no successor. A permitted restart replaces the task in the same
   * turn, so these are the slots whose restart policy forbids one.
   */
  private slotsLeft(mode: Service['spec']['mode']): number {
    let left = 0;
    for (const slot of this.endedBySlot.keys()) if (!this.wantedBySlot.has(slot) && !this.wasRestarted(slot)) left++;
    // A slot that was scaled away keeps its old failures for a while, but no replica is missing.
    return mode.kind === 'replicated' ? Math.min(left, Math.max(0, mode.replicas - this.wantedBySlot.size)) : left;
  }
}

const hasEndedItself = ({ status: { state } }: Task): boolean =>
  state === TaskState.complete || state === TaskState.failed || state === TaskState.rejected;

function addTo<Key>(counts: Map<Key, number>, key: Key, by: number): void {
  const count = (counts.get(key) ?? 0) + by;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
