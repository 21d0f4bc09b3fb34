/**
 * The composition root: the whole cluster as one deterministic simulation. Requests and faults go in; events and state
 * come out. The same seed and the same inputs at the same times give the same events, however time is sliced.
 *
 * `checkpoint` copies all state, and `restore` builds a simulation around such a copy. The objects are reassembled and
 * no event is lost, because pending events are data.
 *
 * The kernel has the clock and runs queue events (timers and messages). Some of them emit trace events, which are the
 * log that the user sees. `kernel.cause` is the trace event that new ones follow from, or 0 for none.
 */

import type { ApiRequest, Peeked } from '../protocol/api.ts';
import { type CommandReport, type CommandsView, NO_COMMANDS } from '../protocol/command-report.ts';
import type { EarlierRules, Formation } from '../protocol/earlier-rules.ts';
import type { EventId, Micros, TraceEvent } from '../protocol/events.ts';
import type { Fault, FaultResult } from '../protocol/faults.ts';
import type { Highlight } from '../protocol/highlight.ts';
import type { HostFileChange, HostFilesView, SwarmFile } from '../protocol/host-files.ts';
import type { Inventory } from '../protocol/inventory.ts';
import type { CallOrigin, HostNetworkInfo, LoadOrder, NetworkCall, WorldReply } from '../protocol/network-call.ts';
import type { NodeRejection } from '../protocol/reasons.ts';
import type { Decisions, DirectoryEntry } from '../protocol/replay.ts';
import type { RequestHistory } from '../protocol/request-history.ts';
import type { RequestRef, TypedRequest } from '../protocol/request-story.ts';
import type { MessageView, Snapshot } from '../protocol/snapshot.ts';
import type { ContainerSockets } from '../protocol/sockets.ts';
import type { Start } from '../protocol/start.ts';
import type { RequestCount } from '../protocol/story.ts';
import { type Checkpoint, Checkpointer, stateOf } from './checkpoint.ts';
import { Connections, type ConnectionsState, initialConnections } from './client-connections.ts';
import { clientTargets } from './client-targets.ts';
import { registryAt } from './cluster-registries.ts';
import { withReport } from './command-log.ts';
import { decisionsBehind, directoryOf, idLocator } from './directory.ts';
import { applyFault } from './faults.ts';
import { isLocked } from './file-locks.ts';
import { formCluster } from './form-cluster.ts';
import { Hardware, type HardwareState, initialHardware } from './hardware/hardware.ts';
import { changeHostFiles, exportFolders, hostFilesOf } from './host-files.ts';
import { hostNetworkInfo, hostProcess } from './host-network-info.ts';
import { Inference, type InferenceState, initialInference } from './inference.ts';
import { inventoryOf } from './inventory.ts';
import { hex32 } from './kernel/ids.ts';
import { initialKernel, Kernel, type KernelState } from './kernel/kernel.ts';
import { milliseconds, SIMULATION_EPOCH_MS } from './kernel/time.ts';
import { findEvent, retainedEvents } from './kernel/trace.ts';
import { listeningPortsOf } from './listening-ports.ts';
import { initialMachine, Machine, type MachineState } from './machine.ts';
import { routeMachineEvents } from './machine-events.ts';
import { judgeNode } from './manager/scheduler/judge-node.ts';
import { Fabric } from './network/flows/fabric.ts';
import { type FabricState, initialFabric } from './network/flows/flow-state.ts';
import { loadPayload } from './network/flows/load-generators.ts';
import { readSockets } from './network/flows/read-sockets.ts';
import { requestsBetween } from './network/flows/request-tally.ts';
import type { RequestTap } from './network/flows/request-tap.ts';
import { ProbePause } from './network/gossip/probe-pause.ts';
import { registerContainerReplies } from './network/process-sockets.ts';
import { type PeekOptions, peek } from './peek.ts';
import { sharedEndpointsOf } from './prebuilt-gossip.ts';
import { complete, type Progress } from './progress.ts';
import { countMove, finishMove } from './raft-moves.ts';
import { referenceManager, shownManager } from './reference-manager.ts';
import { type Container, type Image, isUp } from './runtime/container.ts';
import { DataLedger, type DataLedgerState } from './runtime/data-ledger.ts';
import type { ImageLibrary } from './runtime/image-library.ts';
import { initialOutsideTrees, OutsideStorage, type OutsideTrees } from './runtime/outside-storage.ts';
import { familiarName, imageOf, initialRegistry, parseReference } from './runtime/registry.ts';
import {
  type HighlightState,
  highlightEvent,
  highlightMessage,
  highlightsAt,
  initialHighlights,
} from './snapshot/highlights.ts';
import { initialRecentMessages, RecentMessages, type RecentMessagesState } from './snapshot/recent-messages.ts';
import { dataFolderOf } from './snapshot/service-rows.ts';
import { SnapshotBuilder } from './snapshot-builder.ts';
import { type Luck, vary } from './vary.ts';

