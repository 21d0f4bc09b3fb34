/**
 * N1, N2, N3: tracks the owner of every IP address and published port from the committed history alone. No address has
 * two owners or lies outside its subnet, no two services publish the same ingress port, and no two running containers
 * share an address or a host port. `allocations` lists the result for comparison with the allocator's own state.
 * Source: `docker network create --help` (subnet, gateway), `docker service create --help` (publish).
 */

// biome-ignore-all lint/complexity/useLiteralKeys: brackets reach the allocator's private fields.
import type { Cluster } from '../../engine/cluster.ts';
import { Allocator } from '../../engine/manager/allocator/allocator.ts';
import type { Manager } from '../../engine/manager/manager.ts';
import type { Endpoint, Network, Node, PortConfig, Service, StoreObject, Task } from '../../engine/store/objects.ts';
import type { Change, CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { isIn, numberOf } from './placement-rules.ts';
import { Violation } from './violation.ts';

const PENDING = 64;
const RUNNING = 512;
/** `swarmkit: manager/allocator/portallocator.go` */
const AUTOMATIC = { first: 30_000, last: 32_767 };

type HeldAddress = readonly [network: string, address: string];

/**
 * Returns the networks on which a service needs a virtual IP: its own, plus ingress if it publishes ports there. Empty
 * if it asks for no virtual IP.
 */
export function vipNetworks({ tables }: Pick<CommittedHistory, 'tables'>, { spec }: Service): Set<string> {
  if (spec.endpoint?.mode === 'dnsrr') return new Set();
  const wanted = new Set(spec.task.networks.map(({ target }) => target));
  for (const { id, spec: network } of tables.network.values())
    if (network.ingress && spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress')) wanted.add(id);
  return wanted;
}

/** Returns true if a service has exactly the ports and virtual IPs that it asks for. */
export function hasEndpoint(history: Pick<CommittedHistory, 'tables'>, service: Service): boolean {
  const wanted = vipNetworks(history, service);
  const given = new Set((service.endpoint?.virtualIps ?? []).map(({ networkId }) => networkId));
  return (
    matchRequested(service.endpoint?.ports ?? [], service.spec.endpoint?.ports ?? []) &&
    wanted.size === given.size &&
    [...wanted].every((id) => given.has(id))
  );
}

/** Returns the networks on which a node needs a load balancer address: ingress and the networks of its tasks. */
export function networksOfNode(history: CommittedHistory, node: Node): Set<string> {
  const { tables } = history;
  const wanted = new Set<string>();
  for (const { id, spec, allocated } of tables.network.values()) if (spec.ingress && allocated) wanted.add(id);
  for (const { status, networks } of history.tasksOfNode(node.id))
    if (status.state <= RUNNING)
      for (const { networkId, addresses } of networks)
        if (addresses.length > 0 && tables.network.get(networkId)?.allocated) wanted.add(networkId);
  return wanted;
}

export class AddressChecker implements HistoryListener {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  /** Owner by network and address. */
  private readonly owners = new Map<string, Map<number, string>>();
  /** The publishing service, keyed like `tcp/80`. */
  private readonly publishers = new Map<string, string>();

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
  }

  /** Applies a write's releases before its allocations. */
  after({ writer, changes }: CommittedEntry): void {
    const moved = changes.filter((change) => !isUntouched(change));
    for (const { old } of moved) if (old) this.free(old);
    for (const { action, object } of moved) if (action !== 'remove') this.take(object);
    for (const { object } of changes) if (object.kind === 'network') this.checkAddressesInRange(object.id);
    if (writer !== 'allocator') return;
    if (changes.some(({ kind }) => kind === 'network')) this.checkNetworks();
    for (const { object, old } of changes) {
      if (object.kind === 'service') this.checkEndpoint(object, old as Service | undefined);
      if (object.kind === 'task') this.checkAttachments(object);
    }
  }

  // ---- what is given is what was asked for

  /** Checks that a service has the ports and virtual IPs that it asks for. */
  private checkEndpoint(service: Service, old: Service | undefined): void {
    const wrong = (what: string): Violation =>
      new Violation('N4 addresses as asked for', `service ${service.spec.annotations.name} ${what}`);
    const wanted = vipNetworks(this.history, service);
    const given = new Set((service.endpoint?.virtualIps ?? []).map(({ networkId }) => networkId));
    for (const id of wanted) if (!given.has(id)) throw wrong(`has no virtual IP on ${id}`);
    for (const id of given) if (!wanted.has(id)) throw wrong(`has a virtual IP on ${id}, and asks for none`);
    for (const { networkId, address } of old?.endpoint?.virtualIps ?? [])
      if (wanted.has(networkId) && !service.endpoint!.virtualIps.some((vip) => vip.address === address))
        throw wrong(`loses its virtual IP ${address} on a network that it stays on`);
    const ports = service.spec.endpoint?.ports ?? [];
    if (!matchRequested(service.endpoint?.ports ?? [], ports)) throw wrong('has other ports than it asks for');
    const known = new Set([...ports, ...(old?.endpoint?.ports ?? [])].map(({ publishedPort }) => publishedPort));
    for (const { publishedPort: port, publishMode } of (old && service.endpoint?.ports) ?? [])
      if (publishMode === 'ingress' && !known.has(port) && (port < AUTOMATIC.first || port > AUTOMATIC.last))
        throw new Violation(
          'N2 ports',
          `${service.spec.annotations.name} is given port ${port}, which is not for that`,
        );
    for (const kept of old?.endpoint?.ports ?? []) {
      const asks = ports.filter((port) => isSamePort(port, kept) && port.publishedPort === 0);
      const isSame = ports.length === old!.endpoint!.ports.length && kept.publishMode === 'ingress';
      // If several old ports match, the allocator may keep any of them.
      const alike = old!.endpoint!.spec.ports.filter((port) => isSamePort(port, kept));
      const before = alike.length === 1 && alike[0]!.publishedPort === 0;
      if (!isSame || !before || asks.length !== 1 || ports.filter((port) => isSamePort(port, kept)).length !== 1)
        continue;
      if (!service.endpoint!.ports.some((port) => isSamePort(port, kept) && port.publishedPort === kept.publishedPort))
        throw new Violation(
          'N2 automatic ports stay',
          `port ${kept.publishedPort} of ${service.spec.annotations.name} changes`,
        );
    }
  }

  /** A task advances only once it and its service have all their addresses. */
  private checkAttachments(task: Task): void {
    const { network, service } = this.history.tables;
    const own = service.get(task.serviceId);
    if (task.status.state !== PENDING) return;
    if (own) this.checkEndpoint(own, undefined);
    if (
      own?.endpoint &&
      task.endpoint !== own.endpoint &&
      JSON.stringify(task.endpoint) !== JSON.stringify(own.endpoint)
    )
      throw new Violation('N4 addresses as asked for', `task ${task.id} does not get the endpoint of its service`);
    const asked = new Map(task.spec.networks.map(({ target, aliases }) => [target, aliases]));
    for (const { networkId, aliases } of task.networks) {
      if (String(aliases) !== String(asked.get(networkId) ?? []))
        throw new Violation(
          'N4 addresses as asked for',
          `task ${task.id} has the aliases [${aliases}] on ${networkId}`,
        );
      const isIngress = network.get(networkId)?.spec.ingress ?? false;
      if (
        isIngress
          ? own?.spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress')
          : asked.has(networkId)
      )
        continue;
      throw new Violation(
        'N4 addresses as asked for',
        `task ${task.id} gets a place on ${networkId}, and asks for none`,
      );
    }
    for (const { target } of task.spec.networks) {
      if ((network.get(target)?.allocated?.configs.length ?? 0) === 0) continue;
      if (!task.networks.some(({ networkId, addresses }) => networkId === target && addresses.length > 0))
        throw new Violation('N4 addresses as asked for', `task ${task.id} goes on without an address on ${target}`);
    }
  }

  private free(object: StoreObject): void {
    const owner = ownerName(object);
    for (const [network, address] of addressesOf(object)) {
      const book = this.owners.get(network);
      if (book?.get(numberOf(address)) === owner) book.delete(numberOf(address));
    }
    if (object.kind !== 'service') return;
    for (const port of published(object.endpoint))
      if (this.publishers.get(port) === object.id) this.publishers.delete(port);
  }

  private take(object: StoreObject): void {
    const owner = ownerName(object);
    for (const [network, address] of addressesOf(object)) this.takeAddress(network, address, owner);
    if (object.kind !== 'service') return;
    for (const port of published(object.endpoint)) {
      const other = this.publishers.get(port);
      if (other !== undefined && other !== object.id)
        throw new Violation('N2 ports', `port ${port} is published by services ${other} and ${object.id}`);
      this.publishers.set(port, object.id);
    }
  }

  private takeAddress(network: string, address: string, owner: string): void {
    let book = this.owners.get(network);
    if (!book) this.owners.set(network, (book = new Map()));
    const value = numberOf(address);
    const other = book.get(value);
    if (other !== undefined && other !== owner)
      throw new Violation('N1 addresses', `${address} on ${network} is held by ${other} and ${owner}`);
    book.set(value, owner);
    this.checkAddressInRange(network, value, owner);
  }

  /** Checks that the addresses already allocated on a changed network still lie in its subnet. */
  private checkAddressesInRange(network: string): void {
    for (const [value, owner] of this.owners.get(network) ?? []) this.checkAddressInRange(network, value, owner);
  }

  private checkAddressInRange(network: string, value: number, owner: string): void {
    const allocated = this.history.tables.network.get(network)?.allocated;
    if (!allocated) return;
    let isInside = false;
    for (const { subnet } of allocated.configs) {
      const [first, last] = boundsOf(subnet);
      if (value === first || value === last)
        throw new Violation('N1 addresses', `${dotted(value)} of ${owner} is no host's address in ${subnet}`);
      isInside ||= value > first && value < last;
    }
    if (!isInside) throw new Violation('N1 addresses', `${dotted(value)} of ${owner} is in no subnet of its network`);
  }

  /** N1 for networks: subnets do not overlap and VNIs are unique. */
  checkNetworks(): void {
    const all = [...this.history.tables.network.values()].filter(({ allocated }) => allocated?.vni != null);
    for (const [i, a] of all.entries())
      for (const b of all.slice(i + 1)) {
        if (a.allocated!.vni === b.allocated!.vni)
          throw new Violation('N1 addresses', `${nameOf(a)} and ${nameOf(b)} have one VNI`);
        for (const one of a.allocated!.configs)
          for (const other of b.allocated!.configs)
            if (isIn(one.subnet, other.subnet) || isIn(other.subnet, one.subnet))
              throw new Violation('N1 addresses', `the subnets of ${nameOf(a)} and ${nameOf(b)} overlap`);
      }
  }

  /**
   * N1 on the machines: no two running containers share an address on one network. This is a full scan, so it runs
   * rarely. Tasks that the managers have given up are skipped: they may keep running on an unreachable node while their
   * addresses are reused.
   */
  checkContainers(): void {
    const holders = new Map<string, string>();
    for (const { name, network } of this.cluster.machines)
      for (const sandbox of network.state.sandboxes.values()) {
        const task = sandbox.task === null ? undefined : this.history.tables.task.get(sandbox.task);
        if (!task || task.status.state > RUNNING) continue;
        const held = sandbox.interfaces.flatMap((one) =>
          one.kind === 'overlay' ? [`${one.address} on ${one.networkName}`] : [],
        );
        for (const key of held) {
          const other = holders.get(key);
          if (other) throw new Violation('N1 addresses', `${key} is used by ${other} and ${sandbox.name} on ${name}`);
          holders.set(key, `${sandbox.name} on ${name}`);
        }
      }
  }

  /**
   * N3: lists the store's allocations as `network address owner` and `tcp/80 service`, for comparison with the
   * allocator's.
   */
  allocations(): string[] {
    const lines: string[] = [];
    for (const [network, book] of this.owners)
      if (this.history.tables.network.has(network))
        for (const [address, owner] of book) lines.push(`${network} ${address} ${owner}`);
    for (const [port, service] of this.publishers) lines.push(`${port} ${service}`);
    return lines.sort();
  }
}

/** Returns true if the change leaves the object's addresses alone. Most writes only update a task's state. */
function isUntouched({ action, object, old }: Change): boolean {
  if (action !== 'update' || !old) return false;
  if (object.kind === 'task') {
    const before = old as Task;
    return object.networks === before.networks && object.status.state > RUNNING === before.status.state > RUNNING;
  }
  if (object.kind === 'node') return object.attachments === (old as Node).attachments;
  return object.kind === 'service' && object.endpoint === (old as Service).endpoint;
}

/**
 * Returns every address that an object holds: virtual IPs, a node's load balancer addresses, addresses of live tasks,
 * gateways.
 */
export function addressesOf(object: StoreObject): HeldAddress[] {
  switch (object.kind) {
    case 'service':
      return (object.endpoint?.virtualIps ?? []).map(({ networkId, address }) => [networkId, address]);
    case 'node':
      return Object.entries(object.attachments);
    case 'task': {
      if (object.status.state > RUNNING) return [];
      const held: HeldAddress[] = [];
      for (const { networkId, addresses } of object.networks)
        for (const address of addresses) held.push([networkId, address]);
      return held;
    }
    case 'network':
      return (object.allocated?.configs ?? []).flatMap(({ gateway }): HeldAddress[] =>
        gateway ? [[object.id, gateway]] : [],
      );
    default:
      return [];
  }
}

/** Returns true if every requested port was allocated as requested, and every automatic port has a number. */
function matchRequested(given: readonly PortConfig[], asked: readonly PortConfig[]): boolean {
  const left = [...given];
  const isAutomatic = (port: PortConfig): boolean => port.publishedPort === 0 && port.publishMode === 'ingress';
  for (const port of asked.toSorted((a, b) => Number(isAutomatic(a)) - Number(isAutomatic(b)))) {
    const at = left.findIndex(
      (one) =>
        isSamePort(one, port) &&
        (isAutomatic(port) ? one.publishedPort !== 0 : one.publishedPort === port.publishedPort),
    );
    if (at < 0) return false;
    left.splice(at, 1);
  }
  return left.length === 0;
}

function isSamePort(a: PortConfig, b: PortConfig): boolean {
  return (
    a.name === b.name && a.protocol === b.protocol && a.targetPort === b.targetPort && a.publishMode === b.publishMode
  );
}

/**
 * Returns the address ranges for containers and services: the network's IP range if it has one, never the subnet's
 * first or last address.
 */
export function addressRangesOf({ allocated }: Network): readonly (readonly [first: number, last: number])[] {
  return (allocated?.configs ?? []).map(({ subnet, range }) => {
    const [first, last] = boundsOf(subnet);
    const [from, to] = range ? boundsOf(range) : [first, last];
    return [Math.max(from, first + 1), Math.min(to, last - 1)];
  });
}

/** Returns true if every address of the network is allocated. */
export function isFull({ tables }: Pick<CommittedHistory, 'tables'>, network: Network): boolean {
  const places = addressRangesOf(network);
  const taken = new Set<number>();
  for (const objects of [tables.network, tables.node, tables.service, tables.task])
    for (const object of (objects as ReadonlyMap<string, StoreObject>).values())
      for (const [id, address] of addressesOf(object)) if (id === network.id) taken.add(numberOf(address));
  const size = places.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  const used = [...taken].filter((address) => places.some(([first, last]) => address >= first && address <= last));
  return used.length >= size;
}

function ownerName({ kind, id }: StoreObject): string {
  return kind === 'network' ? 'gateway' : `${kind === 'service' ? 'vip' : kind}:${id}`;
}

function published(endpoint: Endpoint | null): string[] {
  return (endpoint?.ports ?? [])
    .filter(({ publishMode }) => publishMode === 'ingress')
    .map(({ protocol, publishedPort }) => `${protocol}/${publishedPort}`);
}

function boundsOf(subnet: string): [number, number] {
  const size = 2 ** (32 - Number(subnet.split('/')[1]));
  const first = Math.floor(numberOf(subnet) / size) * size;
  return [first, first + size - 1];
}

function dotted(address: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join('.');
}

function nameOf({ spec }: Network): string {
  return `network ${spec.annotations.name}`;
}

/**
 * Returns the allocator's allocations in the format of `AddressChecker.allocations`, or null if it has not built them
 * yet.
 */
export function allocationsOf(manager: Manager): string[] | null {
  const allocator = manager.subsystem('allocator');
  // Brackets reach private fields and, unlike a cast, are type-checked.
  const allocations = allocator instanceof Allocator ? allocator['builtAllocations'] : null;
  if (!allocations) return null;
  const lines: string[] = [];
  for (const [network, { owners }] of allocations.addresses['networks'])
    for (const [address, owner] of owners) lines.push(`${network} ${address} ${owner}`);
  for (const [port, service] of allocations.ports['owners']) lines.push(`${port} ${service}`);
  return lines.sort();
}
