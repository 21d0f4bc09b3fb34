/**
 * Builds the snapshot that the page draws from the state of machines, managers and runtimes. Unchanged rows are the
 * same objects as before, so snapshots can be compared by identity.
 *
 * Nodes, services and tasks come from the leader's store or, while there is no leader, from the store of the most
 * advanced running manager.
 */

import type { EventId, TraceEvent } from '../protocol/events.ts';
import type {
  ClusterView,
  ContainerView,
  LinkView,
  MachineView,
  MessageView,
  NodeView,
  QuorumView,
  RaftView,
  ServiceView,
  Snapshot,
  SwarmNetworkView,
  TaskView,
  VolumeView,
} from '../protocol/snapshot.ts';
import { labelFields } from '../protocol/snapshot.ts';
import { wallTime } from './hardware/clock.ts';
import { SYNC_TIME } from './hardware/disk.ts';
import type { Envelope, Hardware } from './hardware/hardware.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { Machine } from './machine.ts';
import { DEFAULT_POOLS } from './manager/allocator/allocator.ts';
import { unconvergedNodes } from './manager/ca/root-rotation.ts';
import { settingsOf, theCluster } from './manager/controlapi/cluster.ts';
import { entryNote } from './manager/describe-entry.ts';
import type { Manager } from './manager/manager.ts';
import { isJob } from './manager/orchestrator/service.ts';
import { RAFT_TIMING, type RaftNode } from './manager/raft-node.ts';
import type { Fabric } from './network/flows/fabric.ts';
import { NetworkViewBuilder } from './network/view-builder.ts';
import type { Entry } from './raft/types.ts';
import { referenceManager } from './reference-manager.ts';
import { behaviourView } from './runtime/behaviour-view.ts';
import type { Container, Volume } from './runtime/container.ts';
import { runsStandIn } from './runtime/programs/launch.ts';
import { ANONYMOUS_VOLUME } from './runtime/volumes.ts';
import {
  type Config,
  type Node,
  type Secret,
  type Service,
  type Task,
  TaskState,
  taskStateName,
} from './store/objects.ts';
import type { Store } from './store/store.ts';

/** How many of a manager's newest log entries the snapshot includes. */
const ENTRIES_SHOWN = 12;

/** The parts of the simulation that the builder reads. */
interface SnapshotSource {
  readonly epochMs: number;
  readonly kernel: Kernel;
  readonly hardware: Hardware;
  readonly machines: readonly Machine[];
  readonly fabric: Fabric;
}

/** The rows that follow from a manager's store alone. */
interface StoreRows {
  services: ServiceView[];
  tasks: TaskView[];
  cluster: ClusterView | null;
  networks: readonly SwarmNetworkView[];
}

const NO_NETWORKS: readonly SwarmNetworkView[] = [];

export class SnapshotBuilder {
  private readonly source: SnapshotSource;
  private readonly machines = new Rows<MachineView>();
  /** The machines that have not been removed. */
  private machinesThere: readonly Machine[] = [];
  private readonly nodes = new Rows<NodeView>();
  private readonly services = new Rows<ServiceView>();
  private readonly tasks = new Map<
    string,
    { task: Task; machine: string | null; successor: string | null; lastEvent: EventId; view: TaskView }
  >();
  /** Each machine's container rows, with the activity count at which they were built. */
  private readonly containers = new Map<string, { activity: number; views: ContainerView[] }>();
  /** The rows derived from the store alone, with the store and version they were built from. */
  private fromStore: (StoreRows & { store: Store; version: number }) | null = null;
  private readonly notes = new WeakMap<Entry, string>();
  private readonly lastEvents = new Map<string, EventId>();
  private readonly hues = new Map<string, number>();
  private quorum: QuorumView | null = null;
  private links: readonly LinkView[] = [];

  constructor(source: SnapshotSource) {
    this.source = source;
  }

  /** Records the latest event about each task. */
  noteEvent(event: TraceEvent): void {
    if (event.kind !== 'task.state' && event.kind !== 'task.created') return;
    for (const object of event.objects) if (object.startsWith('task:')) this.lastEvents.set(object.slice(5), event.id);
  }

  private readonly network = new NetworkViewBuilder();