/** The complete state of a simulation. Plain data. */
export interface ClusterState {
  kernel: KernelState;
  hardware: HardwareState;
  machines: MachineState[];
  fabric: FabricState;
  connections: ConnectionsState;
  outside: OutsideTrees;
  epochMs: number;
  nextRequest: number;
  /** Ids of the newest requests that were answered with an error. */
  rejected: number[];
  /** Ids of all requests that have had no successful answer. Their text must not leave as names do. */
  unaccepted: number[];
  commands: CommandsView;
  inference: InferenceState;
  slotData: DataLedgerState;
  highlights: HighlightState;
  recentMessages: RecentMessagesState;
  start: Start;
  formedWith: EarlierRules;
  /** The last event of forming the scenario. */
  formedAt: EventId;
}

/** Samples a simulation at times of its own choice, however time is advanced. It must change nothing. */
export interface Observer {
  /** `look` is called just before time moves on from this moment, and must set a later one. */
  readonly dueAt: Micros;
  look(): void;
  noteEvent(event: TraceEvent): void;
  noteHighlight(highlight: Highlight): void;
}

/** Conditions on which `advance` stops early. */
export interface AdvanceOptions {
  /** Stops after an event that produced a reply. */
  stopOnReply?: boolean;
  /** Stops after a queue event that has made this true. */
  stopWhen?: (() => boolean) | undefined;
  /** Stops after this trace event. */
  untilEvent?: EventId;
  /** Stops after this many queue events. */
  limit?: number;
  /** Stops after a matching trace event. */
  stopOn?: (event: TraceEvent) => boolean;
}

/** How far `step` looks ahead. An idle swarm may never emit another trace event. */
const STEP_HORIZON: Micros = 10_000_000;

/** The most events buffered between two calls of `takeEvents`. Older ones remain only in the trace. */
const FRESH_EVENTS = 20_000;

const MAX_REJECTED_IDS = 2000;

/**
 * The size of the state is counted in containers, and a host counts as this many. A checkpoint takes about as long as
 * running one queue event per unit of size.
 */
const HOST_SIZE = 10;
/** Above this size a cluster is large. 100 hosts with 2,000 containers are not yet. */
const LARGE_SIZE = 3500;

export class Cluster {
  readonly library: ImageLibrary;
  readonly kernel: Kernel;
  readonly hardware: Hardware;
  readonly machines: Machine[];
  /** The data plane: flows between clients, containers and machines. */
  readonly fabric: Fabric;
  readonly probePause: ProbePause;
  readonly inference: Inference;
  observer: Observer | null = null;
  private readonly dataLedger: DataLedger;
  private readonly recentMessages: RecentMessages;
  private readonly connections: Connections;
  private readonly state: ClusterState;
  private readonly byName = new Map<string, Machine>();
  private replies: WorldReply[] = [];
  private fresh: TraceEvent[] = [];
  private readonly builder: SnapshotBuilder;
  private readonly checkpointer = new Checkpointer();

