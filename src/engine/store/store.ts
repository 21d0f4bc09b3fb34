/**
 * One manager's replicated object store. `swarmkit: manager/state/store/memory.go`
 *
 * Reads see the applied state. A write is a transaction over an overlay (`Transaction`) that yields a list of changes.
 * The manager proposes that list as one Raft entry, and every member applies it (`apply`) once it is committed. Only
 * one write transaction is in progress at a time, so each starts from the latest applied state.
 *
 * The tables and the task indexes (by service, node and slot) are rebuilt from the objects, which are immutable and
 * shared. A task never changes its service or slot.
 */

import { cached } from '../../lib/cached.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Cluster, Meta, ObjectKind, Service, StoreObject, StoreObjects, Task } from './objects.ts';

/** One change of one object; a raft entry carries a list of them. */
export type StoreChange =
  | { readonly action: 'create' | 'update'; readonly object: StoreObject }
  | { readonly action: 'remove'; readonly kind: ObjectKind; readonly id: string };

/** A change as watchers see it, including the previous object. Its `kind` tells the type of both objects. */
export type StoreEvent<Kind extends ObjectKind = ObjectKind> = { [K in Kind]: ObjectEvent<K> }[Kind];

interface ObjectEvent<Kind extends ObjectKind> {
  readonly action: 'create' | 'update' | 'remove';
  readonly kind: Kind;
  readonly id: string;
  /** The new object; on removal the last one. */
  readonly object: StoreObjects[Kind];
  readonly old: StoreObjects[Kind] | undefined;
  /** The trace event that reports this change. The leader sets it before watchers are notified. */
  cause?: number;
}

type NamedKind = Exclude<ObjectKind, 'node' | 'task'>;
type Tables = { [K in ObjectKind]: Map<string, StoreObjects[K]> };

/** The contents of a store snapshot. Plain data. */
export interface StoreState {
  tables: Tables;
  /** Raft index of the last applied entry, which becomes the version of the next write. */
  version: number;
  /**
   * By node: its task ids up to the latest assignment, in the order in which it got them. The table cannot tell that order,
   * and a copy of the simulation must keep it. A Raft snapshot has none.
   */
  assigned?: Map<string, Set<string>>;
}

export function initialStore(): StoreState {
  return { tables: cloneTables({}), version: 0 };
}

/** The read interface of both the store and a transaction. Lists are in order of creation. */
export interface StoreReader {
  get<K extends ObjectKind>(kind: K, id: string): StoreObjects[K] | undefined;
  all<K extends ObjectKind>(kind: K): Iterable<StoreObjects[K]>;
  count(kind: ObjectKind): number;
  /** By spec name, ignoring case (not for nodes and tasks). */
  byName<K extends NamedKind>(kind: K, name: string): StoreObjects[K] | undefined;
  tasksOfService(serviceId: string): Task[];
  tasksOfNode(nodeId: string): Task[];
  tasksOfSlot(serviceId: string, slot: number): Task[];
}

/** Returns the cluster object, which is the only one of its kind, or undefined before it exists. */
export function theCluster(reader: StoreReader): Cluster | undefined {
  const [cluster] = reader.all('cluster');
  return cluster;
}

type TaskIndex = Map<string, Map<string, Task>>;

export class Store implements StoreReader {
  readonly state: StoreState;
  /** Null until a task is looked up or written. A follower that was restored from a checkpoint may need neither. */
  private indexes: { readonly byService: TaskIndex; readonly byNode: TaskIndex } | null = null;
  /** By service and slot. A service is indexed when one of its slots is first read. */
  private bySlot = new Map<string, Map<number, string[]>>();
  private readonly listeners: ((events: readonly StoreEvent[]) => void)[] = [];

  constructor(state: StoreState) {
    this.state = state;
  }

  get<K extends ObjectKind>(kind: K, id: string): StoreObjects[K] | undefined {
    return this.state.tables[kind].get(id);
  }

  all<K extends ObjectKind>(kind: K): Iterable<StoreObjects[K]> {
    return this.state.tables[kind].values();
  }

  count(kind: ObjectKind): number {
    return this.state.tables[kind].size;
  }