  build(): Snapshot {
    const { kernel, machines } = this.source;
    this.machinesThere = machines.some(isGone) ? machines.filter((machine) => !isGone(machine)) : machines;
    const manager = referenceManager(this.machinesThere);
    const store = manager?.store ?? null;
    this.quorum = keep(this.quorum, manager ? this.quorumView(manager) : null);
    return {
      now: kernel.now,
      epochMs: this.source.epochMs,
      seed: kernel.state.seed,
      eventCount: kernel.state.trace.lastId,
      machines: this.machinesThere.map((machine) => this.machines.keep(machine.name, this.machineView(machine))),
      nodes: store ? this.nodes.all(this.nodeViews(store, manager!), (view) => view.id) : [],
      services: store ? this.rowsOf(store).services : [],
      tasks: store ? this.rowsOf(store).tasks : [],
      messages: this.messageViews(),
      quorum: this.quorum,
      cluster: store ? this.rowsOf(store).cluster : null,
      networks: store ? this.rowsOf(store).networks : NO_NETWORKS,
      links: this.linkViews(),
      network: this.network.build(
        this.machinesThere.map(({ network }) => network),
        this.source.fabric,
      ),
      error: null,
    };
  }

  private linkViews(): readonly LinkView[] {
    const views: LinkView[] = [];
    for (const { from, to, link } of this.source.hardware.changedLinks()) {
      const { cut, clogged, delay, jitter, loss } = link;
      views.push({ from, to, cut, clogged, delayMs: delay / 1000, jitterMs: jitter / 1000, loss });
    }
    this.links = keep(this.links, views);
    return this.links;
  }

  /** Returns the rows derived from the store alone. They are rebuilt only after an entry has been applied. */
  private rowsOf(store: Store): StoreRows {
    const { version } = store.state;
    if (this.fromStore?.store !== store || this.fromStore.version !== version) {
      const services = this.services.all(this.serviceViews(store), (view) => view.id);
      const cluster = keep(this.fromStore?.cluster ?? null, clusterView(store));
      const networks = keep(this.fromStore?.networks ?? NO_NETWORKS, networkViews(store));
      this.fromStore = { store, version, services, tasks: this.taskViews(store), cluster, networks };
    }
    return this.fromStore;
  }

  private machineView(machine: Machine): MachineView {
    const { name } = machine;
    const hardware = machine.hardwareState;
    const { swarm } = machine;
    const { manager } = swarm;
    return {
      name,
      address: hardware.address,
      power: hardware.power,
      daemon: machine.state.daemon,
      cable: hardware.cable,
      closedPorts: hardware.closedPorts.map((closed) => ({ ...closed })),
      ...this.activeFaults(machine),
      ...(hardware.extraAddresses && { extraAddresses: hardware.extraAddresses }),
      ...(hardware.mtu && { mtu: hardware.mtu }),
      cpus: hardware.cpus,
      memoryBytes: hardware.memoryBytes,
      ...(hardware.architecture && { architecture: hardware.architecture }),
      swarm: swarm.state.localState,
      nodeId: swarm.state.identity?.nodeId ?? null,
      role: swarm.state.identity?.role ?? null,
      isLeader: manager?.isLeading ?? false,
      raft: manager ? this.raftView(manager.raftNode) : null,
      sessionWith: swarm.agent?.sessionWith ?? null,
      containers: this.containerViews(machine),
      ...diskViews(machine),
      downSince: hardware.downSince,
    };
  }

  /** Returns the faults in effect on a machine, if it has any. */
  private activeFaults({ name, hardwareState: { disk, clock } }: Machine): Pick<MachineView, 'troubles'> {
    const ahead = clock.rate === 1 ? wallTime(clock, this.source.kernel.now) - this.source.kernel.now : 0;
    const troubles: NonNullable<MachineView['troubles']> = {
      ...(this.source.kernel.isFrozen(name) && { paused: true }),
      ...(disk.full && { diskFull: true }),
      ...(disk.syncTime > SYNC_TIME && { diskSync: disk.syncTime / 1000 }),
      ...(clock.rate !== 1 && { clockRate: clock.rate }),
      ...(ahead !== 0 && { clockOffset: ahead / 1_000_000 }),
    };
    return Object.keys(troubles).length > 0 ? { troubles } : {};
  }

  /** Rows of a machine's containers; the list itself is the same one while no row has changed. */
  private containerViews(machine: Machine): ContainerView[] {
    const { activity } = machine;
    const before = this.containers.get(machine.name);
    if (before?.activity === activity) return before.views;
    const known = before?.views ?? [];
    const views: ContainerView[] = [];
    let changed = false;
    for (const container of machine.containers()) {
      const shown = known[views.length];
      const kept = shown && describes(shown, container) ? shown : containerView(container);
      changed ||= kept !== shown;
      views.push(kept);
    }
    const kept = changed || views.length !== known.length ? views : known;
    this.containers.set(machine.name, { activity, views: kept });
    return kept;
  }