  private constructor(state: ClusterState, library: ImageLibrary) {
    this.library = library;
    this.state = state;
    this.kernel = new Kernel(state.kernel);
    this.hardware = new Hardware(this.kernel, state.hardware);
    this.fabric = this.makeFabric();
    this.connections = new Connections(this.kernel, this.fabric, state.connections, {
      machine: (name) => this.byName.get(name),
      reply: (reply) => this.replies.push(reply),
    });
    this.inference = new Inference(this, state.inference);
    this.dataLedger = new DataLedger(state.slotData, (name) => this.byName.get(name)!.runtime);
    this.machines = state.machines.map((machine) => this.assemble(machine));
    this.probePause = new ProbePause(this.kernel, this.hardware, () => this.machines.map(({ network }) => network.db));
    this.builder = new SnapshotBuilder(this);
    for (const event of retainedEvents(state.kernel.trace)) this.builder.noteEvent(event);
    this.recentMessages = new RecentMessages(state.recentMessages);
    const idle = (name: string): Machine => this.byName.get(name)!;
    routeMachineEvents(this.kernel, this.hardware, (name) => this.acting(name), idle);
    this.kernel.onEvent((event) => {
      this.fresh.push(event);
      if (this.fresh.length > FRESH_EVENTS) this.fresh.splice(0, FRESH_EVENTS / 2);
      this.builder.noteEvent(event);
      this.observer?.noteEvent(event);
      const highlight = highlightEvent(state.highlights, event);
      if (highlight) this.observer?.noteHighlight(highlight);
      if (event.kind === 'manager.leader.started') this.inference.refresh();
    });
  }

  /**
   * Creates a simulation from a scenario: powers on the hosts, forms the swarm with the requests a user would send,
   * creates the services and advances until they run. Throws if that fails, which is a bug in the scenario or the
   * engine.
   */
  static create(start: Formation, library: ImageLibrary): Cluster {
    return complete(Cluster.forming(start, library));
  }

  /** Does the work of `create` in steps. */
  static *forming(start: Formation, library: ImageLibrary): Progress<Cluster> {
    const cluster = Cluster.blank(start, library);
    yield* formCluster(cluster, start);
    cluster.state.formedAt = cluster.lastEventId;
    // The page begins at rest, and does not draw how the scenario came about.
    cluster.observeMessages();
    cluster.state.highlights = initialHighlights();
    return cluster;
  }

  /** Creates hosts whose daemons are up and in no swarm. */
  static blank({ decisions, earlier = [], ...start }: Formation, library: ImageLibrary): Cluster {
    const kernelState = { ...initialKernel(start.seed), earlier };
    const state: ClusterState = {
      kernel: kernelState,
      hardware: initialHardware(),
      machines: [],
      fabric: initialFabric(),
      connections: initialConnections(),
      outside: initialOutsideTrees(start.provisions),
      epochMs: SIMULATION_EPOCH_MS,
      nextRequest: 1,
      rejected: [],
      unaccepted: [],
      commands: NO_COMMANDS,
      inference: initialInference(),
      slotData: new Map(),
      highlights: initialHighlights(),
      recentMessages: initialRecentMessages(),
      formedAt: 0,
      formedWith: earlier,
      start,
    };
    const kernel = new Kernel(kernelState);
    if (decisions) kernel.steer(decisions);
    for (const { name } of start.hosts) state.machines.push(initialMachine(name, kernel));
    const { standIns, privateImages } = start;
    const registry = { ...initialRegistry(), ...(standIns && { standIns }), ...(privateImages && { privateImages }) };
    for (const { runtime } of state.machines) runtime.registry = registry;
    for (const reference of (start.provisions?.images ?? []).flatMap((image) => parseReference(image) ?? []))
      for (const { runtime } of state.machines)
        runtime.images.set(familiarName(reference), imageOf(library, reference));
    const hardware = new Hardware(new Kernel(kernelState), state.hardware);
    for (const { name, address, cpus, memoryBytes, architecture, engineLabels, resources, nodeId } of start.hosts) {
      const host = hardware.addMachine(name, address, cpus, memoryBytes);
      if (architecture) host.architecture = architecture;
      if (engineLabels || resources) host.engine = { labels: engineLabels ?? {}, resources: resources ?? [] };
      if (nodeId) (kernelState.chosenIds ??= new Map()).set(`node ${name}`, nodeId);
    }
    const cluster = new Cluster(state, library);
    for (const { name, exports } of start.hosts) if (exports) exportFolders(cluster, name, exports);
    for (const machine of cluster.machines) cluster.kernel.because(0, () => machine.powerOn());
    cluster.advance(1_000_000);
    return cluster;
  }

