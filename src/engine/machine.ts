/**
 * Assembles one host: its hardware, the container runtime, the daemon with its API, and the swarm node.
 * The daemon runs while the power is on, unless it was stopped. When it stops, its memory is lost, and it restarts from
 * what is on disk.
 */

import { DOCKER_VERSION } from '../docker/docker-version.ts';
import type { ApiChunk, ApiRequest, ApiResponse } from '../protocol/api.ts';
import type { Micros } from '../protocol/events.ts';
import type { Start } from '../protocol/start.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../protocol/swarm-ports.ts';
import { recreateBridgeDevices } from './dockerd/bridge-devices.ts';
import { Dockerd } from './dockerd/dockerd.ts';
import type { DockerdHost, SwarmStatus } from './dockerd/host.ts';
import { type DockerdState, newDockerdDisk, startedDockerd } from './dockerd/state.ts';
import type { DaemonEnvironment, DaemonSettings } from './hardware/daemon-part.ts';
import { diskFlush } from './hardware/disk.ts';
import { noteFaults } from './hardware/fault-origins.ts';
import { type Envelope, type Hardware, type MachineHardware, PROGRAM_EVENTS } from './hardware/hardware.ts';
import { hostNetworkInfo } from './host-network-info.ts';
import type { Inference } from './inference.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { Random } from './kernel/random.ts';
import { milliseconds } from './kernel/time.ts';
import type { ControlError, ControlRequest } from './manager/controlapi/control-request.ts';
import { initialLogClient, LogClient, type LogClientState } from './manager/logbroker/log-client.ts';
import type { LogSubscription } from './manager/messages.ts';
import { hostOf } from './manager/raft-node.ts';
import { Attachments, type AttachmentsState, initialAttachments } from './network/attachments.ts';
import type { Fabric } from './network/flows/fabric.ts';
import { noteReleased } from './network/former-addresses.ts';
import type { NetworkDb } from './network/gossip/network-db.ts';
import { peersOf, servicesOn } from './network/network-inspect.ts';
import { NodeNetwork } from './network/node-network.ts';
import { initialNodeNetwork, type NodeNetworkState } from './network/node-state.ts';
import { processNetwork } from './network/process-sockets.ts';
import { addressOfHost } from './network/resolver.ts';
import { NfsClient } from './nfs-client.ts';
import { type Container, isUp, type LogLine } from './runtime/container.ts';
import type { FileNode } from './runtime/container-files.ts';
import type { DataLedger } from './runtime/data-ledger.ts';
import type { ImageLibrary } from './runtime/image-library.ts';
import { initialLogPublisher, LogPublisher, type LogPublisherState } from './runtime/log-publisher.ts';
import type { OutsideStorage } from './runtime/outside-storage.ts';
import type { RegistryRoute } from './runtime/registry-access.ts';
import { initialRuntime, Runtime, type RuntimeState } from './runtime/runtime.ts';
import type { RuntimeResult } from './runtime/runtime-host.ts';
import { initialTaskExecutor, TaskExecutor, type TaskExecutorState } from './runtime/task-executor.ts';
import { LOG_DRIVERS } from './runtime/validate-logging.ts';
import type { NodeDescription } from './store/objects.ts';
import { initialSwarmDirectory, SwarmDirectory, type SwarmDirectoryState } from './swarm-node/swarm-directory.ts';
import { SwarmNode } from './swarm-node/swarm-node.ts';
import { initialSwarmNode, type SwarmNodeState } from './swarm-node/swarm-node-state.ts';

export interface MachineState {
  name: string;
  daemon: 'running' | 'starting' | 'stopped';
  swarm: SwarmNodeState;
  swarmDirectory: SwarmDirectoryState;
  runtime: RuntimeState;
  executor: TaskExecutorState;
  dockerd: DockerdState;
  logs: { client: LogClientState; publisher: LogPublisherState };
  network: NodeNetworkState;
  attachments: AttachmentsState;
}