  private raftView(node: RaftNode): RaftView {
    const { raft, state } = node;
    const { role, term, vote, leader, log, votes, progress } = raft.state;
    const tick = node.tickLength;
    const base = RAFT_TIMING[state.profile].electionTicks;
    const { electionElapsed, randomizedElectionTimeout } = raft.state;
    const timeout = randomizedElectionTimeout * tick;
    const ends = state.lastTick + Math.max(0, randomizedElectionTimeout - electionElapsed) * tick;
    const nameOf = (id: string): string => node.machineOf(id) ?? id;
    const granted: string[] = [];
    const rejected: string[] = [];
    for (const [id, yes] of votes) (yes ? granted : rejected).push(nameOf(id));
    const peers: RaftView['peers'] = [];
    if (role === 'leader') {
      for (const [id, { match, next, recentActive }] of progress) {
        if (id === state.raftId) continue;
        peers.push({
          machine: nameOf(id),
          lastHeard: state.peers[id]?.lastHeard ?? 0,
          matchIndex: match,
          nextIndex: next,
          active: recentActive,
        });
      }
    }
    const last = log.offset + log.entries.length;
    const memberIds = [...raft.state.configuration.members.keys()];
    return {
      raftId: state.raftId,
      role: role === 'pre-candidate' ? 'candidate' : role,
      term,
      votedFor: vote === null ? null : nameOf(vote),
      leader,
      ...(leader !== null && { leaderMachine: nameOf(leader) }),
      commitIndex: log.commit,
      lastApplied: log.applied,
      lastIndex: last,
      firstIndex: log.offset + 1,
      entries: log.entries
        .slice(-ENTRIES_SHOWN)
        .map((entry) => ({ index: entry.index, term: entry.term, note: this.noteOf(entry) })),
      electionTimerStarted: ends - timeout,
      electionTimeout: timeout,
      electionTimeoutBase: base * tick,
      votesGranted: role === 'follower' ? [] : granted,
      votesRejected: rejected,
      refusals: state.refusals,
      ...(state.restored && { restored: state.restored }),
      members: memberIds.map(nameOf),
      memberIds,
      peers,
    };
  }

  /** Entries are immutable, so each one's description is computed once. */
  private noteOf(entry: Entry): string {
    let note = this.notes.get(entry);
    if (note === undefined) {
      note = entryNote(
        entry,
        (nodeId) => this.machinesThere.find(({ swarm }) => swarm.state.identity?.nodeId === nodeId)?.name ?? null,
      );
      this.notes.set(entry, note);
    }
    return note;
  }

  private *nodeViews(store: Store, manager: Manager): Generator<NodeView> {
    const members = new Map(manager.raftNode.members().map((member) => [member.nodeId, member]));
    for (const node of store.all('node')) {
      const member = members.get(node.id);
      const silence = node.status.state === 'down' || !node.description ? null : manager.silenceOf(node.id);
      yield {
        id: node.id,
        machine: this.hostOf(node) ?? '',
        role: node.role,
        availability: node.spec.availability,
        state: node.status.state,
        message: node.status.message,
        address: node.status.address,
        labels: node.spec.annotations.labels,
        ...engineInfo(node),
        certificate: certificateView(node),
        ...(silence && { silence }),
        ...(node.spec.desiredRole !== node.role && { becomes: node.spec.desiredRole }),
        manager: member
          ? {
              leader: member.leader,
              // Only the leader hears from every member, so another manager's last contact says nothing about them.
              reachability: !manager.isLeading ? 'unknown' : member.reachable ? 'reachable' : 'unreachable',
              address: member.address,
            }
          : null,
      };
    }
  }