  byName<K extends NamedKind>(kind: K, name: string): StoreObjects[K] | undefined {
    return findByName(this.all(kind), name);
  }

  tasksOfService(serviceId: string): Task[] {
    return [...(this.indexed().byService.get(serviceId)?.values() ?? [])];
  }

  tasksOfNode(nodeId: string): Task[] {
    return [...(this.indexed().byNode.get(nodeId)?.values() ?? [])];
  }

  tasksOfSlot(serviceId: string, slot: number): Task[] {
    const tasks = this.indexed().byService.get(serviceId);
    if (!tasks) return [];
    let slots = this.bySlot.get(serviceId);
    if (!slots) {
      this.bySlot.set(serviceId, (slots = new Map()));
      for (const task of tasks.values()) addToSlot(slots, task);
    }
    return (slots.get(slot) ?? []).map((id) => tasks.get(id)!);
  }

  /** Subscribes to the changes of each applied entry, delivered once all of them are in the tables (`EventCommit`). */
  onCommit(listener: (events: readonly StoreEvent[]) => void): void {
    this.listeners.push(listener);
  }

  /**
   * Applies a committed entry at Raft index `index` and returns the resulting events. Removing or updating a missing
   * object is a bug.
   */
  apply(changes: readonly StoreChange[], index: number): readonly StoreEvent[] {
    const events = changes.map((change) => this.applyOne(change) as StoreEvent);
    this.state.version = index;
    for (const listener of this.listeners) listener(events);
    return events;
  }

  /** Replaces all contents with a snapshot's state. Watchers are not notified; the caller restarts them. */
  restore(state: StoreState): void {
    this.state.tables = cloneTables(state.tables);
    this.state.version = state.version;
    delete this.state.assigned;
    this.indexes = null;
    this.bySlot = new Map();
  }

  /** The state for a raft snapshot: objects shared, tables copied. */
  save(): StoreState {
    return { tables: cloneTables(this.state.tables), version: this.state.version };
  }

  private applyOne(change: StoreChange): ObjectEvent<ObjectKind> {
    // The lists by node are in order of assignment, so they must exist before a task changes.
    if ((change.action === 'remove' ? change.kind : change.object.kind) === 'task') this.indexed();
    if (change.action === 'remove') {
      const table = this.state.tables[change.kind] as Map<string, StoreObject>;
      const old = table.get(change.id);
      if (!old) throw new Error(`store: removal of absent ${change.kind} ${change.id}`);
      table.delete(change.id);
      if (old.kind === 'task') this.unindex(old);
      return { action: 'remove', kind: change.kind, id: change.id, object: old, old };
    }
    const { object } = change;
    const table = this.state.tables[object.kind] as Map<string, StoreObject>;
    const old = table.get(object.id);
    // A creation needs an unused id, and an update an existing object.
    if ((old === undefined) !== (change.action === 'create'))
      throw new Error(`store: ${change.action} of ${object.kind} ${object.id}`);
    table.set(object.id, object);
    if (object.kind === 'task') {
      // The service's list keeps its order, so that it is the same as after a restore.
      const isAssigned = old && (old as Task).nodeId !== object.nodeId;
      if (isAssigned) this.leaveNode(old as Task);
      this.index(object);
      if (isAssigned && object.nodeId) this.noteAssignment(object);
      const slots = old ? undefined : this.bySlot.get(object.serviceId);
      if (slots) addToSlot(slots, object);
    }
    return { action: change.action, kind: object.kind, id: object.id, object, old };
  }

  private indexed(): NonNullable<Store['indexes']> {
    if (this.indexes) return this.indexes;
    this.indexes = { byService: new Map(), byNode: new Map() };
    for (const [node, ids] of this.state.assigned ?? [])
      for (const id of ids) into(this.indexes.byNode, node, this.state.tables.task.get(id)!);
    for (const task of this.state.tables.task.values()) this.index(task);
    return this.indexes;
  }

  private index(task: Task): void {
    into(this.indexed().byService, task.serviceId, task);
    if (task.nodeId) into(this.indexed().byNode, task.nodeId, task);
  }

