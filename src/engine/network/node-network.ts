/**
 * One node's networking: the overlays present on it, its containers' sandboxes, and the load balancers and DNS records
 * derived from gossip. Sources: `moby: daemon/libnetwork/agent.go, network.go, service_linux.go, drivers/overlay/`,
 * `daemon/cluster/executor/container/adapter.go`.
 *
 * Ingress is present as soon as the node has an address on it, and so on every node. Any other overlay is present while
 * a local task needs it. Records and balancers come only from the node's own gossip tables, so it cannot reach an
 * endpoint that it has not learned.
 *
 * A sandbox is a container's network namespace, and its guests are the containers that have joined it with `--network
 * container:`. An overlay is `offered` once the manager has given this node an address on it.
 */

import { cached } from '../../lib/cached.ts';
import { subnetsOverlap, withoutPrefix } from '../../lib/subnets.ts';
import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { EventId, ObjectRef } from '../../protocol/events.ts';
import type { Firewall } from '../../protocol/firewall.ts';
import { VXLAN_PORT } from '../../protocol/swarm-ports.ts';
import type { Envelope, Hardware } from '../hardware/hardware.ts';
import { ETHERNET_MTU, hasAddress, isOnLink } from '../hardware/host-interfaces.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { primaryOf } from '../manager/keymanager/key-manager.ts';
import { type Container, networksOf, sharedNetworkOf } from '../runtime/container.ts';
import type { ContainerNetwork, TaskNetwork } from '../runtime/container-network.ts';
import { extraHostsOf } from '../runtime/extra-hosts.ts';
import type { Network, NetworkKey, Node, PortConfig, Task } from '../store/objects.ts';
import { balance, copyBalancers, keepsConnectionsAlive } from './balancer.ts';
import type { EndpointRecord, TableEntry } from './gossip/messages.ts';
import { NetworkDb } from './gossip/network-db.ts';
import { addressOf, HostPorts } from './host-ports.ts';
import { addInterface } from './interfaces.ts';
import {
  bridgeDeviceName,
  GATEWAY_BRIDGE,
  LocalBridges,
  type LocalNetworkInfo,
  sameNameError,
} from './local-bridges.ts';
import { MTU_OPTION, overlayMtu } from './mtu.ts';
import {
  FIRST_EPHEMERAL_PORT,
  type HostOverlay,
  type Interface,
  initialNodeNetwork,
  type NodeNetworkState,
  type Sandbox,
} from './node-state.ts';
import { type ServiceRecords, serviceRecords } from './service-records.ts';

export interface NodeNetworkHost {
  /** Bridges of this host. */
  localNetworks(): readonly LocalNetworkInfo[];
  /** Addresses of the managers, without ports. */
  managers(): readonly string[];
  /** Returns the NetworkDB of another machine. */
  gossipPeer(machine: string): NetworkDb;
  /** Returns true if a host process, such as the daemon's swarm listener, listens on the port. */
  listensOn(port: number, protocol: string): boolean;
  /** Finds a container by name or ID. */
  container(ref: string): Container | undefined;
  /** Returns a task assigned to this node. */
  task(id: string): Task | null;
  /** Reports that a container has given up these interfaces. */
  released(sandbox: Sandbox, interfaces: readonly Interface[]): void;
  /** Reports that an overlay was created on this host, or removed with its last user. */
  networkEvent(action: 'create' | 'destroy', network: HostOverlay): void;
}

/** Change counters, so that snapshots can be cached. They are not part of the state. */
export interface Revisions {
  gossip: number;
  /** Networks and containers' interfaces. */
  sandboxes: number;
  balancers: number;
  /** The balancers' round-robin positions and connection counts. */
  pointers: number;
}

/**
 * The parts of `gossip.endpoint` events, cached per record. Every node emits one when it learns of a record, so sharing
 * equal parts keeps the trace small.
 */