/** The rest of the cluster as a machine sees it: shared services, settings, and the receiver of its responses. */
export interface MachineOutlet {
  readonly library: ImageLibrary;
  readonly inference: Inference;
  readonly dataLedger: DataLedger;
  readonly epochMs: number;
  readonly start: Start;
  readonly sharedEndpoints: DaemonSettings['sharedEndpoints'];
  readonly outside: OutsideStorage;
  registryAt(from: Machine, domain: string): RegistryRoute;
  isLocked(file: FileNode): boolean;
  gossipPeer(machine: string): NetworkDb;
  diskOf(machine: string): RuntimeState;
  reply(id: number, response: ApiResponse): void;
  chunk(id: number, chunk: ApiChunk): void;
  end(id: number, error?: string): void;
}

/** Time from power-on until the daemon responds. */
const BOOT_TIME = { least: milliseconds(450), most: milliseconds(700) };
/** The latency of a daemon response, including the client's share. */
export const ANSWER_TIME: Micros = milliseconds(1);

const PLUGINS: NodeDescription['plugins'] = [
  ...LOG_DRIVERS.map((name) => ({ type: 'Log', name })),
  ...['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'].map((name) => ({ type: 'Network', name })),
  { type: 'Volume', name: 'local' },
];

const NOT_A_MANAGER: ControlError = { code: 'Unavailable', message: 'the manager has stopped', wrapped: true };

export function initialMachine(name: string, kernel: Kernel): MachineState {
  return {
    name,
    daemon: 'stopped',
    swarm: initialSwarmNode(),
    swarmDirectory: initialSwarmDirectory(),
    runtime: initialRuntime(),
    executor: initialTaskExecutor(),
    dockerd: startedDockerd(newDockerdDisk(kernel.random('daemons'), kernel.now)),
    logs: { client: initialLogClient(), publisher: initialLogPublisher() },
    network: initialNodeNetwork(),
    attachments: initialAttachments(),
  };
}

export class Machine {
  readonly state: MachineState;
  /**
   * Counts the events on this machine that could change a container: all but gossip and heartbeats. `Cluster`
   * increments it, so that snapshots and checkpoints need not scan tens of thousands of containers. Whatever changes a
   * container, a sandbox or a task here must count. Not part of the state.
   */
  activity = 0;
  readonly runtime: Runtime;
  readonly executor: TaskExecutor;
  readonly swarm: SwarmNode;
  readonly logs: LogClient;
  private readonly publisher: LogPublisher;
  readonly network: NodeNetwork;
  readonly attachments: Attachments;
  dockerd: Dockerd;
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly outlet: MachineOutlet;
  private readonly fabric: Fabric;