  /** Appends the task to its node's list in `state.assigned`, and rebuilds that list if it lacks other tasks. */
  private noteAssignment({ id, nodeId }: Task): void {
    const assigned = (this.state.assigned ??= new Map<string, Set<string>>());
    const onNode = this.indexed().byNode.get(nodeId)!;
    if (assigned.get(nodeId)?.add(id).size !== onNode.size) assigned.set(nodeId, new Set(onNode.keys()));
  }

  private leaveNode({ id, nodeId }: Task): void {
    this.indexed().byNode.get(nodeId)?.delete(id);
    this.state.assigned?.get(nodeId)?.delete(id);
  }

  private unindex(task: Task): void {
    this.leaveNode(task);
    const slots = this.bySlot.get(task.serviceId);
    if (slots) removeFromSlot(slots, task);
    const ofService = this.indexed().byService.get(task.serviceId);
    ofService?.delete(task.id);
    if (ofService?.size !== 0) return;
    this.indexed().byService.delete(task.serviceId);
    this.bySlot.delete(task.serviceId);
  }
}

/**
 * A write transaction, whose reads see its own writes. `changes()` returns at most one change per object.
 * `create` and `update` replace the `meta` of the objects given to them.
 */
export class Transaction implements StoreReader {
  private readonly base: Store;
  /** The leader's wall time, because other machines read what is written. */
  readonly now: Micros;
  private readonly overlay = new Map<string, StoreChange>();
  private readonly newIds: { [K in ObjectKind]?: Set<string> } = {};
  /** The ids of the new tasks of all services, by slot. */
  private readonly newBySlot = new Map<number, string[]>();

  constructor(base: Store, now: Micros) {
    this.base = base;
    this.now = now;
  }

  get<K extends ObjectKind>(kind: K, id: string): StoreObjects[K] | undefined {
    const change = this.overlay.get(id);
    if (!change) return this.base.get(kind, id);
    return change.action === 'remove' ? undefined : (change.object as StoreObjects[K]);
  }

  *all<K extends ObjectKind>(kind: K): Iterable<StoreObjects[K]> {
    for (const object of this.base.all(kind)) {
      const seen = this.overlay.size === 0 ? object : this.get(kind, object.id);
      if (seen) yield seen as StoreObjects[K];
    }
    for (const id of this.newIds[kind] ?? []) {
      const object = this.get(kind, id);
      if (object) yield object;
    }
  }

  count(kind: ObjectKind): number {
    let n = this.base.count(kind);
    for (const change of this.overlay.values()) {
      if (change.action === 'create' && change.object.kind === kind) n++;
      if (change.action === 'remove' && change.kind === kind && this.base.get(kind, change.id)) n--;
    }
    return n;
  }

  byName<K extends NamedKind>(kind: K, name: string): StoreObjects[K] | undefined {
    return findByName(this.all(kind), name);
  }

  tasksOfService(serviceId: string): Task[] {
    return this.withOwnWrites(this.base.tasksOfService(serviceId), serviceId, this.newIds.task);
  }

  tasksOfNode(nodeId: string): Task[] {
    return this.tasksWhere(this.base.tasksOfNode(nodeId), (task) => task.nodeId === nodeId);
  }

  tasksOfSlot(serviceId: string, slot: number): Task[] {
    return this.withOwnWrites(this.base.tasksOfSlot(serviceId, slot), serviceId, this.newBySlot.get(slot));
  }

  /** Adds an object; its id must be new. */
  create(object: StoreObject): void {
    if (this.get(object.kind, object.id)) throw new Error(`store: ${object.kind} ${object.id} exists`);
    const meta = { version: this.base.state.version, createdAt: this.now, updatedAt: this.now };
    this.overlay.set(object.id, { action: 'create', object: withMeta(object, meta) });
    (this.newIds[object.kind] ??= new Set()).add(object.id);
    if (object.kind === 'task') addToSlot(this.newBySlot, object);
  }

  /** Replaces an existing object. */
  update(object: StoreObject): void {
    const old = this.get(object.kind, object.id);
    if (!old) throw new Error(`store: ${object.kind} ${object.id} is not there`);
    const fresh = this.overlay.get(object.id)?.action === 'create';
    const meta = { version: this.base.state.version, createdAt: old.meta.createdAt, updatedAt: this.now };
    this.overlay.set(object.id, { action: fresh ? 'create' : 'update', object: withMeta(object, meta) });
  }