interface EventParts {
  readonly networkRef: ObjectRef;
  readonly taskRef: ObjectRef | null;
  readonly payloads: EventPayloads['gossip.endpoint'][];
}
const eventParts = new WeakMap<EndpointRecord, EventParts>();

export class NodeNetwork implements TaskNetwork, ContainerNetwork {
  readonly state: NodeNetworkState;
  readonly machine: string;
  readonly db: NetworkDb;
  readonly bridges: LocalBridges;
  readonly hostPorts: HostPorts;
  private readonly ref: ObjectRef;
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly host: NodeNetworkHost;
  readonly revisions: Revisions = { gossip: 0, sandboxes: 0, balancers: 0, pointers: 0 };
  /** Built from the tables on demand, and dropped when they change. */
  private readonly records = new Map<string, ServiceRecords>();
  private readonly tunnels = new Map<string, Map<string, string>>();

  constructor(kernel: Kernel, hardware: Hardware, machine: string, state: NodeNetworkState, host: NodeNetworkHost) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.machine = machine;
    this.ref = `machine:${machine}`;
    this.state = state;
    this.host = host;
    this.bridges = new LocalBridges(state, host);
    this.hostPorts = new HostPorts(state, this.bridges, {
      ingressId: () => this.ingress?.id ?? null,
      listensOn: (port, protocol) => host.listensOn(port, protocol),
    });
    this.db = new NetworkDb(kernel, hardware, machine, state.db, {
      bootstrap: () => host.managers(),
      peer: (name) => host.gossipPeer(name),
      memberChanged: () => this.revisions.gossip++,
      rowChanged: (network, row, visible, old) => this.rowChanged(network, row, visible, old),
    });
  }

  get address(): string {
    return this.hardware.machine(this.machine).address;
  }

  get firewall(): Firewall | undefined {
    return this.hardware.machine(this.machine).firewall;
  }

  // ---- swarm membership

  /** Applies the node object and its networks, as received in the dispatcher session. */
  sessionChanged(networks: readonly Network[], node: Node): void {
    this.db.start();
    this.revisions.sandboxes++;
    const { offered, present } = this.state;
    offered.clear();
    for (const network of networks) {
      const balancer = node.attachments[network.id];
      if (balancer !== undefined && network.allocated)
        offered.set(network.id, overlayOf(network, withoutPrefix(balancer)));
    }
    for (const overlay of offered.values()) {
      const existing = present.get(overlay.id);
      if (existing) {
        existing.balancer = overlay.balancer;
        existing.swarmNetwork = overlay.swarmNetwork;
      } else if (overlay.ingress || (this.isNeeded(overlay.id) && !this.blockerOf(overlay))) this.create(overlay);
    }
    for (const id of [...present.keys()]) if (!offered.has(id) && !this.isNeeded(id)) this.destroy(id);
  }

  /** Applies the encryption keys received from the managers. `moby: daemon/libnetwork/agent.go handleKeyChange` */
  keysChanged(keys: readonly NetworkKey[], dataPathPort: number): void {
    this.state.dataPathPort = dataPathPort || VXLAN_PORT;
    if (keys === this.state.keys || keys.length === 0) return;
    const before = this.state.keys;
    this.state.keys = keys;
    const gossip = keys.filter(({ subsystem }) => subsystem === 'networking:gossip');
    this.db.setKeys(
      gossip.map(({ lamportTime }) => lamportTime),
      primaryOf(keys, 'networking:gossip')?.lamportTime ?? 0,
    );
    if (isSameKeys(keys, before)) return;
    this.kernel.emit('network.keys', this.machine, [this.ref], {
      gossip: primaryOf(keys, 'networking:gossip')?.lamportTime ?? 0,
      ipsec: primaryOf(keys, 'networking:ipsec')?.lamportTime ?? 0,
      added: keys.filter((key) => !hasKey(before, key)).map(({ lamportTime }) => lamportTime),
      dropped: before.filter((key) => !hasKey(keys, key)).map(({ lamportTime }) => lamportTime),
    });
  }

  /** The tag of the key that this node encrypts overlay traffic with. */
  get espKey(): number {
    return primaryOf(this.state.keys, 'networking:ipsec')?.lamportTime ?? 0;
  }

  /** Returns true if this node has the IPsec key with this tag. */
  canDecrypt(tag: number): boolean {
    return this.state.keys.some(
      ({ subsystem, lamportTime }) => subsystem === 'networking:ipsec' && lamportTime === tag,
    );
  }

  leaveSwarm(): void {
    this.db.leave();
    this.forget();
  }

  /** Stops gracefully and notifies the gossip peers. */
  stop(): void {
    this.db.leave();
    this.halt();
  }

  /** Discards all in-memory state without notifying peers. */
  halt(): void {
    this.db.halt();
    this.forget();
    for (const sandbox of this.state.sandboxes.values()) this.host.released(sandbox, sandbox.interfaces);
    this.state.sandboxes.clear();
  }

  private forget(): void {
    const { sandboxes } = this.state;
    const db = this.state.db;
    Object.assign(this.state, initialNodeNetwork(), { db, sandboxes });
    for (const part of ['gossip', 'sandboxes', 'balancers'] as const) this.revisions[part]++;
    this.records.clear();
    this.tunnels.clear();
  }

  receive(envelope: Envelope): void {
    this.db.receive(envelope);
  }

  // ---- networks of this node

  private isNeeded(network: string): boolean {
    for (const networks of this.state.needs.values()) if (networks.includes(network)) return true;
    for (const { interfaces } of this.state.sandboxes.values())
      if (interfaces.some((one) => one.network === network)) return true;
    return false;
  }

  /** Names are unique on a host, so a local network keeps an overlay of its name from being created. */
  private blockerOf({ id, name }: HostOverlay): LocalNetworkInfo | undefined {
    if (this.kernel.earlier.includes('lenientJoins') || this.state.present.has(id)) return undefined;
    return this.host.localNetworks().find((local) => local.name === name && local.id !== id);
  }

  private create(overlay: HostOverlay): void {
    this.state.present.set(overlay.id, { ...overlay });
    this.revisions.sandboxes++;
    if (overlay.ingress && this.state.ingressGateway === '')
      this.state.ingressGateway = this.bridges.lease(GATEWAY_BRIDGE) ?? '';
    this.kernel.emit('network.present', this.machine, this.refs(overlay.id), {
      name: overlay.name,
      vni: overlay.vni,
      balancer: overlay.balancer,
    });
    this.host.networkEvent('create', overlay);
    this.db.join(overlay.id);
  }

  private destroy(id: string): void {
    const overlay = this.state.present.get(id);
    if (!overlay) return;
    this.db.leaveNetwork(id);
    this.state.present.delete(id);
    this.state.balancers.delete(id);
    this.revisions.sandboxes++;
    this.revisions.balancers++;
    if (overlay.ingress) this.state.ingressGateway = '';
    this.forgetDerived(id);
    this.kernel.emit('network.absent', this.machine, this.refs(id), { name: overlay.name });
    this.host.networkEvent('destroy', overlay);
  }

  get ingress(): HostOverlay | null {
    for (const overlay of this.state.present.values()) if (overlay.ingress) return overlay;
    return null;
  }

  // ---- tasks

  /** Creates the overlays that a task needs. Returns false if one is not offered yet, or its name is taken. */
  prepare(task: Task): boolean {
    const wanted = task.networks.filter(({ addresses }) => addresses.length > 0).map(({ networkId }) => networkId);
    this.state.needs.set(task.id, wanted);
    let complete = true;
    for (const id of wanted) {
      if (this.state.present.has(id)) continue;
      const overlay = this.state.offered.get(id);
      if (overlay && !this.blockerOf(overlay)) this.create(overlay);
      else complete = false;
    }
    return complete;
  }

  nameConflict(task: Task): string | null {
    for (const { networkId, addresses } of task.networks) {
      const overlay = this.state.offered.get(networkId);
      const blocker = overlay && this.blockerOf(overlay);
      if (blocker && addresses[0]) return sameNameError(blocker, withoutPrefix(addresses[0]));
    }
    return null;
  }

  release(taskId: string): void {
    const wanted = this.state.needs.get(taskId);
    if (!wanted) return;
    this.state.needs.delete(taskId);
    this.dropUnneeded(wanted);
  }

  private dropUnneeded(networks: Iterable<string>): void {
    for (const id of networks) {
      const overlay = this.state.present.get(id);
      if (overlay && !overlay.ingress && !this.isNeeded(id)) this.destroy(id);
    }
  }

  /** Announces a task to the service's DNS records and load balancers. */
  enable(taskId: string): void {
    const sandbox = this.ofTask(taskId);
    if (!sandbox || sandbox.binding === 'enabled') return;
    sandbox.binding = 'enabled';
    this.revisions.sandboxes++;
    if (!sandbox.interfaces.some(({ kind }) => kind === 'overlay')) return;
    this.kernel.because(this.emitEndpointEvent('endpoint.enabled', sandbox), () => this.register(sandbox, false));
  }

  /** Takes a task out of rotation. Returns true if there was anything to announce. */
  disable(taskId: string): boolean {
    const sandbox = this.ofTask(taskId);
    if (sandbox?.binding !== 'enabled') return false;
    sandbox.binding = 'disabled';
    this.revisions.sandboxes++;
    if (!sandbox.interfaces.some(({ kind }) => kind === 'overlay')) return false;
    this.kernel.because(this.emitEndpointEvent('endpoint.disabled', sandbox), () => this.register(sandbox, true));
    return true;
  }

  /**
   * Returns one entry per binding, so each port appears for IPv4 and for IPv6. `executor/container/controller.go
   * parsePortMap`
   */
  ports(taskId: string): PortConfig[] {
    const ports = this.ofTask(taskId)?.hostPorts ?? [];
    return ports.flatMap(({ protocol, target, published }) => {
      const port: PortConfig = {
        name: '',
        protocol,
        targetPort: target,
        publishedPort: published,
        publishMode: 'host',
      };
      return [port, port];
    });
  }

  /** Returns a container's addresses and bound ports, for inspection. */
  attachedOf(container: string): Container['attached'] {
    const sandbox = this.state.sandboxes.get(container);
    if (!sandbox) return { interfaces: [], ports: [] };
    return {
      interfaces: sandbox.interfaces
        .filter(({ kind }) => kind !== 'gateway')
        .map(({ network, networkName, address, subnet }) => ({
          network,
          name: networkName,
          address: `${address}/${subnet.split('/')[1] ?? '24'}`,
        })),
      ports: sandbox.hostPorts.map((port) => ({ ...port, ip: addressOf(port) })),
    };
  }

  /** Puts the rows of a container's endpoints into the endpoint tables. */
  private register(sandbox: Sandbox, serviceDisabled: boolean): void {
    for (const iface of sandbox.interfaces) {
      if (iface.kind !== 'overlay') continue;
      const isIngress = this.state.present.get(iface.network)?.ingress ?? false;
      const record: EndpointRecord = {
        name: sandbox.name,
        serviceName: sandbox.service?.name ?? '',
        serviceId: sandbox.service?.id ?? '',
        virtualIp: sandbox.virtualIps[iface.network] ?? '',
        endpointIp: iface.address,
        ingressPorts: isIngress ? sandbox.ingressPorts : [],
        aliases: sandbox.aliases[iface.network] ?? [],
        taskAliases: [...new Set([sandbox.container.slice(0, 12), sandbox.hostname])],
        serviceDisabled,
        container: sandbox.container,
        task: sandbox.task,
      };
      this.db.putEndpoint(iface.network, iface.endpoint, record);
    }
  }

  private registerPeer({ network, endpoint, address, subnet, mac }: Interface): void {
    this.db.putPeer(network, endpoint, {
      endpointIp: `${address}/${subnet.split('/')[1] ?? '24'}`,
      endpointMac: mac,
      tunnelEndpointIp: this.address,
    });
  }

  private emitEndpointEvent(kind: 'endpoint.enabled' | 'endpoint.disabled', sandbox: Sandbox): EventId {
    const refs: `${string}:${string}`[] = [`container:${sandbox.container}`, this.ref];
    if (sandbox.task) refs.push(`task:${sandbox.task}`);
    if (sandbox.service) refs.push(`service:${sandbox.service.id}`);
    return this.kernel.emit(kind, this.machine, refs, {
      name: sandbox.name,
      addresses: sandbox.interfaces.map(({ networkName, address }) => `${networkName} ${address}`),
    });
  }

  // ---- containers

  /** Creates a container's interfaces. Returns Docker's error if an address or host port is unavailable. */
  attach(container: Container): string | null {
    const { config } = container;
    const shared = sharedNetworkOf(config);
    if (shared !== null) return this.join(container, shared);
    const networks = wantedNetworks(container);
    const error = this.bridges.validateAddresses(networks) ?? this.hostPorts.validatePorts(container, networks);
    if (error !== null) return error;
    const task = container.taskId ? this.host.task(container.taskId) : null;
    const sandbox: Sandbox = {
      ...emptySandbox(),
      container: container.id,
      name: config.name,
      hostname: config.hostname,
      task: container.taskId,
      service: task?.serviceId ? { id: task.serviceId, name: task.serviceAnnotations.name } : null,
      ingressPorts: (task?.endpoint?.ports ?? [])
        .filter(({ publishMode }) => publishMode === 'ingress')
        .map(({ protocol, targetPort, publishedPort }) => ({ protocol, target: targetPort, published: publishedPort })),
      host: networks.some(({ id, name }) => id === 'host' || name === 'host'),
    };
    const extraHosts = extraHostsOf(config);
    if (extraHosts.length > 0) sandbox.extraHosts = extraHosts;
    if (keepsConnectionsAlive(config)) sandbox.keepsAlive = true;
    for (const { networkId, address } of task?.endpoint?.virtualIps ?? [])
      sandbox.virtualIps[networkId] = withoutPrefix(address);
    this.state.sandboxes.set(container.id, sandbox);
    this.revisions.sandboxes++;
    if (!sandbox.host) this.makeInterfaces(sandbox, networks);
    this.hostPorts.bindPorts(sandbox, container);
    if (!container.taskId) this.register(sandbox, false);
    return null;
  }

  /** Takes the finished sandbox of a running task. Its overlays must be present. */
  adopt(sandbox: Sandbox): void {
    const overlays = sandbox.interfaces.filter(({ kind }) => kind === 'overlay');
    this.state.sandboxes.set(sandbox.container, sandbox);
    this.state.needs.set(
      sandbox.task!,
      overlays.map(({ network }) => network),
    );
    this.revisions.sandboxes++;
    for (const one of overlays) this.registerPeer(one);
    this.register(sandbox, false);
  }

  /** Puts a container into the namespace of another, whose host name it takes. */
  private join(container: Container, ref: string): string | null {
    const sandbox = this.sandboxOf(this.host.container(ref)?.id ?? '');
    if (!sandbox) return `cannot join network namespace of a non running container: ${ref}`;
    sandbox.guests = [...(sandbox.guests ?? []), { container: container.id, name: container.config.name }];
    container.config = { ...container.config, hostname: sandbox.hostname };
    return null;
  }

  /** When a namespace's owner stops, hands it to the first guest, with no interface left but loopback. */
  private leaveToGuests({ guests: [heir, ...guests] = [], hostname, host }: Sandbox): void {
    if (heir) this.state.sandboxes.set(heir.container, { ...emptySandbox(), ...heir, hostname, host, guests });
  }

  // ---- interfaces

  private makeInterfaces(sandbox: Sandbox, networks: Container['config']['networks']): void {
    for (const { id, name, address, aliases, mac } of networks) {
      const overlay = this.overlayOf(id, name);
      if (overlay && address !== '') {
        sandbox.aliases[overlay.id] = aliases;
        const iface = addInterface(
          sandbox,
          'overlay',
          overlay.id,
          overlay.name,
          withoutPrefix(address),
          overlay.subnet,
          mac,
        );
        this.registerPeer(iface);
        continue;
      }
      const local = this.bridges.localNetwork(id, name);
      if (local?.driver !== 'bridge') continue;
      sandbox.aliases[local.id] = aliases;
      const bridgeAddress = address !== '' ? withoutPrefix(address) : this.bridges.lease(local.name);
      if (bridgeAddress) addInterface(sandbox, 'bridge', local.id, local.name, bridgeAddress, local.subnet, mac);
    }
    this.bridges.reconcileGateway(sandbox);
  }

  private overlayOf(id: string, name: string): HostOverlay | null {
    const here = this.state.present.get(id);
    if (here) return here;
    for (const overlay of this.state.offered.values()) {
      if (overlay.id !== id && overlay.name !== (name || id)) continue;
      if (!this.state.present.has(overlay.id)) this.create(overlay);
      return this.state.present.get(overlay.id)!;
    }
    return null;
  }

  /** Matches a running container's interfaces to its networks. Returns Docker's error, or null. */
  rewire(container: Container): string | null {
    const sandbox = this.state.sandboxes.get(container.id);
    if (!sandbox) return null;
    const networks = wantedNetworks(container);
    const isOn = (iface: Interface, { id, name }: { id: string; name: string }): boolean =>
      iface.network === id || iface.networkName === (name || id);
    const added = networks.filter((wanted) => !sandbox.interfaces.some((iface) => isOn(iface, wanted)));
    const error = this.bridges.validateAddresses(added);
    if (error !== null) return error;
    const gone = sandbox.interfaces.filter(
      (iface) => iface.kind !== 'gateway' && !networks.some((wanted) => isOn(iface, wanted)),
    );
    this.host.released(sandbox, gone);
    // Published ports need a bridge interface, so they are bound anew when the first comes or the last goes.
    const hadBridge = sandbox.interfaces.some(({ kind }) => kind !== 'overlay');
    sandbox.interfaces = sandbox.interfaces.filter((iface) => !gone.includes(iface));
    for (const { kind, network, endpoint } of gone) {
      if (kind !== 'overlay') continue;
      this.db.remove(network, 'endpoint_table', endpoint);
      this.db.remove(network, 'overlay_peer_table', endpoint);
    }
    this.makeInterfaces(sandbox, added);
    const hasBridge = sandbox.interfaces.some(({ kind }) => kind !== 'overlay');
    if (hadBridge !== hasBridge) this.hostPorts.bindPorts(sandbox, container);
    this.dropUnneeded(gone.map(({ network }) => network));
    this.revisions.sandboxes++;
    if (!container.taskId) this.register(sandbox, false);
    return null;
  }

  detach(container: Container): void {
    const sandbox = this.sandboxOf(container.id);
    if (!sandbox) return;
    if (sandbox.container !== container.id) {
      sandbox.guests = sandbox.guests!.filter((guest) => guest.container !== container.id);
      return;
    }
    this.state.sandboxes.delete(container.id);
    this.host.released(sandbox, sandbox.interfaces);
    this.leaveToGuests(sandbox);
    this.revisions.sandboxes++;
    const overlays = sandbox.interfaces.filter(({ kind }) => kind === 'overlay');
    for (const { network, endpoint } of overlays) {
      this.db.remove(network, 'endpoint_table', endpoint);
      this.db.remove(network, 'overlay_peer_table', endpoint);
    }
    if (sandbox.task) this.state.needs.delete(sandbox.task);
    this.dropUnneeded(overlays.map(({ network }) => network));
  }

  // ---- lookups

  /** Returns the namespace that a container is in: its own, or the one that it has joined. */
  sandboxOf(container: string): Sandbox | undefined {
    const own = this.state.sandboxes.get(container);
    if (own) return own;
    for (const sandbox of this.state.sandboxes.values())
      if (sandbox.guests?.some((guest) => guest.container === container)) return sandbox;
    return undefined;
  }

  /** Returns the containers in a namespace, its owner first. */
  containersIn({ container, guests = [] }: Sandbox): Container[] {
    return [container, ...guests.map((guest) => guest.container)]
      .map((id) => this.host.container(id))
      .filter((one) => one !== undefined);
  }

  ofTask(taskId: string): Sandbox | undefined {
    for (const sandbox of this.state.sandboxes.values()) if (sandbox.task === taskId) return sandbox;
    return undefined;
  }

  /** Returns true for the host's own addresses: those of its network cards, loopback and its bridges' gateways. */
  isOwnAddress(address: string): boolean {
    return (
      hasAddress(this.hardware.machine(this.machine), address) ||
      address.startsWith('127.') ||
      this.host.localNetworks().some(({ driver, gateway }) => driver === 'bridge' && gateway === address)
    );
  }

  /** Returns true if the address is on a physical network of this host. */
  isOnLan(address: string): boolean {
    return isOnLink(this.hardware.machine(this.machine), address);
  }

  /** Returns the device through which the host reaches an address. */
  deviceTo(address: string): string {
    const { extraAddresses = [] } = this.hardware.machine(this.machine);
    const bridge = this.host.localNetworks().find(({ subnet }) => subnetsOverlap(subnet, address));
    if (bridge) return bridgeDeviceName(bridge);
    return extraAddresses.find((one) => one.device !== 'lo' && subnetsOverlap(one.address, address))?.device ?? 'eth0';
  }

  /** Returns the main addresses of all other machines. */
  otherHosts(): { name: string; address: string }[] {
    return Object.values(this.hardware.state.machines).filter(({ name }) => name !== this.machine);
  }

  /** Returns the local container with this address on a network. */
  at(network: string, address: string): Sandbox | undefined {
    for (const sandbox of this.state.sandboxes.values())
      if (sandbox.interfaces.some((one) => one.network === network && one.address === address)) return sandbox;
    return undefined;
  }

  /** Returns the address of the machine that hosts an overlay address, according to the peer table. */
  tunnelTo(network: string, address: string): string | null {
    let tunnels = this.tunnels.get(network);
    if (!tunnels) {
      tunnels = new Map();
      for (const row of this.db.changedRows(network))
        if (row.table === 'overlay_peer_table')
          tunnels.set(withoutPrefix(row.value.endpointIp), row.value.tunnelEndpointIp);
      this.tunnels.set(network, tunnels);
    }
    return tunnels.get(address) ?? this.db.sharedPeer(network, address)?.tunnelEndpointIp ?? null;
  }

  /** Returns an overlay's DNS records, as this node knows them. */
  recordsOf(network: string): ServiceRecords {
    return cached(this.records, network, () => serviceRecords(endpointsAmong(this.db.rows(network))));
  }

  /** Allocates an ephemeral port for an outgoing connection. */
  nextPort(): number {
    const port = this.state.nextPort;
    this.state.nextPort = port >= 60_999 ? FIRST_EPHEMERAL_PORT : port + 1;
    return port;
  }

  // ---- gossip updates

  /** Handles the replacement of a network's whole table. `informed` already has the new table's balancers. */
  tableReplaced(network: string, informed: NodeNetworkState): void {
    this.forgetDerived(network);
    this.revisions.balancers++;
    copyBalancers(informed, this.state, network);
  }

  private rowChanged(network: string, row: TableEntry, visible: boolean, old: TableEntry | null): void {
    this.forgetDerived(network, row.table);
    if (row.table !== 'endpoint_table') return;
    this.revisions.balancers++;
    const before = old?.table === 'endpoint_table' ? old.value : null;
    const record = visible ? row.value : null;
    this.kernel.because(this.emitGossipEvent(network, row.node, row.value, before, record), () =>
      balance(this.state, network, row.key, record, before),
    );
  }

  private emitGossipEvent(
    network: string,
    node: string,
    record: EndpointRecord,
    before: EndpointRecord | null,
    now: EndpointRecord | null,
  ): EventId {
    const what = !now ? 'gone' : now.serviceDisabled ? 'disabled' : before ? 'changed' : 'new';
    const own = node === this.db.name;
    const owner = this.db.member(node)?.machine;
    const name = this.state.present.get(network)?.name ?? '';
    const { networkRef, taskRef, payloads } = cached(
      eventParts,
      record,
      (): EventParts => ({
        networkRef: `network:${network}`,
        taskRef: record.task ? `task:${record.task}` : null,
        payloads: [],
      }),
    );
    let data = payloads.find(
      (one) => one.what === what && one.own === own && one.owner === owner && one.network === name,
    );
    if (!data) {
      data = {
        what,
        own,
        owner,
        name: record.name,
        service: record.serviceName,
        address: record.endpointIp,
        network: name,
      };
      payloads.push(data);
    }
    const objects = taskRef ? [this.ref, networkRef, taskRef] : [this.ref, networkRef];
    return this.kernel.emit('gossip.endpoint', this.machine, objects, data);
  }

  private forgetDerived(network: string, table?: TableEntry['table']): void {
    if (table !== 'overlay_peer_table') this.records.delete(network);
    if (table !== 'endpoint_table') this.tunnels.delete(network);
  }

  private refs(network: string): `${string}:${string}`[] {
    return [`network:${network}`, this.ref];
  }
}

