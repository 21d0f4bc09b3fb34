/**
 * Builds the snapshot's row for each task, incrementally. `follow` compares the store's tasks with those of the last
 * call, updates the counts per service, and marks the affected rows as stale. `build` then rebuilds only those.
 * Stored tasks are immutable and shared between managers, so comparing them by identity finds the changes, even after a
 * change of leader.
 */

import { cached } from '../../lib/cached.ts';
import { changedRows, splicesBetween } from '../../lib/row-changes.ts';
import type { EventId, ObjectRef, TraceEvent } from '../../protocol/events.ts';
import type { NodeView, TaskView } from '../../protocol/snapshot.ts';
import { claimFields } from '../../protocol/task-claims.ts';
import { expandTemplate, templateContext } from '../manager/template/template-context.ts';
import { type Task, TaskState, taskStateName } from '../store/objects.ts';
import type { Store } from '../store/store.ts';
import { type SlotKey, slotKey, TaskCounts } from './task-counts.ts';

interface TaskRow {
  task: Task;
  /** The task that the view was built from, or null before the first one. */
  shown: Task | null;
  view: TaskView | null;
}

interface ServiceTasks {
  /** Each slot's rows, in order of creation. */
  slots: Map<SlotKey, TaskRow[]>;
  /** By job iteration, which is null for a service that is no job. */
  counts: Map<Task['jobIteration'], TaskCounts>;
}

/** A manager that lags may lack tasks that come back, so the events of removed tasks are forgotten late, in batches. */
const REMOVED_KEPT = 1000;

export class TaskRows {
  /** The store's tasks at the last update, and the row of each. */
  private tasks: readonly Task[] = [];
  private rows: readonly TaskRow[] = [];
  private views: TaskView[] = [];
  private readonly byId = new Map<string, TaskRow>();
  private readonly byService = new Map<string, ServiceTasks>();
  private nodes: NodeView[] = [];
  private readonly hosts = new Map<string, string>();
  private readonly lastEvents = new Map<ObjectRef, EventId>();
  private removed: string[] = [];
  /** The rows whose views may be out of date. */
  private readonly stale = new Set<TaskRow>();
  /** Each slot's newest task during one build. A failing job's slot can hold thousands, which all ask for it. */
  private readonly newest = new Map<TaskRow[], Map<string, Task>>();
  private hasChanged = false;

  /** Records the latest event about each task. */
  noteEvent(event: TraceEvent): void {
    if (event.kind !== 'task.state' && event.kind !== 'task.created') return;
    for (const object of event.objects) {
      if (!object.startsWith('task:')) continue;
      this.lastEvents.set(object, event.id);
      // A restored cluster reads its whole trace before it has any rows.
      const row = this.byId.size > 0 && this.byId.get(object.slice('task:'.length));
      if (row) this.stale.add(row);
    }
  }

  /** Takes in the tasks that have been created, changed or removed since the last call. */
  follow(store: Store): void {
    const tasks = [...store.all('task')];
    const splices = splicesBetween(this.tasks, tasks);
    if (splices.length === 0) return;
    const rows: TaskRow[] = [];
    let next = 0;
    // Each splice replaces the old tasks `from`..`to` with the new ones `newFrom`..`newTo`. Rows in between are kept.
    for (const { from, to, newFrom, newTo } of splices) {
      for (; next < from; next++) rows.push(this.rows[next]!);
      for (; next < to; next++) if (!store.get('task', this.tasks[next]!.id)) this.remove(this.rows[next]!);
      for (let at = newFrom; at < newTo; at++) rows.push(this.put(tasks[at]!));
    }
    this.rows = rows.concat(this.rows.slice(next));
    this.tasks = tasks;
    this.hasChanged = true;
    if (this.removed.length > REMOVED_KEPT) this.forgetRemoved();
  }

  /** The counts of a service's tasks; for a job, of those of one iteration. */
  countsOf(serviceId: string, iteration: Task['jobIteration']): TaskCounts {
    return this.byService.get(serviceId)?.counts.get(iteration) ?? new TaskCounts();
  }

  /** Returns the rows of the store that was last followed. `nodes` give the tasks their machines. */
  build(store: Store, nodes: NodeView[]): TaskView[] {
    this.followNodes(store, nodes);
    for (const row of this.stale) this.refresh(row, store);
    this.stale.clear();
    this.newest.clear();
    if (!this.hasChanged) return this.views;
    this.hasChanged = false;
    const views: TaskView[] = [];
    for (const { view } of this.rows) if (view) views.push(view);
    this.views = views;
    return views;
  }

  /** Updates each node's machine name, and marks the tasks of a node whose name has changed as stale. */
  private followNodes(store: Store, nodes: NodeView[]): void {
    const { removed, added } = changedRows(this.nodes, nodes);
    this.nodes = nodes;
    const move = (nodeId: string, machine: string): void => {
      if ((this.hosts.get(nodeId) ?? '') === machine) return;
      if (machine) this.hosts.set(nodeId, machine);
      else this.hosts.delete(nodeId);
      // Before the first build every row is stale anyway.
      if (this.stale.size < this.rows.length)
        for (const { id } of store.tasksOfNode(nodeId)) this.stale.add(this.byId.get(id)!);
    };
    for (const { id } of removed) if (!store.get('node', id)) move(id, '');
    for (const { id, machine } of added) move(id, machine);
  }

  private put(task: Task): TaskRow {
    let row = this.byId.get(task.id);
    const movesSlot = !row || slotKey(row.task) !== slotKey(task);
    if (row) {
      this.countsFor(row.task).count(row.task, -1);
      if (movesSlot) this.leaveSlot(row);
      row.task = task;
    } else this.byId.set(task.id, (row = { task, shown: null, view: null }));
    this.countsFor(task).count(task, 1);
    if (movesSlot) this.enterSlot(row);
    this.stale.add(row);
    return row;
  }