  /** Restores the simulation from a checkpoint, which stays unchanged. Given a scenario, it creates one anew. */
  static restore(checkpoint: Checkpoint | { start: Formation }, library: ImageLibrary): Cluster {
    if (!('start' in checkpoint)) {
      const restored = new Cluster(stateOf(checkpoint as Checkpoint<ClusterState>), library);
      restored.observeMessages();
      return restored;
    }
    const cluster = Cluster.create(checkpoint.start, library);
    cluster.takeEvents();
    return cluster;
  }

  checkpoint(): Checkpoint {
    return this.checkpointer.take(this.state, this.kernel, this.machines, this.recentMessages.settle());
  }

  /** Says that this copy is not used again, so that its programs' resources can serve the next one. */
  discard(): void {
    for (const machine of this.machines)
      for (const { processes } of machine.containers())
        for (const { program } of processes)
          if (program.state) this.library.programNamed(program.name).release?.(program.state);
  }

  /** The size of the state, counted in containers. */
  get size(): number {
    let size = 0;
    for (const { runtime } of this.state.machines) size += HOST_SIZE + runtime.containers.size;
    return size;
  }

  /** True if a pass over the whole state, as for a checkpoint, takes longer than a few frames. */
  get isLarge(): boolean {
    return this.size > LARGE_SIZE;
  }

  get start(): Start {
    return this.state.start;
  }

  get epochMs(): number {
    return this.state.epochMs;
  }

  /** Sets the clocks of all hosts, as a time server does. Past events keep their age. */
  set epochMs(epochMs: number) {
    const byMs = epochMs - this.state.epochMs;
    this.state.epochMs = epochMs;
    for (const machine of this.machines) machine.dockerd.clockSet(byMs);
  }

  get now(): Micros {
    return this.kernel.now;
  }

  get nextEventAt(): Micros | null {
    return this.kernel.nextEventAt;
  }

  /** Fingerprint of everything that has happened. */
  get eventHash(): string {
    return hex32(this.state.kernel.trace.hash) + this.state.kernel.executed.toString(16);
  }

  /** Id of the newest trace event. */
  get lastEventId(): EventId {
    return this.state.kernel.trace.lastId;
  }

  /** The last event of forming the scenario. */
  get formedAt(): EventId {
    return this.state.formedAt;
  }

  /** Counts the load generators' requests that ended between two events. Null if the first is too long ago. */
  requestsBetween(from: EventId, to: EventId): RequestCount | null {
    return requestsBetween(this.state.fabric.tally, from, to);
  }

  /** The load generators' requests so far. Its list is edited in place. */
  get requestHistory(): RequestHistory {
    return this.state.fabric.history;
  }

  /** Lists a coming request of a load generator among the snapshot's flows, without changing any event. Null undoes that. */
  inspectFlow(id: number | null): void {
    this.fabric.inspect(id);
  }

  /** Records a coming request in full. This is only for a replay that is thrown away. */
  tapRequest(ref: RequestRef): RequestTap {
    return this.fabric.tap(ref);
  }

  get typedRequest(): TypedRequest | null {
    return this.state.fabric.typed.latest;
  }

  /** Queue events run so far. */
  get executed(): number {
    return this.state.kernel.executed;
  }

  /** Returns a host. The lookup counts as activity on it (`Machine.activity`), because the caller may change it. */
  machine(name: string): Machine | undefined {
    const machine = this.byName.get(name);
    if (machine) machine.activity++;
    return machine;
  }

  // ---- time

  /**
   * Runs every queue event up to and including `until`, and advances the clock to it. Returns how many ran. If one of
   * the `options` stops it early, the clock stays at the last event run.
   */
  advance(until: Micros, options: AdvanceOptions = {}): number {
    const { trace } = this.state.kernel;
    const { untilEvent = Number.POSITIVE_INFINITY, limit = Number.POSITIVE_INFINITY } = options;
    const { stopOnReply = false, stopWhen, stopOn } = options;
    let ran = 0;
    let seen = trace.lastId;
    if (seen >= untilEvent || limit <= 0) return ran;
    while (this.runNext(until)) {
      ran++;
      if (stopOnReply && this.replies.length > 0) return ran;
      if (stopWhen?.()) return ran;
      if (ran >= limit || trace.lastId >= untilEvent) return ran;
      if (stopOn && trace.lastId > seen && this.someSince(seen, stopOn)) return ran;
      seen = trace.lastId;
    }
    this.kernel.passTo(until);
    return ran;
  }