  /** Removes an existing object. */
  remove(kind: ObjectKind, id: string): void {
    const object: StoreObject | undefined = this.get(kind, id);
    if (!object) throw new Error(`store: ${kind} ${id} is not there`);
    if (this.base.get(kind, id)) {
      this.overlay.set(id, { action: 'remove', kind, id });
      return;
    }
    this.overlay.delete(id);
    this.newIds[kind]?.delete(id);
    if (object.kind === 'task') removeFromSlot(this.newBySlot, object);
  }

  /** How many objects this transaction has changed so far. `PlacementBatch` in swarmkit splits at 200. */
  get size(): number {
    return this.overlay.size;
  }

  /** Returns the changes, in the order in which their objects were first touched. */
  changes(): StoreChange[] {
    return [...this.overlay.values()];
  }

  /** Returns the stored tasks as this transaction leaves them, followed by the service's tasks among the new ones. */
  private withOwnWrites(stored: Task[], serviceId: string, newIds: Iterable<string> = []): Task[] {
    if (this.overlay.size === 0) return stored;
    const tasks: Task[] = [];
    for (const task of stored) {
      const change = this.overlay.get(task.id);
      if (change?.action !== 'remove') tasks.push((change?.object as Task | undefined) ?? task);
    }
    for (const id of newIds) {
      const task = this.get('task', id);
      if (task?.serviceId === serviceId) tasks.push(task);
    }
    return tasks;
  }

  /** Returns the tasks that pass `belongs` after this transaction's writes: those of `base`, then any others. */
  private tasksWhere(base: Task[], belongs: (task: Task) => boolean): Task[] {
    if (this.overlay.size === 0) return base;
    const tasks: Task[] = [];
    const seen = new Set<string>();
    for (const { id } of base) {
      seen.add(id);
      const task = this.get('task', id);
      if (task && belongs(task)) tasks.push(task);
    }
    for (const [id, change] of this.overlay) {
      if (change.action === 'remove' || change.object.kind !== 'task' || seen.has(id)) continue;
      if (belongs(change.object)) tasks.push(change.object);
    }
    return tasks;
  }
}

/**
 * Tasks are most of what is written and are read everywhere. Built field by field, they share one hidden class, which
 * spread copies do not.
 */
function withMeta(object: StoreObject, meta: Meta): StoreObject {
  if (object.kind !== 'task') return { ...object, meta };
  return {
    kind: 'task',
    id: object.id,
    meta,
    spec: object.spec,
    specVersion: object.specVersion,
    serviceId: object.serviceId,
    serviceAnnotations: object.serviceAnnotations,
    slot: object.slot,
    nodeId: object.nodeId,
    annotations: object.annotations,
    status: object.status,
    desiredState: object.desiredState,
    networks: object.networks,
    endpoint: object.endpoint,
    logDriver: object.logDriver,
    assignedGeneric: object.assignedGeneric,
    jobIteration: object.jobIteration,
  } satisfies Required<Task>;
}

function findByName<T extends StoreObject>(objects: Iterable<T>, name: string): T | undefined {
  const wanted = name.toLowerCase();
  for (const object of objects) {
    if ((object as unknown as Service).spec.annotations.name.toLowerCase() === wanted) return object;
  }
  return undefined;
}

function into(index: TaskIndex, key: string, task: Task): void {
  cached(index, key, () => new Map()).set(task.id, task);
}

function addToSlot(slots: Map<number, string[]>, { slot, id }: Task): void {
  const ids = slots.get(slot);
  if (ids) ids.push(id);
  else slots.set(slot, [id]);
}

function removeFromSlot(slots: Map<number, string[]>, { slot, id }: Task): void {
  const others = slots.get(slot)?.filter((other) => other !== id) ?? [];
  if (others.length > 0) slots.set(slot, others);
  else slots.delete(slot);
}

function cloneTables(tables: Partial<Tables>): Tables {
  return {
    node: new Map(tables.node),
    service: new Map(tables.service),
    task: new Map(tables.task),
    network: new Map(tables.network),
    cluster: new Map(tables.cluster),
    secret: new Map(tables.secret),
    config: new Map(tables.config),
  };
}
