/**
 * Holds what is known of a real swarm that is being watched, in the form that the page gets from a simulation. Rows
 * (nodes, services and tasks as read from Docker) go in. Snapshots, deltas and trace events come out. A view is a row's
 * form in the snapshot, and is replaced only when its content changes, so deltas are found by identity.
 *
 * An event gets a cause only where Swarm's rules allow no other: a task's state follows from its previous one, and a
 * new task from the end of its predecessor or from a change of its service. The event id 0 means none.
 */

import { Diagnosis, type DiagnosisResult } from '../../diagnosis/diagnosis.ts';
import { OutageLog } from '../../diagnosis/outage-log.ts';
import { cached } from '../../lib/cached.ts';
import { HuePicker } from '../../lib/hue-picker.ts';
import { keep, keepList } from '../../lib/keep-rows.ts';
import { entryChanges } from '../../protocol/entry-changes.ts';
import type { EventPayloads, UpdateStateName } from '../../protocol/event-payloads.ts';
import type { EventId, EventKind, Micros, ObjectRef, TraceEvent } from '../../protocol/events.ts';
import { majorityOf } from '../../protocol/reachability.ts';
import type {
  MachineView,
  NodeView,
  QuorumView,
  ServiceView,
  Snapshot,
  SnapshotDelta,
  StaleView,
  SwarmNetworkView,
  TaskStateName,
  TaskView,
} from '../../protocol/snapshot.ts';
import { ENDED_STATES } from '../../protocol/snapshot.ts';
import { failedTaskOf } from '../../protocol/update-message.ts';
import { diffSnapshots } from '../../worker/playback/snapshot-delta.ts';
import { specChanges } from './spec-changes.ts';
import type { NodeRow, ServiceRow, TaskRow } from './swarm-rows.ts';

/** A delta is taken every second, so a longer pause means that the watcher's own machine has been asleep. */
const ASLEEP_AFTER: Micros = 30_000_000;

interface KnownNode {
  row: NodeRow;
  node: NodeView;
  machine: MachineView;
}

interface KnownService {
  row: ServiceRow;
  view: ServiceView;
  /** The service's last event, which is the cause of its tasks' changes. */
  lastEvent: EventId;
}

interface KnownTask {
  row: TaskRow;
  view: TaskView;
}

export class SwarmState {
  readonly epochMs: number;
  readonly outages = new OutageLog(0);
  readonly #nodes = new Map<string, KnownNode>();
  /** The node that owns each host name. */
  readonly #names = new Map<string, string>();
  readonly #services = new Map<string, KnownService>();
  /** By service, then by id. */
  readonly #tasks = new Map<string, Map<string, KnownTask>>();
  #networks: readonly SwarmNetworkView[] = [];
  #events: TraceEvent[] = [];
  #lastId: EventId = 0;
  readonly #hues = new HuePicker();
  /** The node that was last seen to become the leader. */
  #leaderId: string | undefined;
  /** The first read emits no events, because it only finds what already exists. */
  #isFirstRead = true;
  #now: Micros = 0;
  #stale: Snapshot['stale'] = null;
  #watchedNodeId: string | null = null;
  readonly #diagnosis = new Diagnosis();
  /** The diagnosis as of the last delta. */
  #diagnosed: DiagnosisResult = { findings: [], story: null, pacing: null };
  /** The swarm at the latest delta. */
  #lastTaken: Snapshot;

  /** `epochMs` is the Unix time in milliseconds at snapshot time 0. */
  constructor(epochMs: number) {
    this.epochMs = epochMs;
    this.#lastTaken = this.snapshot();
  }

  /** Sets the time of later snapshots and events. */
  setTime(wallMs: number): void {
    this.#now = Math.max(this.#now, Math.round((wallMs - this.epochMs) * 1000));
  }