  /** Runs one queue event, after any look of the observer that is due before it. Returns false if none is left. */
  private runNext(until: Micros): boolean {
    const { kernel, observer } = this;
    while (observer && observer.dueAt < until && kernel.now < until) {
      if (kernel.runNext(Math.max(kernel.now, observer.dueAt))) return true;
      kernel.passTo(observer.dueAt);
      observer.look();
    }
    return kernel.runNext(until);
  }

  get highlights(): Highlight[] {
    return highlightsAt(this.state.highlights, this.now);
  }

  /** Counts all highlights so far. */
  get highlightCount(): number {
    return this.state.highlights.count;
  }

  private someSince(id: EventId, matches: (event: TraceEvent) => boolean): boolean {
    const { trace } = this.state.kernel;
    for (let next = id + 1; next <= trace.lastId; next++) {
      const event = findEvent(trace, next);
      if (event && matches(event)) return true;
    }
    return false;
  }

  /**
   * Runs queue events until one emits a trace event, for at most `STEP_HORIZON`. Returns the first such trace event, or
   * null if there was none.
   */
  step(): TraceEvent | null {
    const { trace } = this.state.kernel;
    const before = trace.lastId;
    const horizon = this.now + STEP_HORIZON;
    while (this.runNext(horizon)) if (trace.lastId > before) return findEvent(trace, before + 1) ?? null;
    return null;
  }

  // ---- inputs

  /** Sends a request to a host's daemon. Returns its id; replies come through `takeReplies`. */
  request(host: string, request: ApiRequest): number {
    const id = this.state.nextRequest++;
    this.state.unaccepted.push(id);
    const machine = this.byName.get(host);
    if (!machine?.answers) {
      this.replies.push({ type: 'refused', id });
      return id;
    }
    // A read changes nothing, so it is not traced.
    if (request.method === 'GET' || request.method === 'HEAD') this.kernel.cause = 0;
    else
      this.kernel.begin('input.request', host, [`machine:${host}`], { method: request.method, path: request.path }, 0);
    if (this.kernel.cause) countMove(this, this.kernel.cause);
    machine.activity++;
    machine.request(id, request);
    this.kernel.cause = 0;
    return id;
  }

  /** Answers a read without changing anything; null if it has to be sent with `request`. */
  peek(host: string, request: ApiRequest, options?: PeekOptions): Peeked | null {
    return peek(this, host, request, options);
  }

  /** Takes a client's report about a command for this host's daemon. Returns false if it changes nothing. */
  report(host: string, report: CommandReport): boolean {
    const before = this.state.commands;
    this.state.commands = withReport(before, report, { host, at: this.now, after: this.lastEventId }, this.machines);
    if (this.state.commands.deployed !== before.deployed) this.inference.refresh();
    return this.state.commands !== before;
  }

  get commands(): CommandsView {
    return this.state.commands;
  }

  /** Passes on input from the client of a streamed request. Null ends the input. */
  requestInput(id: number, text: string | null): void {
    this.kernel.cause = 0;
    for (const machine of this.machines) {
      machine.activity++;
      machine.dockerd.input(id, text);
    }
  }

  /** Cancels a request whose client has disconnected. */
  cancelRequest(id: number): void {
    for (const machine of this.machines) {
      machine.activity++;
      machine.dockerd.cancel(id);
    }
  }

  /** Disconnects all clients, which ends their requests and connections. */
  abandonClients(): void {
    for (let id = 1; id < this.state.nextRequest; id++) {
      this.cancelRequest(id);
      this.closeConnection(id);
    }
    this.replies = [];
    this.state.commands = { ...this.state.commands, waiting: [] };
  }

  /**
   * Opens a connection from a program on a host or a client outside the cluster. Returns its id; replies come through
   * `takeReplies`.
   */
  openConnection(origin: CallOrigin, call: NetworkCall): number {
    const id = this.state.nextRequest++;
    this.connections.open(id, origin, call);
    return id;
  }

  closeConnection(id: number): void {
    this.connections.close(id);
  }

