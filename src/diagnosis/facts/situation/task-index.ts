/** Indexes a snapshot's tasks by id, node and service. An update reads only the tasks that have changed. */

import { cached } from '../../../lib/cached.ts';
import { changedRows } from '../../../lib/row-changes.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import type { Placement } from '../../../protocol/story.ts';
import { nameOf } from '../../../protocol/task-slot.ts';

export const placementOf = (task: TaskView): Placement => ({ task: nameOf(task), node: task.machine ?? '' });

const ENDED: ReadonlySet<string> = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

export const hasEnded = ({ state }: TaskView): boolean => ENDED.has(state);

/** Returns true if the task's desired state is one in which the swarm still needs it. */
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

  /** Only the running tasks of jobs, which a service's row does not count. */
  readonly #completing: Groups = new Map();

  /** The lists that were made of each group, until it changes. */
  readonly #listed = new WeakMap<Set<TaskView>, TaskView[]>();

  update(rows: readonly TaskView[]): void {
    const { removed, added } = changedRows(this.#rows, rows);
    this.#rows = rows;
    for (const { serviceId, nodeId } of [...removed, ...added])
      for (const group of [this.#waiting.get(serviceId), this.#byNode.get(nodeId)])
        if (group) this.#listed.delete(group);
    for (const task of removed) {
      this.#byId.delete(task.id);
      removeFromGroup(this.#byNode, task.nodeId, task);
      removeFromGroup(this.#waiting, task.serviceId, task);
      removeFromGroup(this.#completing, task.serviceId, task);
    }
    for (const task of added) {
      this.#byId.set(task.id, task);
      if (!hasEnded(task)) addToGroup(this.#byNode, task.nodeId, task);
      if (isWanted(task) && task.state !== 'running' && task.state !== 'complete')
        addToGroup(this.#waiting, task.serviceId, task);
      if (task.state === 'running' && task.desiredState === 'complete')
        addToGroup(this.#completing, task.serviceId, task);
    }
  }

  get(id: string | null | undefined): TaskView | undefined {
    return this.#byId.get(id ?? '');
  }

  /** The tasks of a node that have not ended, as far as the managers know. */
  on(nodeId: string): TaskView[] {
    return [...(this.#byNode.get(nodeId) ?? [])].sort(byName);
  }

  /** The service tasks that the managers count as running on a node. It is the same list until one changes. */
  runningOn(nodeId: string): readonly TaskView[] {
    return this.#list(this.#byNode.get(nodeId), (tasks) => tasks.filter((task) => task.serviceId && isRunning(task)));
  }

  countOn(nodeId: string): number {
    return this.#byNode.get(nodeId)?.size ?? 0;
  }

  /** The tasks of a service that should run and do not. */
  waiting(serviceId: string): readonly TaskView[] {
    return this.#list(this.#waiting.get(serviceId), (tasks) => tasks.sort(byName));
  }

  /** The tasks of a job that the managers count as running. */
  completing(serviceId: string): TaskView[] {
    return [...(this.#completing.get(serviceId) ?? [])];
  }

  #list(group: Set<TaskView> | undefined, make: (tasks: TaskView[]) => TaskView[]): readonly TaskView[] {
    return group ? cached(this.#listed, group, () => make([...group])) : [];
  }
}

function addToGroup(groups: Groups, key: string | null, task: TaskView): void {
  groups.set(key, (groups.get(key) ?? new Set<TaskView>()).add(task));
}

function removeFromGroup(groups: Groups, key: string | null, task: TaskView): void {
  const group = groups.get(key);
  if (group?.delete(task) && group.size === 0) groups.delete(key);
}
