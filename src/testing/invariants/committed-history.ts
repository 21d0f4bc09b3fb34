/**
 * Replays Raft entries into the checkers' own tables as soon as any manager has committed them. Checkers read this
 * history instead of the leader's memory, so they do not depend on who leads. They see each change once, with the old
 * object and the subsystem that wrote it.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { StoreEntry } from '../../engine/manager/manager-state.ts';
import type { RaftLog } from '../../engine/raft/log.ts';
import type { Entry } from '../../engine/raft/types.ts';
import type { Node, ObjectKind, Service, StoreObject, StoreObjects, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { RunningManagers } from './running-managers.ts';
import { Violation } from './violation.ts';

/** One change of one object. */
export interface Change {
  readonly action: 'create' | 'update' | 'remove';
  readonly kind: ObjectKind;
  readonly id: string;
  /** The object after the change, or its last version if it was removed. */
  readonly object: StoreObject;
  readonly old: StoreObject | undefined;
}

/** A committed write: one transaction of one subsystem. */
export interface CommittedEntry {
  readonly index: number;
  readonly term: number;
  readonly writer: string;
  /** The simulation time at which the commit was observed. Machine clocks may differ from it. */
  readonly at: Micros;
  readonly changes: readonly Change[];
}

/** Receives each write twice: before and after it is applied to the tables. */
export interface HistoryListener {
  before?(entry: CommittedEntry): void;
  after?(entry: CommittedEntry): void;
}

export type Tables = { readonly [K in ObjectKind]: Map<string, StoreObjects[K]> };

export class CommittedHistory {
  readonly tables: Tables = {
    node: new Map(),
    service: new Map(),
    task: new Map(),
    network: new Map(),
    cluster: new Map(),
    secret: new Map(),
    config: new Map(),
  };
  /** The index of the last write. The next field is the index of the last examined entry of any kind. */
  written = 0;
  private examined = 0;
  /** Machines whose clocks have been wrong at some time. */
  readonly everWrongClock = new Set<string>();
  /** Machines whose disks have been full at some time. */
  readonly everFullDisk = new Set<string>();
  /** Tasks that get no addresses until the allocator's next retry. `AllocationRetries` keeps this set. */
  readonly awaitingRetry = new Set<string>();
  /** When any clock was last set or changed its rate. */
  clocksChangedAt: Micros = Number.NEGATIVE_INFINITY;
  /** When the limit of task histories was last changed, by the leader's clock. */
  historyLimitSetAt: Micros = Number.NEGATIVE_INFINITY;
  /** When each object was last written, in simulation time. */
  private readonly changed = new Map<string, Micros>();
  /** When tasks were deleted. */
  private readonly deleted = new Map<string, Micros>();
  /** `SERVICE/NODE` of tasks that were deleted while the history limit was 0. */
  private readonly reapedWithoutHistory = new Set<string>();
  private readonly byService = new Map<string, Map<string, Task>>();
  private readonly byNode = new Map<string, Map<string, Task>>();
  private readonly beforeListeners: ((entry: CommittedEntry) => void)[] = [];
  private readonly afterListeners: ((entry: CommittedEntry) => void)[] = [];
  private readonly cluster: Cluster;
  private readonly runningManagers: RunningManagers;
  private readonly committed: ReadonlyMap<number, { readonly entry: Entry }>;

  /**
   * `committed` has the entries that other checkers saw, by index. It covers entries that were compacted as soon as
   * they were committed.
   */
  constructor(
    cluster: Cluster,
    runningManagers: RunningManagers,
    committed: ReadonlyMap<number, { readonly entry: Entry }>,
  ) {
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    this.committed = committed;
    cluster.kernel.onEventOf('input.fault', ({ data }) => {
      if (data?.kind === 'disk-full') this.everFullDisk.add(String(data.machine));
      if (data?.kind === 'clock-rate' || data?.kind === 'clock-jump') this.everWrongClock.add(String(data.machine));
      if (String(data?.kind).startsWith('clock-')) this.clocksChangedAt = cluster.now;
    });
  }

  /** True if no clock has ever been wrong, so that timestamps from different machines are comparable. */
  get hasCorrectClocks(): boolean {
    return this.everWrongClock.size === 0;
  }

  /** Adds a listener. Call before `observe`, so that it receives the first write. */
  listen(listener: HistoryListener): void {
    if (listener.before) this.beforeListeners.push(listener.before.bind(listener));
    if (listener.after) this.afterListeners.push(listener.after.bind(listener));
  }

  /** Applies the entries committed since the last call. */
  observe(): void {
    for (const { raft } of this.runningManagers.running) if (raft.log.commit > this.examined) this.catchUp(raft.log);
  }

  /** Returns the machine that leads in a term, if it is still running. */
  leaderOf(term: number): string | undefined {
    return this.runningManagers.running.find(({ raft }) => raft.role === 'leader' && raft.term === term)?.name;
  }

  /** Returns the time that a machine's timers measure, or simulation time if no machine is given. */
  timeOf(machine: string | undefined): Micros {
    return machine === undefined ? this.cluster.now : this.cluster.hardware.monotonicClock(machine);
  }

  /** When a task was deleted; undefined if it never was. */
  deletedAt(taskId: string): Micros | undefined {
    return this.deleted.get(taskId);
  }