  /**
   * Starts a load generator outside the cluster. Its requests are routed like any other, and counted. Returns its id.
   */
  startLoad(order: LoadOrder): number {
    const { targets, path, perSecond, timeoutMs, ambient, visitors, web, rushHour, follows, host, tls } = order;
    if (ambient && visitors !== undefined) this.fabric.visitors.switchTo(visitors);
    return this.kernel.because(0, () =>
      this.fabric.startLoad({
        origin: { kind: 'outside' },
        targets: targets.map(({ host, port }) => ({ host, port, protocol: 'tcp' })),
        payload: loadPayload({ host: host ?? targets[0]?.host ?? 'localhost', path, tls: tls ?? false }),
        perSecond,
        timeout: milliseconds(timeoutMs),
        ...(ambient && { ambient }),
        ...(web && { web }),
        ...(rushHour && { rushHour }),
        ...(follows !== undefined && { follows }),
      }),
    );
  }

  stopLoad(id: number): void {
    this.kernel.because(0, () => this.fabric.stopLoad(id));
  }

  /** How far a host's clock is ahead of true time; 0 for a host that does not exist. */
  clockAhead(host: string): Micros {
    return this.byName.has(host) ? this.hardware.wallClock(host) - this.now : 0;
  }

  /** Returns a host's view of its own network, without changing anything. */
  hostNetwork(host: string): HostNetworkInfo {
    const machine = this.byName.get(host);
    return machine ? hostNetworkInfo(machine) : { interfaces: [], nameserver: '', listening: [] };
  }

  /** Injects a fault or repairs one. */
  fault(fault: Fault): FaultResult {
    return applyFault(this, fault);
  }

  /** Called after a fault has been recorded. While Raft messages are held, it advances until the fault has taken effect. */
  finishMove(): void {
    finishMove(this);
  }

  hostFiles(host: string): HostFilesView | undefined {
    const machine = this.byName.get(host);
    return machine && hostFilesOf(machine);
  }

  /** Lists the settings of the swarm and its hosts, without changing anything. */
  inventory(): Inventory {
    return inventoryOf(this);
  }

  imageOfContainer(host: string, id: string): Image | undefined {
    const runtime = this.machine(host)?.runtime;
    const container = runtime?.state.containers.get(id);
    return container && runtime?.images.ofContainer(container);
  }

  /** Returns the containers whose processes exist. */
  liveContainers(): Container[] {
    const powered = this.machines.filter(({ hardwareState }) => hardwareState.power);
    return powered.flatMap(({ runtime }) =>
      [...runtime.state.containers.values()].filter(({ processes }) => processes.length > 0),
    );
  }

  /** Reads a container's sockets, without changing anything. Returns null unless it is up. */
  socketsOf(host: string, id: string): ContainerSockets | null {
    const machine = this.machine(host);
    const container = machine?.hardwareState.power ? machine.runtime.state.containers.get(id) : undefined;
    const { state, host: hosts } = this.fabric;
    return container && isUp(container) ? readSockets(state, container, hosts, this.kernel.now) : null;
  }

  listeningPorts(): Map<string, number[]> {
    return listeningPortsOf(this.machines);
  }

  /** Returns why the scheduler's filters would reject a node for a task now. */
  judgeNode(taskId: string, nodeId: string): readonly NodeRejection[] | null {
    const manager = shownManager(this.machines);
    return manager && judgeNode(manager.store, taskId, nodeId);
  }

  /** Returns the data folder of a service that is a database without replication, or null. */
  dataFolderOf(serviceId: string): string | null {
    const store = shownManager(this.machines)?.store;
    const service = store?.get('service', serviceId);
    return store && service ? dataFolderOf(service, store, this.library) : null;
  }

  irrecoverableData(): ReturnType<DataLedger['irrecoverable']> {
    return this.dataLedger.irrecoverable();
  }

  swarmFiles(host: string): SwarmFile[] {
    return this.byName.get(host)?.swarmDirectory.files() ?? [];
  }

  changeHostFiles(host: string, change: HostFileChange): void {
    const machine = this.machine(host);
    if (machine) changeHostFiles(this, machine, change);
    if (change.kind === 'bind-source') this.inference.refresh();
  }

  /** Adds a machine with an empty disk, in no swarm, and powers it on. */
  addMachine(name: string, address: string, cpus: number, memoryBytes: number): void {
    const state = initialMachine(name, this.kernel);
    state.runtime.registry = this.state.machines[0]?.runtime.registry ?? initialRegistry();
    this.hardware.addMachine(name, address, cpus, memoryBytes);
    this.state.machines.push(state);
    const machine = this.assemble(state);
    this.machines.push(machine);
    machine.powerOn();
  }