  /** Marks the state as stale, or as current again with null. */
  setStale(outage: Omit<StaleView, 'since'> | null): void {
    const before = this.#stale;
    const stale = outage && { ...outage, since: before?.since ?? this.#now };
    if (isSame(before, stale)) return;
    this.#stale = stale;
    if (stale === null) this.#emit('watch.returned', [], 0, {});
    else if (stale.cause !== before?.cause)
      this.#emit('watch.lost', [], 0, { reason: stale.reason, cause: stale.cause });
  }

  /** Ends the first read. Later changes emit events. */
  firstReadingDone(): void {
    if (!this.#isFirstRead) return;
    this.#isFirstRead = false;
    this.#emit('watch.began', [], 0, { nodes: this.#nodes.size, services: this.#services.size });
    this.#diagnosis.history.adopt(this.#allTasks());
    // Tasks that already have an error report it now, because nothing else would until they change.
    for (const tasks of this.#tasks.values())
      for (const known of tasks.values())
        if (known.view.err !== '' && !ENDED_STATES.has(known.view.desiredState))
          known.view = { ...known.view, lastEvent: this.#emitState(known.view, known.view.state) };
  }

  /** Sets the node through which commands reach the swarm. */
  setWatchedNode(nodeId: string | null): void {
    this.#watchedNodeId = nodeId;
  }

  /** The host name of the watched daemon. Null until it has answered. */
  get watchedHost(): string | null {
    return this.#nodes.get(this.#watchedNodeId ?? '')?.machine.name ?? null;
  }

  /** Replaces all nodes. */
  setNodes(rows: readonly NodeRow[]): void {
    const seen = new Set(rows.map(({ id }) => id));
    for (const id of this.#nodes.keys()) if (!seen.has(id)) this.removeNode(id);
    for (const row of rows.toSorted(byName)) this.putNode(row);
  }

  putNode(row: NodeRow): void {
    const known = this.#nodes.get(row.id);
    if (known && isSame(known.row, row)) return;
    const name = this.#nameOf(row);
    const next = { row, node: { ...row.node, machine: name }, machine: { name, ...row.machine } };
    this.#nodes.set(row.id, next);
    this.#emitNode(known, next);
    if (next.node.manager?.leader && !known?.node.manager?.leader) this.#leaderId = row.id;
    if (known?.machine.name !== name) this.#renameTasks(row.id, name);
    if (isLive(known) !== isLive(next)) this.#recountServices();
  }

  removeNode(id: string): void {
    const known = this.#nodes.get(id);
    if (!known) return;
    this.#nodes.delete(id);
    if (this.#names.get(known.row.hostname) === id) this.#names.delete(known.row.hostname);
    this.#emit('node.removed', nodeRefs(known), 0, { hostname: known.machine.name });
    this.#renameTasks(id, null);
    this.#recountServices();
  }

  /** Managers, and those that are to become one. */
  managerIds(): string[] {
    return this.#managers().map(({ row }) => row.id);
  }

  /** Returns true while the managers' reachability disagrees with their nodes' states. */
  areManagersChanging(): boolean {
    const managers = this.#managers().map(({ node }) => node);
    return (
      !managers.some(({ manager }) => manager?.leader) ||
      managers.some(
        ({ role, state, manager }) =>
          (state === 'ready') !== (manager?.reachability === 'reachable') || (manager && role === 'worker'),
      )
    );
  }

  setNetworks(networks: readonly SwarmNetworkView[]): void {
    if (!isSame(this.#networks, networks)) this.#networks = networks;
  }

  /** Replaces all services. */
  setServices(rows: readonly ServiceRow[]): void {
    const seen = new Set(rows.map(({ id }) => id));
    for (const id of this.#services.keys()) if (!seen.has(id)) this.removeService(id);
    for (const row of rows.toSorted((a, b) => a.createdAt - b.createdAt)) this.putService(row);
  }

  putService(row: ServiceRow): void {
    const known = this.#services.get(row.id);
    if (known && isSame(known.row, row)) return;
    const hueIndex = this.#hues.hueOf(row.id, row.view.name, row.view.stack);
    const view = this.#serviceView(row, hueIndex);
    const next: KnownService = { row, view, lastEvent: known?.lastEvent ?? 0 };
    this.#services.set(row.id, next);
    this.#emitService(known, next);
    if (known && known.view.name !== view.name) this.#putTasks(row.id, [...this.#tasksOf(row.id).values()].map(rowOf));
  }

  removeService(id: string): void {
    const known = this.#services.get(id);
    if (!known) return;
    this.#services.delete(id);
    this.#hues.retainOnly((other) => other !== id);
    this.#emit('service.removed', [`service:${id}`], 0, { name: known.view.name });
    this.setTasks(id, []);
  }

  nodeIds(): string[] {
    return [...this.#nodes.keys()];
  }

  /** Returns true if the node is known in exactly this state. */
  hasNode(row: NodeRow): boolean {
    return isSame(this.#nodes.get(row.id)?.row, row);
  }

  /** Returns true if the service is known in exactly this state. */
  hasService(row: ServiceRow): boolean {
    return isSame(this.#services.get(row.id)?.row, row);
  }

  serviceIds(): string[] {
    return [...this.#services.keys()];
  }

  hasTasks(serviceId: string): boolean {
    return (this.#tasks.get(serviceId)?.size ?? 0) > 0;
  }

  /** A task as it was last read. */
  taskRow(serviceId: string, id: string): TaskRow | undefined {
    return this.#tasks.get(serviceId)?.get(id)?.row;
  }

  /** Replaces all tasks of a service. `''` stands for tasks without one (containers attached to networks). */
  setTasks(serviceId: string, rows: readonly TaskRow[]): void {
    const tasks = this.#tasksOf(serviceId);
    const seen = new Set(rows.map(({ id }) => id));
    for (const [id, { view }] of tasks) {
      if (seen.has(id)) continue;
      tasks.delete(id);
      this.#emit('task.removed', taskRefs(view), view.lastEvent, taskPayload(view));
    }
    this.#putTasks(serviceId, rows);
    if (tasks.size === 0) this.#tasks.delete(serviceId);
    this.#recountService(serviceId);
  }

  /** Returns true if a task has not reached its desired state, or an update is running. */
  isChanging(serviceId: string): boolean {
    const known = this.#services.get(serviceId);
    const state = known?.view.updateStatus?.state;
    if (known && !known.row.job && known.view.running < known.view.desired) return true;
    if (state === 'updating' || state === 'rollback_started') return true;
    for (const { view } of this.#tasksOf(serviceId).values()) {
      if (!ENDED_STATES.has(view.state) && view.state !== view.desiredState) return true;
    }
    return false;
  }

  /** Events since they were last taken. */
  takeEvents(): TraceEvent[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  /** Returns the changes since the last call. */
  takeDelta(): SnapshotDelta {
    const before = this.#lastTaken;
    const state = this.snapshot();
    // The diagnosis and the delta both recognise unchanged parts by identity.
    const kept = { tasks: keepList(before.tasks, state.tasks), quorum: keep(before.quorum, state.quorum) };
    this.#diagnosed = this.#diagnosis.of({ ...state, ...kept });
    const { story, findings } = this.#diagnosed;
    const { notedAt } = this.outages;
    this.outages.note(this.#now, findings, this.#now - notedAt > ASLEEP_AFTER ? notedAt : undefined);
    this.#lastTaken = { ...state, ...kept, story, findings };
    return diffSnapshots(before, this.#lastTaken);
  }

  /** Builds a full snapshot, in time proportional to the rows. Prefer `takeDelta` where it is enough. */
  snapshot(): Snapshot {
    const { story, findings } = this.#diagnosed;
    return {
      now: this.#now,
      epochMs: this.epochMs,
      seed: 0,
      networks: this.#networks,
      eventCount: this.#lastId,
      machines: [...this.#nodes.values()].map(({ machine }) => machine),
      nodes: [...this.#nodes.values()].map(({ node }) => node),
      services: [...this.#services.values()].map(({ view }) => view),
      tasks: this.#allTasks(),
      quorum: this.#quorum(),
      messages: [],
      stale: this.#stale,
      error: null,
      story,
      findings,
    };
  }

  #allTasks(): TaskView[] {
    return [...this.#tasks.values()].flatMap((tasks) => [...tasks.values()].map(({ view }) => view));
  }

  // --- rows ----------------------------------------------------------------------------------------------------------

  /** Returns the node's host name, with a prefix of its id if another node has the same name. */
  #nameOf(row: NodeRow): string {
    const holder = this.#names.get(row.hostname) ?? row.id;
    if (holder === row.id) this.#names.set(row.hostname, row.id);
    return holder !== row.id ? `${row.hostname}-${row.id.slice(0, 5)}` : row.hostname;
  }

  #tasksOf(serviceId: string): Map<string, KnownTask> {
    return cached(this.#tasks, serviceId, () => new Map());
  }

  /** Adds or updates tasks of the service `key`, and emits their events. Unchanged tasks keep their views. */
  #putTasks(key: string, rows: readonly TaskRow[]): void {
    const tasks = this.#tasksOf(key);
    const successors = successorsOf(rows);
    const service = this.#services.get(key);
    // Oldest first, so that a task's end is emitted before its successor's start.
    for (const row of rows.toSorted((a, b) => a.view.createdAt - b.view.createdAt)) {
      const known = tasks.get(row.id);
      const serviceName = service?.view.name ?? '';
      const machine = row.nodeId === null ? null : (this.#nodes.get(row.nodeId)?.machine.name ?? null);
      const successor = successors.get(row.id) ?? null;
      if (
        known?.row === row &&
        known.view.serviceName === serviceName &&
        known.view.machine === machine &&
        known.view.successor === successor
      )
        continue;
      // Agents update a state's timestamp when they report it again.
      const since = known?.view.state === row.view.state ? known.view.since : row.view.since;
      const lastEvent = known?.view.lastEvent ?? 0;
      const view: TaskView = { ...row.view, since, serviceName, machine, successor, lastEvent };
      if (view.slot === 0 && service?.view.mode === 'replicated-job') view.isSlotZero = true;
      if (service?.row.job) view.jobIteration = row.iteration;
      if (known && isSame(known.view, view)) continue;
      tasks.set(row.id, { row, view });
      this.#emitTask(known?.view, view, tasks, service?.lastEvent ?? 0);
    }
  }

  /** Updates the host name in a node's tasks after the node was renamed or removed. */
  #renameTasks(nodeId: string, machine: string | null): void {
    for (const tasks of this.#tasks.values()) {
      for (const known of tasks.values()) {
        if (known.row.nodeId !== nodeId || known.view.machine === machine) continue;
        known.view = { ...known.view, machine };
      }
    }
  }

  #recountServices(): void {
    for (const id of this.#services.keys()) this.#recountService(id);
  }

  #recountService(id: string): void {
    const known = this.#services.get(id);
    if (!known) return;
    const view = this.#serviceView(known.row, known.view.hueIndex);
    if (!isSame(view, known.view)) known.view = view;
  }

  /** Adds the counts of its tasks to a service. For a job, only the tasks of its latest run count. */
  #serviceView(row: ServiceRow, hueIndex: number): ServiceView {
    const tasks = [...(this.#tasks.get(row.id)?.values() ?? [])].filter(
      (task) => !row.job || task.row.iteration === row.iteration,
    );
    const wanted = tasks.filter(
      ({ view }) => view.desiredState === 'running' || view.desiredState === 'complete',
    ).length;
    const unrestarted = countUnrestartedSlots(tasks);
    const failed = countFailedSlots(tasks);
    const running = tasks.filter(({ view }) => view.state === 'running');
    const unschedulable = tasks.filter(({ view }) => isUnschedulable(view)).length;
    const starting = tasks.filter(({ view }) => isStarting(view)).length;
    return {
      ...row.view,
      ...(unrestarted > 0 && { left: unrestarted }),
      ...(failed > 0 && { failed }),
      ...(unschedulable > 0 && { unfit: unschedulable }),
      desired: row.replicas ?? wanted,
      // Counted as docker does, including tasks on nodes that are down and tasks that are being stopped.
      running: running.length,
      live: running.filter(({ view }) => isLive(this.#nodes.get(view.nodeId ?? ''))).length,
      ...(row.job && { jobIteration: row.iteration }),
      ...(row.job && { completed: tasks.filter(({ view }) => view.state === 'complete').length }),
      ...(row.job && starting > 0 && { starting }),
      hueIndex,
    };
  }

  #managers(): KnownNode[] {
    return [...this.#nodes.values()].filter(({ node }) => node.manager !== null || node.role === 'manager');
  }

  #quorum(): QuorumView | null {
    const managers = this.#managers().filter(({ node }) => node.manager !== null);
    if (managers.length === 0) return null;
    const members = managers.map(({ node }) => ({
      machine: node.machine,
      reachable: node.manager?.reachability === 'reachable',
      leader: node.manager?.leader ?? false,
    }));
    return {
      members,
      needed: majorityOf(members.length),
      leader: members.find(({ leader }) => leader)?.machine ?? null,
      term: 0,
      leaderlessSince: null,
    };
  }

  // --- events --------------------------------------------------------------------------------------------------------

  #emit<Kind extends EventKind>(kind: Kind, objects: ObjectRef[], cause: EventId, data: EventPayloads[Kind]): EventId {
    if (this.#isFirstRead && !kind.startsWith('watch.')) return 0;
    this.#lastId += 1;
    const event = { id: this.#lastId, at: this.#now, kind, cause, objects, data } as TraceEvent;
    this.#events.push(event);
    this.#diagnosis.note(event);
    return this.#lastId;
  }

  #emitNode(old: KnownNode | undefined, next: KnownNode): void {
    const { node } = next;
    const refs = nodeRefs(next);
    const hostname = next.machine.name;
    if (!old) {
      this.#emit('node.joined', refs, 0, { hostname, role: node.role });
      return;
    }
    const previous = old.node;
    if (previous.state !== node.state)
      this.#emit('node.state', refs, 0, { hostname, state: node.state, from: previous.state, message: node.message });
    if (previous.availability !== node.availability)
      this.#emit('node.availability', refs, 0, {
        hostname,
        availability: node.availability,
        from: previous.availability,
      });
    if (previous.role !== node.role)
      this.#emit('node.role', refs, 0, { hostname, role: node.role, from: previous.role, to: node.role });
    const labels = entryChanges(previous.labels, node.labels);
    if (labels) this.#emit('node.updated', refs, 0, { hostname, labels });
    if (!previous.manager?.leader && node.manager?.leader)
      this.#emit('manager.leader.started', refs, 0, {
        hostname,
        ...(this.#leaderId && { predecessor: this.#leaderId }),
      });
  }

  #emitService(old: KnownService | undefined, next: KnownService): void {
    const refs: ObjectRef[] = [`service:${next.row.id}`];
    const { name, image, updateStatus } = next.view;
    const status = updateStatus?.state;
    const previous = old?.view.updateStatus?.state;
    if (!old) next.lastEvent = this.#emit('service.created', refs, 0, { name, image, mode: next.view.mode });
    else if (old.row.spec.digest !== next.row.spec.digest)
      next.lastEvent = this.#emit('service.updated', refs, 0, {
        name,
        ...specChanges(old.row, next.row),
        ...(status?.startsWith('rollback') && { rollback: true }),
      });
    const { startedAt, completedAt } = next.row.update;
    // A short update can be over before it is read, and then differs from the previous one only in its start time.
    if (updateStatus && (status !== previous || old?.row.update.startedAt !== startedAt))
      next.lastEvent = this.#emit('service.update-status', refs, next.lastEvent, {
        service: name,
        state: updateStatus.state as UpdateStateName,
        message: updateStatus.message,
        failedTask: failedTaskOf(updateStatus.message),
        ...(startedAt !== null && completedAt !== null && { took: Math.round((completedAt - startedAt) * 1000) }),
      });
  }

  /** Emits the changes from `old` to the new `view`, and makes the last of them its `lastEvent`. */
  #emitTask(
    old: TaskView | undefined,
    view: TaskView,
    tasks: ReadonlyMap<string, KnownTask>,
    serviceEvent: EventId,
  ): void {
    const refs = taskRefs(view);
    const desired = view.desiredState;
    const payload = { ...taskPayload(view), desired };
    if (!old) {
      const predecessors = [...tasks.values()].filter((other) => other.view.successor === view.id);
      const cause = Math.max(serviceEvent, ...predecessors.map((other) => other.view.lastEvent));
      view.lastEvent = this.#emit('task.created', refs, cause, payload);
    } else if (old.desiredState !== desired) {
      const cause = Math.max(serviceEvent, view.lastEvent);
      view.lastEvent = this.#emit('task.desired', refs, cause, { ...payload, to: desired, from: old.desiredState });
    }
    const from = old?.state ?? 'new';
    // The reason why a task is pending arrives after it has become pending.
    const isExplained = view.err !== '' && view.err !== old?.err;
    if (view.state !== from || isExplained) view.lastEvent = this.#emitState(view, from, old?.since);
  }

  /** `since` is when the task entered the previous state. */
  #emitState(view: TaskView, from: TaskStateName, since?: Micros): EventId {
    const { state, message, err, exitCode } = view;
    const data = { ...taskPayload(view), state, from, ...(since !== undefined && { since }), message, err, exitCode };
    return this.#emit('task.state', taskRefs(view), view.lastEvent, data);
  }
}

/** Natural order: node2 before node10. */
const names = new Intl.Collator('en', { numeric: true });
const byName = (a: NodeRow, b: NodeRow): number => names.compare(a.hostname, b.hostname);

/** Counts the slots whose task has ended by itself, and whose restart policy allows no replacement. */
function countUnrestartedSlots(tasks: readonly KnownTask[]): number {
  const unrestarted = new Set<string>();
  // Only the latest task counts: an earlier failure says nothing about a slot whose node was then lost or drained.
  for (const { row, view } of [...tasks].sort((a, b) => a.view.since - b.view.since)) {
    if (view.desiredState === 'shutdown' && endedItself.has(view.state)) unrestarted.add(slotOf(row));
    else unrestarted.delete(slotOf(row));
  }
  for (const { row, view } of tasks)
    if (!ENDED_STATES.has(view.desiredState) || view.desiredState === 'complete') unrestarted.delete(slotOf(row));
  return unrestarted.size;
}

/** Counts the slots whose last started task has failed or was rejected, and in which none has run since. */
function countFailedSlots(tasks: readonly KnownTask[]): number {
  const failed = new Set<string>();
  for (const { row, view } of [...tasks].sort((a, b) => a.view.since - b.view.since)) {
    if (view.state === 'failed' || view.state === 'rejected') failed.add(slotOf(row));
    else if (view.state === 'running' || view.state === 'shutdown') failed.delete(slotOf(row));
  }
  return failed.size;
}

const endedItself: ReadonlySet<string> = new Set(['complete', 'failed', 'rejected']);

/** A node in the state `unknown` counts as live, because every node has that state for a moment after an election. */
const isLive = (known: KnownNode | undefined): boolean => known !== undefined && known.node.state !== 'down';

const isUnschedulable = ({ state, desiredState, err }: TaskView): boolean =>
  state === 'pending' && err !== '' && !ENDED_STATES.has(desiredState);

const rowOf = ({ row }: KnownTask): TaskRow => row;

const nodeRefs = ({ row, machine }: KnownNode): ObjectRef[] => [`node:${row.id}`, `machine:${machine.name}`];

function taskRefs({ id, serviceId, nodeId, machine }: TaskView): ObjectRef[] {
  const refs: ObjectRef[] = [`task:${id}`];
  if (serviceId) refs.push(`service:${serviceId}`);
  if (nodeId) refs.push(`node:${nodeId}`);
  if (machine) refs.push(`machine:${machine}`);
  return refs;
}

const taskPayload = ({ serviceName, slot, machine }: TaskView): EventPayloads['task.removed'] => ({
  service: serviceName,
  slot,
  hostname: machine,
});

const isStarting = ({ state, desiredState }: TaskView): boolean =>
  state !== 'running' && !ENDED_STATES.has(state) && (desiredState === 'complete' || !ENDED_STATES.has(desiredState));

/** Returns a task's slot, or its node if the service has no slots. */
const slotOf = ({ view, nodeId }: TaskRow): string => (view.slot > 0 ? `slot ${view.slot}` : `node ${nodeId}`);

/** Maps each task to its replacement: the newest task of the same slot, or of the same node if there are no slots. */
function successorsOf(rows: readonly TaskRow[]): Map<string, string> {
  const newest = new Map<string, TaskRow>();
  for (const row of rows) {
    const best = newest.get(slotOf(row));
    if (!best || row.view.createdAt >= best.view.createdAt) newest.set(slotOf(row), row);
  }
  const successors = new Map<string, string>();
  for (const row of rows) {
    const best = newest.get(slotOf(row));
    const isOver = ENDED_STATES.has(row.view.state) || ENDED_STATES.has(row.view.desiredState);
    if (best && best.id !== row.id && isOver) successors.set(row.id, best.id);
  }
  return successors;
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