  /**
   * With a history limit of 0, a failed task may be deleted before it is restarted. The global orchestrator ignores
   * deletions (`swarmkit: global/global.go Run`), so the node has no task until it or the service changes.
   */
  wasReapedWithoutHistory(service: Service, node: Node): boolean {
    return this.reapedWithoutHistory.has(`${service.id}/${node.id}`);
  }

  /** Returns when an object was last written, in simulation time. */
  changedAt({ id, meta }: StoreObject): Micros {
    return this.changed.get(id) ?? meta.updatedAt;
  }

  tasksOfService(id: string): Iterable<Task> {
    return this.byService.get(id)?.values() ?? [];
  }

  tasksOfNode(id: string): Iterable<Task> {
    return this.byNode.get(id)?.values() ?? [];
  }

  /** Returns the tasks of one replica: those with the same slot number or, for global services, on the same node. */
  tasksOfSlot(service: Service, { slot, nodeId }: Pick<Task, 'slot' | 'nodeId'>): Task[] {
    const { kind } = service.spec.mode;
    const perNode = kind === 'global' || kind === 'global-job';
    const tasks: Task[] = [];
    for (const task of this.tasksOfService(service.id))
      if (perNode ? task.nodeId === nodeId : task.slot === slot) tasks.push(task);
    return tasks;
  }

  private catchUp(log: RaftLog): void {
    if (this.examined === 0 && log.offset > 0) this.adopt();
    for (let index = this.examined + 1; index <= log.commit; index++) {
      const entry = log.entries[index - log.offset - 1] ?? this.committed.get(index)?.entry;
      if (!entry) throw new Error(`checkers: entry ${index} was cut off before anybody looked at it`);
      this.take(entry);
    }
  }

  /** Copies the store of the most advanced manager unchecked, because the log was compacted before the first check. */
  private adopt(): void {
    let best: { applied: number; version: number; tables: Tables } | null = null;
    for (const { swarm } of this.cluster.machines) {
      if (!swarm.manager) continue;
      const { store, raftNode } = swarm.manager.state;
      const { applied } = raftNode.raft.log;
      if (!best || applied > best.applied) best = { applied, version: store.version, tables: store.tables };
    }
    if (!best) return;
    for (const kind of Object.keys(this.tables) as ObjectKind[])
      for (const object of best.tables[kind].values()) this.put(object);
    this.written = best.version;
    this.examined = best.applied;
  }

  private take(committed: Entry): void {
    const { index, term } = committed;
    this.examined = index;
    if (committed.type !== 'normal' || committed.data === null) return;
    const { changes, writer } = committed.data as StoreEntry;
    const { now: at } = this.cluster;
    const entry = { index, term, writer, at, changes: changes.map((change) => this.read(change, index)) };
    for (const before of this.beforeListeners) before(entry);
    for (const { action, object } of entry.changes) {
      if (action === 'remove') this.drop(object);
      else this.put(object);
    }
    this.written = index;
    for (const after of this.afterListeners) after(entry);
  }

  private read(change: StoreEntry['changes'][number], index: number): Change {
    if (change.action === 'remove') {
      const old = this.tables[change.kind].get(change.id);
      if (!old)
        throw new Violation('I17 store', `entry ${index} removes ${change.kind} ${change.id}, which is not there`);
      return { action: 'remove', kind: change.kind, id: change.id, object: old, old };
    }
    const { action, object } = change;
    const old = this.tables[object.kind].get(object.id);
    if ((old === undefined) !== (action === 'create'))
      throw new Violation('I17 store', `entry ${index} is to ${action} ${object.kind} ${object.id}`);
    return { action, kind: object.kind, id: object.id, object, old };
  }

  private put(object: StoreObject): void {
    const table = this.tables[object.kind] as Map<string, StoreObject>;
    const old = table.get(object.id);
    table.set(object.id, object);
    this.changed.set(object.id, this.cluster.now);
    if (
      object.kind === 'cluster' &&
      old?.kind === 'cluster' &&
      old.spec.taskHistoryLimit !== object.spec.taskHistoryLimit
    )
      this.historyLimitSetAt = object.meta.updatedAt;
    if (object.kind !== 'task') return;
    if (old && (old as Task).nodeId !== object.nodeId) this.byNode.get((old as Task).nodeId)?.delete(old.id);
    into(this.byService, object.serviceId, object);
    if (object.nodeId) into(this.byNode, object.nodeId, object);
  }

  private drop(object: StoreObject): void {
    (this.tables[object.kind] as Map<string, StoreObject>).delete(object.id);
    this.changed.delete(object.id);
    if (object.kind !== 'task') return;
    const [swarm] = this.tables.cluster.values();
    if (swarm?.spec.taskHistoryLimit === 0) this.reapedWithoutHistory.add(`${object.serviceId}/${object.nodeId}`);
    this.deleted.set(object.id, this.cluster.now);
    this.byService.get(object.serviceId)?.delete(object.id);
    this.byNode.get(object.nodeId)?.delete(object.id);
  }
}

function into(index: Map<string, Map<string, Task>>, key: string, task: Task): void {
  let tasks = index.get(key);
  if (!tasks) index.set(key, (tasks = new Map()));
  tasks.set(task.id, task);
}