  private *serviceViews(store: Store): Generator<ServiceView> {
    for (const service of store.all('service')) {
      const job = isJob(service);
      // Tasks of a job's earlier iterations do not count.
      const tasks = store
        .tasksOfService(service.id)
        .filter((task) => !job || task.jobIteration === service.jobIteration);
      const left = slotsLeft(service, tasks);
      const unfit = tasks.filter(fitsNowhere).length;
      yield {
        id: service.id,
        name: service.spec.annotations.name,
        mode: service.spec.mode.kind,
        image: service.spec.task.container.image.replace(/@sha256:.*$/, ''),
        ...labelFields(service.spec.annotations.labels),
        desired: desiredTasks(service, tasks),
        running: tasks.filter(
          (task) =>
            task.status.state === TaskState.running &&
            task.desiredState <= TaskState.running &&
            !this.onDeadNode(store, task),
        ).length,
        ...(job && { completed: tasks.filter((task) => task.status.state === TaskState.complete).length }),
        ...(left > 0 && { left }),
        ...(unfit > 0 && { unfit }),
        ports: (service.endpoint?.ports ?? []).map(({ publishedPort, targetPort, protocol, publishMode }) => ({
          published: publishedPort,
          target: targetPort,
          protocol,
          mode: publishMode,
        })),
        ...attachmentsOf(service),
        updateStatus: service.updateStatus
          ? { state: service.updateStatus.state, message: service.updateStatus.message }
          : null,
        hueIndex: this.hueOf(service),
      };
    }
  }

  private onDeadNode(store: Store, task: Task): boolean {
    return store.get('node', task.nodeId)?.status.state === 'down';
  }

  private hueOf(service: Service): number {
    let hue = this.hues.get(service.id);
    if (hue === undefined) this.hues.set(service.id, (hue = this.hues.size));
    return hue;
  }

  private taskViews(store: Store): TaskView[] {
    const newest = newestOfSlots(store);
    const hosts = new Map<string, string | null>();
    for (const node of store.all('node')) hosts.set(node.id, this.hostOf(node));
    const views: TaskView[] = [];
    for (const task of store.all('task')) {
      // The attachment task of a standalone container is shown as that container.
      if (task.spec.attachment) continue;
      const machine = hosts.get(task.nodeId) ?? null;
      const latest = newest.get(slotKey(task));
      const successor = latest && latest.id !== task.id && task.desiredState > TaskState.running ? latest.id : null;
      const lastEvent = this.lastEvents.get(task.id) ?? 0;
      const known = this.tasks.get(task.id);
      if (
        known &&
        known.task === task &&
        known.machine === machine &&
        known.successor === successor &&
        known.lastEvent === lastEvent
      ) {
        views.push(known.view);
        continue;
      }
      const view = taskView(task, machine, successor, lastEvent);
      this.tasks.set(task.id, { task, machine, successor, lastEvent, view });
      views.push(view);
    }
    if (this.tasks.size > views.length + 1000) this.forgetTasks(store);
    return views;
  }

  private forgetTasks(store: Store): void {
    for (const id of this.tasks.keys()) {
      if (store.get('task', id)) continue;
      this.tasks.delete(id);
      this.lastEvents.delete(id);
    }
  }

  private messageViews(): MessageView[] {
    const views: MessageView[] = [];
    for (const envelope of this.source.hardware.state.inFlight.values())
      if (envelope.from !== envelope.to && !envelope.quiet) views.push(messageView(envelope));
    return views;
  }

  private quorumView(manager: Manager): QuorumView {
    const { raftNode } = manager;
    const speaker = this.machinesThere.find(({ swarm }) => swarm.manager === manager)?.name ?? '';
    const members = raftNode.members().map((member) => {
      const machine = raftNode.machineOf(member.raftId) ?? member.nodeId;
      return {
        machine,
        reachable: this.isUp(machine) && this.hasWayBetween(speaker, machine),
        leader: this.leads(machine),
      };
    });
    const leader = members.find((member) => member.leader)?.machine ?? null;
    return {
      members,
      needed: Math.floor(members.length / 2) + 1,
      leader,
      term: raftNode.raft.state.term,
      leaderlessSince: leader === null ? (this.quorum?.leaderlessSince ?? this.source.kernel.now) : null,
    };
  }

  /** Returns true if other machines could reach this machine's manager at all. */
  private isUp(name: string): boolean {
    const machine = this.machinesThere.find((candidate) => candidate.name === name);
    return machine ? machine.answers && machine.hardwareState.cable && machine.swarm.manager !== null : false;
  }

  /** Raft needs both directions of a link, for requests and replies. */
  private hasWayBetween(a: string, b: string): boolean {
    const { hardware } = this.source;
    return !hardware.link(a, b).cut && !hardware.link(b, a).cut;
  }

  private leads(name: string): boolean {
    return this.machinesThere.find((candidate) => candidate.name === name)?.swarm.manager?.isLeading ?? false;
  }

  private hostOf(node: Node): string | null {
    if (node.description) return node.description.hostname;
    return this.machinesThere.find(({ swarm }) => swarm.state.identity?.nodeId === node.id)?.name ?? null;
  }
}