  constructor(kernel: Kernel, hardware: Hardware, fabric: Fabric, state: MachineState, outlet: MachineOutlet) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.state = state;
    this.outlet = outlet;
    this.fabric = fabric;
    const { name } = state;
    const { start } = outlet;
    const settings = { ...start, sharedEndpoints: outlet.sharedEndpoints };
    const environment: DaemonEnvironment = { kernel, hardware, machine: name, settings };
    this.network = new NodeNetwork(kernel, hardware, name, state.network, {
      localNetworks: () => state.dockerd.disk.networks,
      managers: () => (state.swarm.agent?.managers ?? []).map(({ address }) => hostOf(address)),
      gossipPeer: (other) => outlet.gossipPeer(other),
      listensOn: (port, protocol) => this.listensOn(port, protocol),
      container: (ref) => this.runtime.find(ref),
      task: (id) => state.swarm.agent?.tasks.get(id)?.task ?? state.executor.operations[id]?.task ?? null,
      released: (sandbox, interfaces) => noteReleased(fabric.state.formerAddresses, name, sandbox, interfaces),
      networkEvent: (action, network) => this.dockerd.overlayEvent(action, network),
    });
    this.runtime = new Runtime(kernel, name, state.runtime, {
      library: outlet.library,
      network: processNetwork(kernel, fabric, this.network, () => hostNetworkInfo(this)),
      nfs: new NfsClient(hardware, name, outlet.diskOf),
      outside: outlet.outside,
      interfaces: {
        attach: (container) => {
          const error = this.network.attach(container);
          container.attached = this.network.attachedOf(container.id);
          return error;
        },
        rewire: (container) => {
          const error = this.network.rewire(container);
          container.attached = this.network.attachedOf(container.id);
          return error;
        },
        detach: (container) => {
          fabric.containerGone(name, container.id);
          this.network.detach(container);
          this.attachments.leave(container.id);
        },
      },
      wrote: (container, ...output) => this.dockerd.containerWrote(container.id, ...output),
      output: (...output) => this.dockerd.commandOutput(...output),
      cpus: () => hardware.machine(name).cpus,
      memoryBytes: () => hardware.machine(name).memoryBytes,
      architecture: () => this.architecture,
      registryAt: (domain) => outlet.registryAt(this, domain),
      isLocked: (file) => outlet.isLocked(file),
      isDiskFull: () => hardware.machine(name).disk.full,
      inference: outlet.inference,
      dataLedger: outlet.dataLedger,
      swarmStore: (container) => {
        if (this.swarm.state.identity?.role === 'worker') this.executor.apiRefused(container);
        return this.swarm.manager?.store ?? null;
      },
      operationDone: (token, result) => this.operationDone(token, result),
      containerExited: (container) => this.executor.containerExited(container),
      healthChanged: (container) => this.executor.healthChanged(container),
      event: (event) => this.dockerd.runtimeEvent(event),
      logged: (container, line) => {
        // A paused daemon passes it on when it resumes.
        if (kernel.isFrozen(name))
          kernel.schedule(0, 'machine.logged', name, { machine: name, id: container.id, line });
        else this.logged(container, line);
      },
    });
    this.attachments = new Attachments(kernel, name, state.attachments, {
      ask: (token, call) => this.swarm.agent?.resources.ask(token, call),
      forget: (token) => this.swarm.agent?.resources.forget(token),
      attached: (token, result) => this.dockerd.attached(token, result),
      detached: (taskId, error) => this.executor.attachmentReleased(taskId, error),
      networkName: (id) => this.network.state.present.get(id)?.name ?? id,
    });
    this.executor = new TaskExecutor(
      kernel,
      name,
      state.executor,
      this.runtime,
      () => this.swarm.agent,
      this.network,
      this.attachments,
    );
    this.swarm = new SwarmNode(environment, state.swarm, {
      describe: () => this.describe(),
      swarmDone: (token, outcome) => this.later('machine.swarm-done', { token, outcome }),
      controlDone: (token, result) => this.later('machine.control-done', { token, result }),
      membershipChanged: (member) => {
        if (member) this.dockerd.swarmJoined();
        else this.leaveNetworks();
      },
      sessionChanged: () => this.sessionChanged(),
      resourceDone: (token, result) => this.attachments.answered(token, result),
      storeChanged: (events) => {
        this.dockerd.storeChanged(events);
        if (this.swarm.manager?.isLeading) outlet.inference.storeChanged(events);
      },
      removeTaskContainers: () => this.removeTaskContainers(),
      executor: this.executor,
    });
    this.publisher = new LogPublisher(hardware, name, state.logs.publisher, this.runtime, () => this.swarm.agent);
    this.logs = new LogClient(environment, state.logs.client, () => this.leaderMachine(), {
      line: (token, message) => this.dockerd.logLine(token, message, message),
      end: (token, error) => this.dockerd.logsEnd(token, error),
    });
    this.dockerd = this.makeDockerd();
  }

  get name(): string {
    return this.state.name;
  }

  get hardwareState(): MachineHardware {
    return this.hardware.machine(this.name);
  }

  /** As `uname -m` prints it. */
  get architecture(): string {
    return this.hardwareState.architecture ?? 'x86_64';
  }

  get swarmDirectory(): SwarmDirectory {
    return new SwarmDirectory(this.state.swarmDirectory, this.hardwareState.disk);
  }

  /** True if the daemon responds to requests. */
  get answers(): boolean {
    return this.state.daemon === 'running';
  }

  get isFrozen(): boolean {
    return this.kernel.isFrozen(this.name);
  }

  // ---- power and daemon

  /** Powers the machine on. The daemon starts after the boot time. */
  powerOn(): void {
    this.hardware.powerOn(this.name);
    this.runtime.foundAfterPowerLoss(this.kernel.now);
    this.kernel.begin('machine.power-on', this.name, [`machine:${this.name}`], {});
    this.startDaemon();
  }

  /** Pauses the daemon. Containers keep running. */
  pauseDaemon(): void {
    this.kernel.begin('daemon.paused', this.name, [`machine:${this.name}`], {});
    this.hardware.silence(this.name, this.kernel.cause);
    this.kernel.freeze(this.name, PROGRAM_EVENTS);
  }

  resumeDaemon(): void {
    this.kernel.begin('daemon.resumed', this.name, [`machine:${this.name}`], {});
    if (this.hardwareState.cable) this.hardware.silence(this.name, 0);
    this.kernel.thaw(this.name);
  }

  /** Powers the machine off and erases its disk, or only Raft's files. */
  loseDisk(what: 'everything' | 'raft'): void {
    if (this.hardwareState.power) this.powerOff();
    this.kernel.begin('disk.lost', this.name, [`machine:${this.name}`], { what });
    if (what === 'raft') return this.hardware.wipeDisk(this.name, (key) => key.startsWith('raft.'));
    this.hardware.wipeDisk(this.name);
    delete this.hardwareState.firewall;
    this.outlet.dataLedger.diskLost(this.name);
    Object.assign(this.runtime.state, initialRuntime(), { registry: this.runtime.state.registry });
    this.state.dockerd.disk = newDockerdDisk(this.kernel.random('daemons'), this.kernel.now);
  }

  /** Everything stops at once. */
  powerOff(): void {
    this.kernel.begin('machine.power-off', this.name, [`machine:${this.name}`], {});
    this.hardware.silence(this.name, this.kernel.cause);
    this.runtime.losingPower();
    this.hardware.powerOff(this.name);
    this.fabric.machineGone(this.name);
    this.halt();
  }

  startDaemon(): void {
    this.state.daemon = 'starting';
    recreateBridgeDevices(this.state.dockerd.disk);
    const time = this.kernel.random('boot', this.name).between(BOOT_TIME.least, BOOT_TIME.most);
    this.kernel.schedule(time, 'machine.booted', this.name, { machine: this.name });
  }

  /**
   * Stops the daemon cleanly: first the agent, so that the exits of its tasks go unreported, then the containers.
   * Simplified: this is instant. A real daemon waits for containers up to their grace period, and 8 s for connections
   * to dead machines.
   */
  stopDaemon(): void {
    this.kernel.begin('daemon.stopped', this.name, [`machine:${this.name}`], {});
    this.hardware.silence(this.name, this.kernel.cause);
    Object.assign(this.state.executor, initialTaskExecutor());
    this.runtime.stopAll();
    this.network.stop();
    this.hardwareState.listening = false;
    this.hardware.endProcesses(this.name);
    diskFlush(this.hardwareState.disk);
    this.halt();
  }

  booted(): void {
    this.state.daemon = 'running';
    this.hardwareState.listening = true;
    noteFaults(this.hardware, this.name);
    if (this.hardwareState.cable) this.hardware.silence(this.name, 0);
    this.kernel.begin('daemon.started', this.name, [`machine:${this.name}`], {});
    this.swarmDirectory.applyDeferred();
    this.swarm.resume();
    this.dockerd.begin();
  }

  /** Discards the daemon's in-memory state and aborts open requests. */
  private halt(): void {
    this.state.daemon = 'stopped';
    this.swarm.halt();
    this.network.halt();
    this.runtime.dropPendingWork();
    const { calls, eventStreams, logStreams, attachments, waits } = this.state.dockerd;
    const open = [calls, eventStreams, logStreams, attachments, waits].flatMap((requests) => [...requests.keys()]);
    for (const id of open) this.outlet.end(id, 'connection closed');
    this.state.dockerd = startedDockerd(this.state.dockerd.disk, this.state.dockerd.nextToken);
    Object.assign(this.state.executor, initialTaskExecutor());
    Object.assign(this.state.logs.client, initialLogClient());
    Object.assign(this.state.logs.publisher, initialLogPublisher());
    Object.assign(this.state.attachments, initialAttachments());
    this.dockerd = this.makeDockerd();
  }

  // ---- requests, messages and events

  request(id: number, request: ApiRequest): void {
    // The operating system accepts the connection; a paused daemon reads from it when it resumes.
    if (this.kernel.isFrozen(this.name))
      this.kernel.schedule(0, 'machine.request', this.name, { machine: this.name, id, request });
    else this.dockerd.handle(id, request);
  }

  receive(envelope: Envelope): void {
    if (envelope.kind.startsWith('gossip.')) this.network.receive(envelope);
    else if (envelope.kind.startsWith('packet.')) this.fabric.receive(envelope);
    else if (envelope.kind === 'logs.subscription') this.publisher.receive(envelope.payload as LogSubscription);
    else if (envelope.kind === 'logs.messages' || envelope.kind === 'logs.end') this.logs.receive(envelope);
    else this.swarm.receive(envelope);
  }

  /** Handles a message that is lost despite retransmission. */
  dropped(envelope: Envelope): void {
    if (this.answers) this.swarm.dropped(envelope);
  }

  refused(envelope: Envelope): void {
    if (envelope.kind.startsWith('packet.')) this.fabric.refused(envelope);
    else if (envelope.kind.startsWith('gossip.')) return;
    else if (this.answers) this.swarm.refused(envelope);
  }

  /** Delivers a result to this machine's daemon after `ANSWER_TIME`, through `machine-events.ts`. */
  private later(kind: string, data: object): void {
    this.kernel.schedule(ANSWER_TIME, kind, this.name, { machine: this.name, ...data });
  }

  /** Passes a container's line on to those who follow its logs. */
  logged(container: Container, line: LogLine): void {
    this.publisher.logged(container, line);
    this.dockerd.containerOutput(container.id, line);
  }

  private operationDone(token: string, ended: RuntimeResult<number | null>): void {
    if (this.executor.operationDone(token, ended)) return;
    if (this.dockerd.awaits(token)) this.later('machine.runtime-done', { token, ended });
  }

  /**
   * The agent removes exited task containers with their anonymous volumes; the daemon kills the others and leaves their
   * volumes.
   * `swarmkit: agent/agent.go Leave`, `moby: daemon/cluster/swarm.go Leave`
   * Simplified: the daemon always wins the race for running containers. A real agent may remove some that stop
   * immediately.
   */
  private removeTaskContainers(): void {
    for (const container of [...this.runtime.state.containers.values()]) {
      if (container.taskId) this.runtime.remove(container.id, true, 'leave', !isUp(container));
    }
    Object.assign(this.state.executor, initialTaskExecutor());
  }

  /** Standalone containers keep running without the swarm's networks. There is no swarm left to notify. */
  private leaveNetworks(): void {
    for (const container of this.runtime.state.containers.values()) {
      const { swarmEndpoints = {}, config } = container;
      if (Object.keys(swarmEndpoints).length === 0) continue;
      const left = config.networks.filter(({ id, name }) => !((name || id) in swarmEndpoints));
      container.swarmEndpoints = {};
      this.runtime.setNetworks(container, left);
    }
    Object.assign(this.state.attachments, initialAttachments());
    this.network.leaveSwarm();
  }

  private sessionChanged(): void {
    const { agent } = this.swarm.state;
    if (!agent?.node) return;
    this.network.keysChanged(agent.networkKeys, agent.dataPathPort);
    this.network.sessionChanged(agent.networks, agent.node);
  }

  /** Returns true if the daemon's swarm component or another host process listens on the port. */
  private listensOn(port: number, protocol: string): boolean {
    if (port === 22) return protocol === 'tcp';
    if (!['active', 'pending'].includes(this.swarm.state.localState)) return false;
    return port === GOSSIP_PORT || (port === MANAGER_PORT && protocol === 'tcp' && this.swarm.manager !== null);
  }

  private describe(): NodeDescription {
    const { cpus, memoryBytes, engine } = this.hardwareState;
    const { volumePlugins = [], logPlugins = [] } = this.outlet.outside.provisions;
    const added = [
      ...logPlugins.map((name) => ({ type: 'Log', name })),
      ...volumePlugins.map(({ name }) => ({ type: 'Volume', name })),
    ];
    return {
      hostname: this.name,
      platform: { architecture: this.architecture, os: 'linux' },
      resources: { nanoCpus: cpus * 1_000_000_000, memoryBytes, generic: engine?.resources ?? [] },
      engineVersion: DOCKER_VERSION,
      engineLabels: engine?.labels ?? {},
      plugins: added.length > 0 ? [...PLUGINS, ...added] : PLUGINS,
    };
  }

  // ---- the daemon's host interface

  private makeDockerd(): Dockerd {
    const { kernel, hardware, outlet, state } = this;
    const host: DockerdHost = {
      machine: state.name,
      get address(): string {
        return hardware.machine(state.name).address;
      },
      architecture: () => this.architecture,
      provisions: outlet.outside.provisions,
      settings: () => this.hardwareState.engine,
      get extraAddresses() {
        return hardware.machine(state.name).extraAddresses ?? [];
      },
      // Under `endlessJoins`, `localhost` is the host's own address, which refuses the join.
      lookUp: (name) =>
        name === 'localhost' && !this.kernel.earlier.includes('endlessJoins')
          ? '127.0.0.1'
          : addressOfHost(hardware, state.name, name),
      get cpus(): number {
        return hardware.machine(state.name).cpus;
      },
      get memoryBytes(): number {
        return hardware.machine(state.name).memoryBytes;
      },
      get now(): Micros {
        return kernel.now;
      },
      get epochMs(): number {
        return outlet.epochMs;
      },
      random: (purpose: string): Random => kernel.random(purpose, this.name),
      reply: (id, response) => outlet.reply(id, response),
      chunk: (id, chunk) => outlet.chunk(id, chunk),
      end: (id, error) => outlet.end(id, error),
      refused: ({ method, path }, status, message) =>
        kernel.emit('request.refused', state.name, [`machine:${state.name}`], { method, path, status, message }),
      swarm: this.swarmStatus(),
      control: (token: string, request: ControlRequest) => {
        const { manager } = this.swarm;
        if (manager) manager.calls.call(token, request);
        else this.later('machine.control-done', { token, result: { ok: false, error: NOT_A_MANAGER } });
      },
      swarmInit: (token, request) => this.swarm.init(token, request),
      swarmJoin: (token, request) => this.swarm.join(token, request),
      swarmLeave: (token) => this.swarm.leave(token),
      swarmUnlock: (token, key) => this.swarm.unlock(token, key),
      runtime: this.runtime,
      attachments: this.attachments,
      logs: this.logs,
      schedule: (delay, kind, data) =>
        kernel.schedule(delay, 'machine.dockerd-timer', state.name, { machine: state.name, kind, data }),
    };
    return new Dockerd(host, state.dockerd);
  }

  private swarmStatus(): SwarmStatus {
    const { swarm, network } = this;
    return {
      get localState() {
        return swarm.state.localState;
      },
      get nodeId() {
        // It comes from the certificate, which a locked node has not decrypted.
        return swarm.state.localState === 'locked' ? '' : (swarm.state.identity?.nodeId ?? '');
      },
      get nodeAddress() {
        const advertise = (swarm.state.identity ?? swarm.state.joining)?.advertise ?? '';
        return advertise.slice(0, Math.max(0, advertise.lastIndexOf(':')));
      },
      get isManager() {
        return swarm.manager !== null;
      },
      get controlAvailable() {
        return swarm.controlAvailable;
      },
      get error() {
        return swarm.state.error;
      },
      get promotionError() {
        return swarm.state.promotionError;
      },
      get remoteManagers() {
        const asked = swarm.state.joining?.addresses.map((address) => ({ nodeId: '', address }));
        return swarm.manager?.remotes() ?? swarm.state.agent?.managers ?? asked ?? [];
      },
      get networks() {
        return [...network.state.present.values()].map(({ swarmNetwork }) => swarmNetwork);
      },
      gateways: () => network.bridges.gateways(),
      hasService: (name) => Boolean(swarm.manager?.store.byName('service', name)),
      peers: (networkId) => peersOf(network, networkId),
      services: (networkId) => servicesOn(network, networkId),
      attachment: (networkId) => swarm.state.agent?.node?.attachments[networkId] ?? null,
    };
  }

  /** Returns the hostname of the leader that this manager knows. */
  private leaderMachine(): string | null {
    const { manager } = this.swarm;
    return manager?.isLeading ? this.name : (manager?.raftNode.leaderMachine() ?? null);
  }

  /** Containers as the page shows them. */
  containers(): Iterable<Container> {
    return this.runtime.state.containers.values();
  }
}