  // ---- saving and replay

  /** The random decisions so far. */
  decisions(): Decisions {
    return this.kernel.decisions.all();
  }

  /** True while it repeats the random decisions of a saved run. */
  get isSteered(): boolean {
    return this.kernel.decisions.isSteered;
  }

  /** Returns the decisions that have made the ids which these words abbreviate. */
  decisionsBehind(words: readonly string[]): Decisions {
    return decisionsBehind(this.state.kernel.seed, this.decisions(), words);
  }

  /** Repeats the decisions of a saved run from now on; null ends that. */
  steer(decisions: Decisions | null): void {
    this.kernel.steer(decisions);
  }

  /** The rules of earlier versions under which the scenario was formed. */
  get formedWith(): EarlierRules {
    return this.state.formedWith;
  }

  /** The rules of earlier versions that apply now. */
  get earlier(): EarlierRules {
    return this.kernel.earlier;
  }

  switchRules(earlier: EarlierRules): void {
    const inferredNothing = this.earlier.includes('noInference');
    this.state.kernel.earlier = earlier;
    if (inferredNothing) this.kernel.because(0, () => this.inference.refresh());
  }

  /** Draws the random numbers from this seed from now on. */
  reseed(seed: number): void {
    this.kernel.reseed(seed);
  }

  /** Like `reseed`, and also gives the timers another phase. */
  vary(luck: Luck): void {
    vary(this, luck);
  }

  /** Counts the failed requests of all load generators so far, without the cost of a snapshot. */
  get failedRequests(): number {
    const { ambientTotals, loads } = this.state.fabric;
    return [...loads.values()].reduce(
      (sum, load) => sum + (load.request.ambient ? 0 : load.failed),
      ambientTotals.failed,
    );
  }

  /** Set if the fault `election-spread` has replaced Swarm's own. */
  get electionSpread(): number | undefined {
    return this.hardware.state.electionSpread;
  }

  get rejectedRequests(): readonly number[] {
    return this.state.rejected;
  }

  get unacceptedRequests(): readonly number[] {
    return this.state.unaccepted;
  }

  /** Lists the objects that a request to this host can refer to by id. */
  directory(host: string): DirectoryEntry[] {
    return directoryOf(this.machines, host);
  }

  /** Finds the position of an id in its random stream; null if no run with this seed makes it. */
  idLocator(): (id: string) => number | null {
    return idLocator(this.state.kernel);
  }

  // ---- outputs

  get hasReplies(): boolean {
    return this.replies.length > 0;
  }

  takeReplies(): WorldReply[] {
    const { replies } = this;
    this.replies = [];
    return replies;
  }

  /** Trace events since the last call (the newest ones, if there were very many). */
  takeEvents(): TraceEvent[] {
    const { fresh } = this;
    this.fresh = [];
    return fresh;
  }

  /** The sampled messages and requests that have ended since a time. `allOfRaft` adds the older Raft messages that are still kept. */
  recentTraffic(since: Micros, allOfRaft = false): Required<Pick<Snapshot, 'recentMessages' | 'recentRequests'>> {
    const isWanted = ({ arrives, dropped, raft }: MessageView): boolean =>
      (dropped?.at ?? arrives) >= since || (allOfRaft && raft !== undefined);
    const requests = Object.values(this.state.fabric.requests.samples);
    return {
      recentMessages: this.recentMessages.settle().flatMap((rows) => rows.filter(isWanted)),
      recentRequests: requests.flatMap((rows) => rows.filter(({ endedAt }) => endedAt >= since)),
    };
  }

  /** Returns an event by id if the trace still retains it. */
  event(id: number): TraceEvent | undefined {
    return findEvent(this.state.kernel.trace, id);
  }

  /** The retained events, oldest first. */
  events(): Iterable<TraceEvent> {
    return retainedEvents(this.state.kernel.trace);
  }

  /** Returns a snapshot of the current state. Unchanged rows are the same objects as in the previous snapshot. */
  snapshot(): Snapshot {
    return this.builder.build();
  }

  // ---- assembly