function fitsNowhere({ status, desiredState }: Task): boolean {
  return status.state === TaskState.pending && status.err !== '' && desiredState <= TaskState.complete;
}

function engineInfo({ description }: Node): Pick<NodeView, 'engineLabels' | 'genericResources'> {
  const { engineLabels = {}, resources } = description ?? {};
  return {
    ...(!isEmpty(engineLabels) && { engineLabels }),
    ...(resources && resources.generic.length > 0 && { genericResources: resources.generic }),
  };
}

function certificateView({ certificate }: Node): NonNullable<NodeView['certificate']> {
  const { issuedAt, expiresAt, state } = certificate;
  return { issuedAt, expiresAt, renewing: state === 'rotate' };
}

function clusterView(store: Store): ClusterView | null {
  const cluster = theCluster(store);
  if (!cluster) return null;
  const { id, spec, rootCa, rootRotation, defaultAddressPool, subnetSize } = cluster;
  return {
    id,
    settings: settingsOf(spec),
    rootDigest: rootCa.digest,
    rootRotation: rootRotation && { left: unconvergedNodes(store, cluster).length, nodes: store.count('node') },
    addressPools: defaultAddressPool.length > 0 ? defaultAddressPool : DEFAULT_POOLS,
    subnetSize,
  };
}

/** Identifies a task's slot across services: by number, or by node for global services. */
function slotKey(task: Task): string {
  return task.slot > 0 || task.jobIteration !== null
    ? `${task.serviceId}.${task.slot}`
    : `${task.serviceId}.${task.nodeId}`;
}

function newestOfSlots(store: Store): Map<string, Task> {
  const newest = new Map<string, Task>();
  for (const task of store.all('task')) {
    const key = slotKey(task);
    const known = newest.get(key);
    if (!known || task.meta.createdAt >= known.meta.createdAt) newest.set(key, task);
  }
  return newest;
}

/**
 * Returns the slots whose task ended by itself and has no successor. A permitted restart replaces the task in the same
 * turn, so these are the slots whose restart policy forbids one.
 */
function slotsLeft({ spec: { mode } }: Service, tasks: readonly Task[]): number {
  const ended = new Set<string>();
  for (const task of tasks)
    if (task.desiredState === TaskState.shutdown && hasEndedItself(task)) ended.add(slotKey(task));
  if (ended.size === 0) return 0;
  const live = new Set(tasks.filter((task) => task.desiredState <= TaskState.complete).map(slotKey));
  for (const slot of live) ended.delete(slot);
  // A slot that was scaled away keeps its old failures for a while, but no replica is missing.
  return mode.kind === 'replicated' ? Math.min(ended.size, Math.max(0, mode.replicas - live.size)) : ended.size;
}

const hasEndedItself = ({ status: { state } }: Task): boolean =>
  state === TaskState.complete || state === TaskState.failed || state === TaskState.rejected;

function desiredTasks(service: Service, tasks: readonly Task[]): number {
  const { mode } = service.spec;
  if (mode.kind === 'replicated') return mode.replicas;
  if (mode.kind === 'replicated-job') return mode.totalCompletions;
  return tasks.filter((task) => task.desiredState <= TaskState.complete).length;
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
    image: task.spec.container.image.replace(/@sha256:.*$/, ''),
    since: task.status.timestamp,
    createdAt: task.meta.createdAt,
    containerId: task.status.container?.id || null,
    exitCode: task.status.container?.id ? task.status.container.exitCode : null,
    lastEvent,
    successor,
  };
}

function containerView(container: Container): ContainerView {
  const { id, config, state, exitCode, taskId, startedAt, finishedAt } = container;
  return {
    id,
    name: config.name,
    image: config.image,
    state,
    exitCode,
    taskId,
    startedAt,
    finishedAt,
    ...healthOf(container),
    ...composeOf(config.labels),
    ...behaviourView(container),
  };
}

/** Reads the labels that Docker Compose sets. A container of `docker compose run` uses its own name. */
function composeOf(labels: Readonly<Record<string, string>>): Pick<ContainerView, 'compose'> {
  const service = labels['com.docker.compose.service'];
  if (service === undefined || labels['com.docker.compose.oneoff'] === 'True') return {};
  return { compose: { service, number: Number(labels['com.docker.compose.container-number'] ?? 1) } };
}