function emptySandbox(): Sandbox {
  return {
    task: null,
    service: null,
    binding: 'none',
    interfaces: [],
    virtualIps: {},
    aliases: {},
    ingressPorts: [],
    hostPorts: [],
    container: '',
    name: '',
    hostname: '',
    host: false,
  };
}

function hasKey(keys: readonly NetworkKey[], { lamportTime }: NetworkKey): boolean {
  return keys.some((key) => key.lamportTime === lamportTime);
}

function isSameKeys(keys: readonly NetworkKey[], others: readonly NetworkKey[]): boolean {
  return keys.length === others.length && keys.every((key) => hasKey(others, key));
}

/** Returns a container's networks with the addresses that the swarm allocated, or the default bridge if it has none. */
function wantedNetworks({ config, swarmEndpoints }: Container): Container['config']['networks'] {
  return networksOf(config).map((one) => {
    const given = swarmEndpoints?.[one.name || one.id];
    return given ? { ...one, id: given.network, name: given.networkName, address: given.address } : one;
  });
}

function* endpointsAmong(rows: Iterable<TableEntry>): Generator<EndpointRecord> {
  for (const row of rows) if (row.table === 'endpoint_table') yield row.value;
}

function overlayOf(network: Network, balancer: string): HostOverlay {
  const { spec, allocated } = network;
  const encrypted = 'encrypted' in spec.driverOptions && spec.driverOptions.encrypted !== 'false';
  const mtu = Number(spec.driverOptions[MTU_OPTION] ?? 0);
  return {
    id: network.id,
    name: spec.annotations.name,
    vni: allocated?.vni ?? 0,
    subnet: allocated?.configs[0]?.subnet ?? '',
    gateway: withoutPrefix(allocated?.configs[0]?.gateway ?? ''),
    ingress: spec.ingress,
    internal: spec.internal,
    encrypted,
    mtu: overlayMtu(mtu > 0 ? mtu : ETHERNET_MTU, encrypted),
    balancer,
    swarmNetwork: network,
  };
}