  /** Starts to record the messages between machines, for the page to draw. */
  private observeMessages(): void {
    const { hardware, machines, state } = this;
    const findLeader = (): string | null => {
      const leaders = machines.filter(({ swarm }) => swarm.manager?.isLeading);
      const newest = shownManager(leaders);
      return leaders.find(({ swarm }) => swarm.manager === newest)?.name ?? null;
    };
    hardware.onEnded = (envelope) => this.recentMessages.note(envelope, machines.length);
    hardware.onDecided = (arrival) => this.recentMessages.noteArrival(arrival);
    hardware.onDeparted = (envelope) => {
      // During a hold, the user sets the pace.
      const highlight = !hardware.state.raftHold && highlightMessage(state.highlights, envelope, findLeader);
      if (highlight) this.observer?.noteHighlight(highlight);
    };
  }

  private makeFabric(): Fabric {
    const at = (name: string): Machine => this.byName.get(name)!;
    const fabric = new Fabric(this.kernel, this.hardware, this.state.fabric, {
      node: (name) => at(name).network,
      machines: () => Object.values(this.hardware.state.machines),
      notify: (name, container, message) => this.acting(name).runtime.deliver(container, message),
      container: (name, id) => at(name).runtime.state.containers.get(id),
      followsExpose: (name, id) => this.library.followsExpose(at(name).runtime.state.containers.get(id)!),
      cpu: (name) => at(name).runtime.cpu,
      keepAliveOf: (name, id) => at(name).runtime.keepAliveOf(id),
      isBacklogFull: (name, id, port) => at(name).runtime.isBacklogFull(id, port),
      hostProcess: (name, port, protocol) => hostProcess(at(name), port, protocol),
      updatingReplicas: (id) => {
        // This runs for every request, and `referenceManager` would visit every machine.
        const leader = this.machines.find(({ swarm }) => swarm.manager?.isLeading)?.swarm.manager;
        const { spec, updateStatus } = leader?.store.get('service', id) ?? {};
        const isUpdating = updateStatus?.state === 'updating' || updateStatus?.state === 'rollback_started';
        return isUpdating && spec?.mode.kind === 'replicated' ? spec.mode.replicas : 0;
      },
      clientTargets: (current, port, web) => {
        const store = referenceManager(this.machines)?.store;
        const skips = this.kernel.earlier.includes('standInCode') ? undefined : this.library.isRegistryImage;
        const all = store ? clientTargets(store, current, port, web, skips) : current;
        if (port === undefined) return all;
        const live = all.filter(({ host }) => this.hardware.state.machines[host]?.power);
        // With no node left to ask, the requests fail where they went last.
        return live.length > 0 ? live : current;
      },
    });
    registerContainerReplies(this.kernel, fabric, (name, container, message) =>
      this.acting(name).runtime.deliver(container, message),
    );
    return fabric;
  }

  /** Returns the machine on which an event runs, and counts the activity. */
  private acting(name: string): Machine {
    const machine = this.byName.get(name)!;
    machine.activity++;
    return machine;
  }

  private assemble(state: MachineState): Machine {
    const world = this.state;
    const machine = new Machine(this.kernel, this.hardware, this.fabric, state, {
      library: this.library,
      inference: this.inference,
      dataLedger: this.dataLedger,
      get epochMs() {
        return world.epochMs;
      },
      start: world.start,
      sharedEndpoints: sharedEndpointsOf(world.start, world.formedWith),
      outside: new OutsideStorage(world.start.provisions, world.outside),
      registryAt: (from, domain) => registryAt(this, from, domain),
      isLocked: (file) => isLocked(this.machines, file),
      gossipPeer: (name) => this.byName.get(name)!.network.db,
      diskOf: (name) => this.byName.get(name)!.runtime.state,
      reply: (id, response) => {
        if (response.status >= 400 && world.rejected.push(id) > MAX_REJECTED_IDS) world.rejected.shift();
        const waiting = response.status < 400 ? world.unaccepted.lastIndexOf(id) : -1;
        if (waiting >= 0) world.unaccepted.splice(waiting, 1);
        this.replies.push({ type: 'response', id, response });
      },
      chunk: (id, chunk) => this.replies.push({ type: 'chunk', id, chunk }),
      end: (id, error) => this.replies.push({ type: 'end', id, error }),
    });
    this.byName.set(state.name, machine);
    return machine;
  }
}