/** Returns true if the row still matches the container. */
function describes(view: ContainerView, container: Container): boolean {
  return (
    view.id === container.id &&
    view.state === container.state &&
    view.startedAt === container.startedAt &&
    view.finishedAt === container.finishedAt &&
    view.exitCode === container.exitCode &&
    Boolean(view.standIn) === runsStandIn(container) &&
    view.health === healthOf(container).health &&
    view.name === container.config.name
  );
}

/** Returns the container's health status, if it has a health check. */
function healthOf({ health: { status } }: Container): Pick<ContainerView, 'health'> {
  return status === 'none' ? {} : { health: status };
}

/** A message as the page shows it. */
export function messageView(envelope: Envelope): MessageView {
  const { id, from, to, departs, arrives, kind, label, dropped } = envelope;
  return {
    id,
    from,
    to,
    departs,
    arrives,
    kind: kind.startsWith('relay.') ? kind.slice('relay.'.length) : kind,
    ...label,
    ...(dropped && { dropped }),
  };
}

/** Returns the data that a machine stores for its containers. Fields are absent when empty. */
function diskViews(machine: Machine): Pick<MachineView, 'volumes' | 'secrets' | 'configs'> {
  const { volumes, containers } = machine.runtime.state;
  const { secrets = {}, configs = {} } = machine.swarm.state.agent ?? {};
  const names = (files: Readonly<Record<string, Secret | Config>>): string[] =>
    Object.values(files).map(({ spec }) => spec.annotations.name);
  const [secretNames, configNames] = [names(secrets), names(configs)];
  return {
    ...(volumes.size > 0 && { volumes: volumeViews(volumes, containers.values()) }),
    ...(secretNames.length > 0 && { secrets: secretNames }),
    ...(configNames.length > 0 && { configs: configNames }),
  };
}

function volumeViews(volumes: ReadonlyMap<string, Volume>, containers: Iterable<Container>): VolumeView[] {
  const users = new Map<string, string[]>();
  for (const { id, config } of containers)
    for (const { type, source } of config.mounts)
      if (type === 'volume') users.set(source, [...(users.get(source) ?? []), id]);
  return [...volumes.values()].map(({ name, labels, createdAt, content, files }) => ({
    name,
    anonymous: ANONYMOUS_VOLUME in labels,
    createdAt,
    empty: isEmpty(content) && isEmpty(files),
    containers: users.get(name) ?? [],
  }));
}

function isEmpty(record: Readonly<Record<string, unknown>>): boolean {
  for (const _ in record) return false;
  return true;
}

/** Reuses the previous row object as long as the new row equals it. */
class Rows<Row> {
  private rows = new Map<string, Row>();

  keep(key: string, row: Row): Row {
    const known = this.rows.get(key);
    if (known !== undefined && same(known, row)) return known;
    this.rows.set(key, row);
    return row;
  }

  all(rows: Iterable<Row>, keyOf: (row: Row) => string): Row[] {
    const before = this.rows;
    this.rows = new Map();
    const result: Row[] = [];
    for (const row of rows) {
      const key = keyOf(row);
      const known = before.get(key);
      const kept = known !== undefined && same(known, row) ? known : row;
      this.rows.set(key, kept);
      result.push(kept);
    }
    return result;
  }
}

function keep<T>(known: T, fresh: T): T {
  return same(known, fresh) ? known : fresh;
}

/** Deep equality of plain data. */
function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, i) => same(item, b[i]));
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  for (const key in left) if (!same(left[key], right[key])) return false;
  for (const key in right) if (!(key in left) && right[key] !== undefined) return false;
  return true;
}

function isGone({ hardwareState }: Machine): boolean {
  return hardwareState.removed === true;
}

function networkViews(store: Store): SwarmNetworkView[] {
  return [...store.all('network')]
    .filter(({ predefined }) => !predefined)
    .map(({ id, spec, allocated }) => ({
      id,
      name: spec.annotations.name,
      driver: spec.driver,
      subnet: allocated?.configs[0]?.subnet ?? '',
      ingress: spec.ingress,
      internal: spec.internal,
      stack: spec.annotations.labels['com.docker.stack.namespace'] ?? null,
    }));
}

function attachmentsOf({ spec: { task } }: Service): Pick<ServiceView, 'networks' | 'mounts'> {
  const networks = task.networks.map(({ target, aliases }) => ({ id: target, aliases }));
  const mounts = task.container.mounts.map(({ type, source, target }) => ({ type, source, target }));
  return { ...(networks.length > 0 && { networks }), ...(mounts.length > 0 && { mounts }) };
}
