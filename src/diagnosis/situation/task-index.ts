/** Finds the tasks of a snapshot by id, node and service. Only rows that have changed since the last snapshot are read. */
import { changedRows } from '../../lib/row-changes.ts';
import type { TaskView } from '../../protocol/snapshot.ts';
import type { Placement } from '../../protocol/story.ts';

export const nameOf = ({ serviceName, slot }: TaskView): string => (slot > 0 ? `${serviceName}.${slot}` : serviceName);

export const placementOf = (task: TaskView): Placement => ({ task: nameOf(task), node: task.machine ?? '' });

const ENDED: ReadonlySet<string> = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

export const hasEnded = ({ state }: TaskView): boolean => ENDED.has(state);

export const isWanted = ({ desiredState }: TaskView): boolean =>
  desiredState === 'running' || desiredState === 'ready' || desiredState === 'complete';

/** Returns true if the managers count the task towards its service's replicas. */
export const isRunning = (task: TaskView): boolean => task.state === 'running' && isWanted(task);

export const byName = (a: TaskView, b: TaskView): number =>
  compare(a.serviceName, b.serviceName) ||
  a.slot - b.slot ||
  compare(a.machine ?? '', b.machine ?? '') ||
  compare(a.id, b.id);

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

type Groups = Map<string | null, Set<TaskView>>;

export class TaskIndex {
  #rows: readonly TaskView[] = [];
  readonly #byId = new Map<string, TaskView>();
  /** Only tasks that have not ended. */
  readonly #byNode: Groups = new Map();
  /** Only tasks that are wanted, and neither run nor have completed. */
  readonly #waiting: Groups = new Map();

  readonly #sorted = new WeakMap<Set<TaskView>, TaskView[]>();

  follow(rows: readonly TaskView[]): void {
    const { removed, added } = changedRows(this.#rows, rows);
    this.#rows = rows;
    for (const { serviceId } of [...removed, ...added]) {
      const group = this.#waiting.get(serviceId);
      if (group) this.#sorted.delete(group);
    }
    for (const task of removed) {
      this.#byId.delete(task.id);
      leave(this.#byNode, task.nodeId, task);
      leave(this.#waiting, task.serviceId, task);
    }
    for (const task of added) {
      this.#byId.set(task.id, task);
      if (!hasEnded(task)) enter(this.#byNode, task.nodeId, task);
      if (isWanted(task) && task.state !== 'running' && task.state !== 'complete')
        enter(this.#waiting, task.serviceId, task);
    }
  }

  get(id: string): TaskView | undefined {
    return this.#byId.get(id);
  }

  /** The tasks of a node that have not ended, as far as the managers know. */
  on(nodeId: string): TaskView[] {
    return [...(this.#byNode.get(nodeId) ?? [])].sort(byName);
  }

  countOn(nodeId: string): number {
    return this.#byNode.get(nodeId)?.size ?? 0;
  }

  /** The tasks of a service that should run and do not. */
  waiting(serviceId: string): readonly TaskView[] {
    const group = this.#waiting.get(serviceId);
    if (!group) return [];
    const sorted = this.#sorted.get(group) ?? [...group].sort(byName);
    this.#sorted.set(group, sorted);
    return sorted;
  }
}

function enter(groups: Groups, key: string | null, task: TaskView): void {
  groups.set(key, (groups.get(key) ?? new Set<TaskView>()).add(task));
}

function leave(groups: Groups, key: string | null, task: TaskView): void {
  const group = groups.get(key);
  if (group?.delete(task) && group.size === 0) groups.delete(key);
}