  private remove(row: TaskRow): void {
    const { task } = row;
    this.countsFor(task).count(task, -1);
    this.leaveSlot(row);
    if (this.tasksOf(task).slots.size === 0) this.byService.delete(task.serviceId);
    this.byId.delete(task.id);
    this.stale.delete(row);
    this.removed.push(task.id);
  }

  /** Adds a row to its slot. Marks the slot's retired tasks as stale, because this one may be their new successor. */
  private enterSlot(row: TaskRow): void {
    const { slots } = this.tasksOf(row.task);
    const others = slots.get(slotKey(row.task));
    if (!others) return void slots.set(slotKey(row.task), [row]);
    for (const other of others) if (other.task.desiredState > TaskState.running) this.stale.add(other);
    others.push(row);
  }

  private leaveSlot(row: TaskRow): void {
    const { slots } = this.tasksOf(row.task);
    const key = slotKey(row.task);
    const others = slots.get(key)!.filter((other) => other !== row);
    for (const other of others) this.stale.add(other);
    if (others.length > 0) slots.set(key, others);
    else slots.delete(key);
  }

  private tasksOf({ serviceId }: Task): ServiceTasks {
    return cached(this.byService, serviceId, () => ({ slots: new Map(), counts: new Map() }));
  }

  private countsFor(task: Task): TaskCounts {
    return cached(this.tasksOf(task).counts, task.jobIteration, () => new TaskCounts());
  }

  private refresh(row: TaskRow, store: Store): void {
    const { task, view } = row;
    // The attachment task of a standalone container is shown as that container.
    if (task.spec.attachment) return;
    const machine = this.hosts.get(task.nodeId) ?? null;
    const successor = this.successorOf(task, store);
    const lastEvent = this.lastEvents.get(`task:${task.id}`) ?? 0;
    if (row.shown === task && view?.machine === machine && view.successor === successor && view.lastEvent === lastEvent)
      return;
    row.shown = task;
    row.view = taskView(task, machine, successor, lastEvent);
    if (task.status.state === TaskState.running) Object.assign(row.view, settingsOf(task, store));
    const isOfJob = store.get('service', task.serviceId)?.spec.mode.kind === 'replicated-job';
    if (task.slot === 0 && isOfJob) row.view.isSlotZero = true;
    if (task.jobIteration !== null) row.view.jobIteration = task.jobIteration;
    this.hasChanged = true;
  }

  /** Returns the id of the slot's newest task, if that replaces this one. */
  private successorOf(task: Task, store: Store): string | null {
    if (task.desiredState <= TaskState.running) return null;
    // All tasks of a global job have slot 0, so their successors are found per node.
    const isByNode =
      task.jobIteration !== null && store.get('service', task.serviceId)?.spec.mode.kind === 'global-job';
    const slot = this.tasksOf(task).slots.get(slotKey(task))!;
    let byNode = this.newest.get(slot);
    if (!byNode) {
      this.newest.set(slot, (byNode = new Map()));
      for (const { task: other } of slot) {
        const node = isByNode ? other.nodeId : '';
        if (other.meta.createdAt >= (byNode.get(node) ?? other).meta.createdAt) byNode.set(node, other);
      }
    }
    const newest = byNode.get(isByNode ? task.nodeId : '') ?? task;
    return newest === task ? null : newest.id;
  }

  private forgetRemoved(): void {
    for (const id of this.removed) if (!this.byId.has(id)) this.lastEvents.delete(`task:${id}`);
    this.removed = [];
  }
}

function taskView(task: Task, machine: string | null, successor: string | null, lastEvent: EventId): TaskView {
  return {
    id: task.id,
    serviceId: task.serviceId || null,
    serviceName: task.serviceAnnotations.name,
    slot: task.slot,
    nodeId: task.nodeId || null,
    machine,
    state: taskStateName(task.status.state),
    desiredState: taskStateName(task.desiredState),
    message: task.status.message,
    err: task.status.err,
    image: withoutDigest(task.spec.container.image),
    since: task.status.timestamp,
    createdAt: task.meta.createdAt,
    containerId: task.status.container?.id || null,
    exitCode: task.status.container?.id ? task.status.container.exitCode : null,
    lastEvent,
    successor,
    ...claimFields(
      task.spec.reservations,
      task.status.ports.map(({ publishedPort: published, targetPort: target, protocol }) => ({
        published,
        target,
        protocol,
      })),
    ),
  };
}

/** Returns the names of a task's secrets, and each template in its hostname, variables and mounts with its value. */
function settingsOf(task: Task, store: Store): Pick<TaskView, 'secrets' | 'templates'> {
  const { hostname, env, mounts, secrets } = task.spec.container;
  const templates: { text: string; value: string }[] = [];
  const add = (text: string): void => {
    const node = text.includes('{{') && store.get('node', task.nodeId)?.description;
    const expanded = node ? expandTemplate(text, templateContext(task, node)) : null;
    if (expanded?.ok) templates.push({ text, value: expanded.value });
  };
  add(hostname);
  for (const entry of env) if (entry.includes('=')) add(entry.slice(entry.indexOf('=') + 1));
  for (const { source, target } of mounts) [source, target].forEach(add);
  return {
    ...(secrets.length > 0 && { secrets: secrets.map(({ name }) => name) }),
    ...(templates.length > 0 && { templates }),
  };
}

export function withoutDigest(image: string): string {
  const at = image.indexOf('@sha256:');
  return at < 0 ? image : image.slice(0, at);
}
