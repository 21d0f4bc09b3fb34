/**
 * The allocator assigns subnets and VNIs to networks, virtual IPs and published ports to services, addresses to tasks,
 * and a load balancer address per node and network. Source: `swarmkit: manager/allocator/network.go`.
 *
 * A task moves from NEW to PENDING once its service and its own addresses are allocated. A failed allocation is retried
 * when something is freed, or at the first commit more than five minutes later.
 *
 * The allocation tables are derived from the store: they are built on first use and then follow each commit, so an
 * address in use is never assigned again. The owners are service VIPs, tasks up to RUNNING, node attachments and
 * gateways.
 */

import { deepEqual } from '../../../lib/deep-equal.ts';
import { formatAddress, overlaps, parseSubnet, type Subnet } from '../../../lib/subnets.ts';
import type { EventId, Micros, ObjectRef } from '../../../protocol/events.ts';
import type { Wait } from '../../../protocol/wait.ts';
import { seconds } from '../../kernel/time.ts';
import { aboutTasks } from '../../store/concerned.ts';
import type {
  Endpoint,
  IpamConfig,
  Network,
  NetworkAttachment,
  Node,
  Service,
  StoreObject,
  Task,
} from '../../store/objects.ts';
import { TaskState } from '../../store/objects.ts';
import { type StoreEvent, type StoreReader, type Transaction, theCluster } from '../../store/store.ts';
import { CHANGES_PER_TURN } from '../orchestrator/service.ts';
import { DEFAULT_ENDPOINT, isTerminal, taskRefs } from '../orchestrator/task.ts';
import type { LeaderContext, Subsystem } from '../subsystem.ts';
import { type Blocked, blocked, networkPending, subnetFull } from './blocked.ts';
import { type Cursors, freeSubnet, Ipam } from './ipam.ts';
import { PortAllocator, type PortCursors, portsAllocated } from './port-allocator.ts';

const RETRY_INTERVAL: Micros = seconds(5 * 60);
const FIRST_VNI = 4096;
const LAST_VNI = 2 ** 24 - 1;
/** The default address pools and subnet size. `moby: daemon/libnetwork/ipamutils/utils.go` */
export const DEFAULT_POOLS: readonly string[] = ['10.0.0.0/8'];
const DEFAULT_SUBNET_SIZE = 24;

type Allocated = 'network' | 'node' | 'service' | 'task';
/** Order of work in a turn: a task needs its service, which needs its networks. */
const ORDER: readonly Allocated[] = ['network', 'node', 'service', 'task'];

export interface AllocatorState {
  cursors: Cursors;
  portCursors: PortCursors;
  /** The last VNI assigned. */
  vniCursor: number;
  /** The objects to check in the next turn, each with its cause. */
  dirty: Record<Allocated, Map<string, EventId>>;
  /** The objects whose allocation failed. */
  waiting: Record<Allocated, Map<string, EventId>>;
  /** When each waiting task began to wait. */
  since: Map<string, Micros>;
  /** True if something was freed since the last attempt. */
  freed: boolean;
  lastRetry: Micros;
}

interface Allocations {
  readonly addresses: Ipam;
  readonly ports: PortAllocator;
}

export class Allocator implements Subsystem<AllocatorState> {
  readonly name = 'allocator';
  readonly state: AllocatorState;
  private readonly context: LeaderContext;
  private builtAllocations: Allocations | null = null;

  constructor(context: LeaderContext, state?: AllocatorState) {
    this.context = context;
    this.state = state ?? {
      cursors: new Map(),
      portCursors: { tcp: 0, udp: 0, sctp: 0 },
      vniCursor: FIRST_VNI - 1,
      dirty: nothing(),
      waiting: nothing(),
      since: new Map(),
      freed: false,
      lastRetry: context.now,
    };
  }

  start(): void {
    const { dirty } = this.state;
    const { store, cause } = this.context;
    for (const { id } of ingressFirst(store.all('network'))) dirty.network.set(id, cause);
    for (const { id } of store.all('node')) dirty.node.set(id, cause);
    for (const { id } of store.all('service')) dirty.service.set(id, cause);
    for (const task of store.all('task')) if (task.status.state === TaskState.new) dirty.task.set(task.id, cause);
    this.context.requestWrite(this.name);
  }

  onCommit(events: readonly StoreEvent[]): void {
    const { state, context } = this;
    for (const event of events) {
      this.follow(event);
      this.mark(event);
    }
    // Simplified: SwarmKit also retries a waiting task whenever that task is updated.
    if (state.freed || context.now - state.lastRetry > RETRY_INTERVAL) this.retryWaiting();
    if (ORDER.some((kind) => state.dirty[kind].size > 0)) context.requestWrite(this.name);
  }

  write(transaction: Transaction): void {
    // Each returns the reason why the object must wait, or null.
    const work: Record<Allocated, (id: string, cause: EventId) => Blocked | null> = {
      network: (id, cause) => this.allocateNetwork(transaction, id, cause),
      node: (id, cause) => this.allocateNode(transaction, id, cause),
      service: (id, cause) => this.allocateService(transaction, id, cause),
      task: (id, cause) => this.allocateTask(transaction, id, cause),
    };
    const { dirty, waiting } = this.state;
    for (const kind of ORDER) {
      for (const [id, cause] of dirty[kind]) {
        if (transaction.size >= CHANGES_PER_TURN) {
          this.context.requestWrite(this.name);
          return;
        }
        dirty[kind].delete(id);
        const waited = waiting[kind].delete(id);
        const why = work[kind](id, cause);
        if (why === null) {
          this.state.since.delete(id);
          continue;
        }
        if (kind === 'task' && !waited) this.state.since.set(id, this.context.now);
        waiting[kind].set(id, cause);
        if (!waited) this.context.emit('allocator.waiting', [`${kind}:${id}`], why, cause);
      }
    }
  }

  waits(): Wait[] {
    const { store } = this.context;
    const { since } = this.state;
    const waiting = [...since.keys()]
      .flatMap((id) => store.get('task', id) ?? [])
      .filter(({ desiredState }) => desiredState <= TaskState.complete);
    return [...Map.groupBy(waiting, ({ serviceId }) => serviceId).values()].map((tasks) => ({
      ...aboutTasks(tasks, store),
      reason: 'allocation',
      count: tasks.length,
      since: since.get(tasks[0]!.id)!,
      until: null,
      setting: null,
    }));
  }

  // ---- pending work

  /** Queues the objects that need allocating after a store change, and forgets a removed one. */
  private mark({ action, kind, id, object, old }: StoreEvent): void {
    const { dirty, waiting } = this.state;
    const { cause } = this.context;
    if (action === 'remove') {
      if (kind in dirty) {
        dirty[kind as Allocated].delete(id);
        waiting[kind as Allocated].delete(id);
        this.state.since.delete(id);
      }
      if (kind === 'network') this.removeAttachments(id);
    } else if (kind === 'network') {
      if (object.allocated === null) dirty.network.set(id, cause);
      else if (old === undefined || old.allocated === null) this.networkReady(object);
    } else if (kind === 'service') {
      if (!this.isServiceAllocated(this.context.store, object)) dirty.service.set(id, cause);
    } else if (kind === 'node') {
      if (!this.attachmentsFit(object)) dirty.node.set(id, cause);
    }
    if (kind === 'task') this.markTask(object, old, action === 'remove');
  }

  private markTask(task: Task, old: Task | undefined, removed: boolean): void {
    const { dirty } = this.state;
    const { cause } = this.context;
    if (!removed && task.status.state === TaskState.new && old?.status.state !== TaskState.new)
      dirty.task.set(task.id, cause);
    const wasOnNode = old !== undefined && old.nodeId !== '' && !isTerminal(old);
    const isOnNode = !removed && task.nodeId !== '' && !isTerminal(task);
    // A task may get its addresses after its node: global tasks have a node from the start.
    if (
      task.nodeId !== '' &&
      task.networks.length > 0 &&
      (wasOnNode !== isOnNode || old?.networks.length !== task.networks.length)
    )
      dirty.node.set(task.nodeId, cause);
  }

  /** Retries the objects that were waiting for this network. */
  private networkReady(network: Network): void {
    this.retryWaiting();
    if (network.spec.ingress)
      for (const { id } of this.context.store.all('node')) this.state.dirty.node.set(id, this.context.cause);
  }

  private removeAttachments(networkId: string): void {
    for (const node of this.context.store.all('node'))
      if (networkId in node.attachments) this.state.dirty.node.set(node.id, this.context.cause);
  }

  private retryWaiting(): void {
    const { state, context } = this;
    for (const kind of ORDER) for (const id of state.waiting[kind].keys()) state.dirty[kind].set(id, context.cause);
    state.freed = false;
    state.lastRetry = context.now;
  }

  // ---- allocation tables

  private get allocations(): Allocations {
    if (this.builtAllocations) return this.builtAllocations;
    const { store } = this.context;
    const allocations = { addresses: new Ipam(), ports: new PortAllocator() };
    this.builtAllocations = allocations;
    for (const network of store.all('network')) allocations.addresses.open(network);
    for (const kind of ['node', 'service', 'task'] as const)
      for (const object of store.all(kind)) claimAll(allocations, object);
    return allocations;
  }

  /** Updates the allocation tables after a store change. */
  private follow({ action, object, old }: StoreEvent): void {
    const { allocations } = this;
    if (object.kind === 'network') {
      if (action !== 'remove') allocations.addresses.open(object);
      else {
        allocations.addresses.close(object.id);
        this.state.cursors.delete(object.id);
        this.state.freed = true;
      }
      return;
    }
    const current = action === 'remove' ? undefined : object;
    if (old && current && isUntouched(old, current)) return;
    if (old && releaseAll(allocations, old) && !(current && holdsSame(old, current))) this.state.freed = true;
    if (current) claimAll(allocations, current);
  }

  // ---- networks

  private allocateNetwork(transaction: Transaction, id: string, cause: EventId): Blocked | null {
    const network = transaction.get('network', id);
    if (!network || network.allocated) return null;
    if (isNodeLocal(network)) return this.commitNetwork(transaction, network, { configs: [], vni: null }, cause);
    if (network.spec.ingress && this.ingress(transaction))
      return blocked('another ingress network is already present', { code: 'ingress-exists' });
    const configs = this.subnetsFor(transaction, network);
    if ('why' in configs) return configs;
    return this.commitNetwork(transaction, network, { configs, vni: this.nextVni(transaction) }, cause);
  }

  private commitNetwork(
    transaction: Transaction,
    network: Network,
    allocated: NonNullable<Network['allocated']>,
    cause: EventId,
  ): null {
    const updated = { ...network, allocated };
    transaction.update(updated);
    this.allocations.addresses.open(updated);
    const payload = {
      name: network.spec.annotations.name,
      subnet: allocated.configs[0]?.subnet ?? '',
      vni: allocated.vni,
    };
    this.context.begin('network.allocated', [`network:${network.id}`], payload, cause);
    return null;
  }

  /** Returns the network's requested subnets, or else the next free one, or the reason why there is none. */
  private subnetsFor(transaction: Transaction, network: Network): readonly IpamConfig[] | Blocked {
    const used: Subnet[] = [];
    for (const other of transaction.all('network'))
      for (const config of other.allocated?.configs ?? []) used.push(parseSubnet(config.subnet));
    const wanted = network.spec.ipam?.configs ?? [];
    const configs: IpamConfig[] = [];
    for (const config of wanted.length > 0 ? wanted : [{ subnet: '', range: '', gateway: '' }]) {
      const subnet = config.subnet ? parseSubnet(config.subnet) : this.nextSubnet(transaction, used);
      if (!subnet) return blocked('all predefined address pools have been fully subnetted', { code: 'no-free-subnet' });
      if (used.some((other) => overlaps(other, subnet)))
        return blocked('Pool overlaps with other one on this address space', { code: 'subnet-overlaps' });
      used.push(subnet);
      configs.push({
        subnet: `${formatAddress(subnet.base)}/${subnet.bits}`,
        range: config.range,
        gateway: config.gateway || formatAddress(subnet.base + 1),
      });
    }
    return configs;
  }

  private nextSubnet(transaction: Transaction, used: readonly Subnet[]): Subnet | null {
    const cluster = theCluster(transaction);
    const pools = cluster?.defaultAddressPool?.length ? cluster.defaultAddressPool : DEFAULT_POOLS;
    return freeSubnet(pools, cluster?.subnetSize || DEFAULT_SUBNET_SIZE, used);
  }

  private nextVni(transaction: Transaction): number {
    const used = new Set<number | null>();
    for (const network of transaction.all('network')) used.add(network.allocated?.vni ?? null);
    let vni = this.state.vniCursor;
    do vni = vni >= LAST_VNI ? FIRST_VNI : vni + 1;
    while (used.has(vni));
    this.state.vniCursor = vni;
    return vni;
  }

  private ingress(reader: StoreReader): Network | undefined {
    for (const network of reader.all('network')) if (network.spec.ingress && network.allocated) return network;
    return undefined;
  }

  // ---- services

  private allocateService(transaction: Transaction, id: string, cause: EventId): Blocked | null {
    const service = transaction.get('service', id);
    if (!service || this.isServiceAllocated(transaction, service)) return null;
    const endpoint = this.endpointFor(transaction, service);
    if ('why' in endpoint) return endpoint;
    transaction.update({ ...service, endpoint });
    // The released allocations are already out of the tables, so the commit will not show them as freed.
    if (service.endpoint) this.state.freed = true;
    const payload = {
      name: service.spec.annotations.name,
      ports: endpoint.ports.map((port) => `${port.publishedPort}:${port.targetPort}/${port.protocol}`),
      addresses: endpoint.virtualIps.map(({ address }) => address),
    };
    this.context.begin('service.allocated', [`service:${id}`], payload, cause);
    for (const task of transaction.tasksOfService(id))
      if (this.state.waiting.task.has(task.id)) this.state.dirty.task.set(task.id, cause);
    return null;
  }

  private isServiceAllocated(reader: StoreReader, service: Service): boolean {
    const spec = service.spec.endpoint ?? DEFAULT_ENDPOINT;
    const { endpoint } = service;
    if (needsIngress(service) && !this.ingress(reader)) return false;
    const wanted = this.vipNetworks(reader, service);
    const given = endpoint?.virtualIps.map(({ networkId }) => networkId) ?? [];
    if (wanted.length !== given.length || !wanted.every((networkId) => given.includes(networkId))) return false;
    return portsAllocated(spec, endpoint) && (endpoint === null || deepEqual(endpoint.spec, spec));
  }

  /** Networks on which a service has a virtual IP: ingress if it publishes ports, and its own; none with dnsrr. */
  private vipNetworks(reader: StoreReader, service: Service): string[] {
    if (service.spec.endpoint?.mode === 'dnsrr') return [];
    const ingress = needsIngress(service) ? this.ingress(reader) : undefined;
    const own = service.spec.task.networks.map(({ target }) => target);
    return [...new Set(ingress ? [ingress.id, ...own] : own)];
  }

  /** Returns the service's endpoint, or why it cannot be allocated. On failure the tables are unchanged. */
  private endpointFor(transaction: Transaction, service: Service): Endpoint | Blocked {
    const { addresses, ports: portAllocator } = this.allocations;
    const spec = service.spec.endpoint ?? DEFAULT_ENDPOINT;
    const { endpoint: before } = service;
    if (needsIngress(service) && !this.ingress(transaction))
      return blocked('ingress network is missing', { code: 'ingress-missing' });
    const wanted = this.vipNetworks(transaction, service);
    const missing = wanted.find((networkId) => !addresses.has(networkId));
    if (missing) return networkPending(`network ${missing} is not allocated yet`, transaction, missing);
    const ports = portAllocator.allocate(spec, before, service.id, this.state.portCursors);
    if (!ports) return blocked('a published port is in use', { code: 'port-in-use' });
    const owner = vipOwner(service);
    const kept = (before?.virtualIps ?? []).filter(({ networkId }) => wanted.includes(networkId));
    const virtualIps = [...kept];
    for (const networkId of wanted) {
      if (kept.some((vip) => vip.networkId === networkId)) continue;
      const address = addresses.next(networkId, owner, this.state.cursors);
      if (address === null) {
        // Undoes this attempt: frees the new addresses and ports, and claims the old ports again.
        for (const vip of virtualIps.slice(kept.length)) addresses.release(vip.networkId, vip.address, owner);
        portAllocator.release(ports, service.id);
        portAllocator.claim(before?.ports ?? [], service.id);
        return subnetFull('could not find an available IP while allocating VIP', transaction, networkId);
      }
      virtualIps.push({ networkId, address });
    }
    for (const vip of before?.virtualIps ?? [])
      if (!wanted.includes(vip.networkId)) addresses.release(vip.networkId, vip.address, owner);
    return { spec, ports, virtualIps };
  }

  // ---- tasks

  private allocateTask(transaction: Transaction, id: string, cause: EventId): Blocked | null {
    const task = transaction.get('task', id);
    if (task?.status.state !== TaskState.new) return null;
    const service = transaction.get('service', task.serviceId);
    if (!service && task.serviceId !== '') return null;
    if (service && !this.isServiceAllocated(transaction, service))
      return blocked(`service ${service.id} to which task ${id} belongs has pending allocations`, {
        code: 'service-pending',
      });
    const networks = this.attach(transaction, task, service);
    if ('why' in networks) return networks;
    const status = {
      ...task.status,
      state: TaskState.pending,
      message: 'pending task scheduling',
      timestamp: this.context.wallClock,
    };
    transaction.update({ ...task, networks, endpoint: service?.endpoint ?? task.endpoint, status });
    const payload = {
      service: service?.spec.annotations.name ?? '',
      addresses: networks.flatMap(({ addresses }) => addresses),
    };
    this.context.begin('task.allocated', taskRefs(task), payload, cause);
    return null;
  }

  /** Returns the task's attachments with an address on each network, or why they cannot be allocated. */
  private attach(
    transaction: Transaction,
    task: Task,
    service: Service | undefined,
  ): readonly NetworkAttachment[] | Blocked {
    const { addresses } = this.allocations;
    const ingress = service && needsIngress(service) ? this.ingress(transaction) : undefined;
    const own = task.spec.networks;
    const wanted = ingress ? [{ target: ingress.id, aliases: [], driverOptions: {} }, ...own] : own;
    const networks: NetworkAttachment[] = [];
    for (const { target, aliases, addresses: asked } of wanted) {
      const network = transaction.get('network', target);
      if (!network) continue;
      // Undefined means that the network is not allocated yet, and null that the address is unavailable.
      const address = addresses.has(target) ? this.addressFor(target, asked?.[0], taskOwner(task)) : undefined;
      if (typeof address !== 'string') {
        for (const given of networks)
          for (const used of given.addresses) addresses.release(given.networkId, used, taskOwner(task));
        return address === null
          ? subnetFull('could not find an available IP', transaction, target)
          : networkPending(`network ${target} attached to task ${task.id} not allocated yet`, transaction, target);
      }
      const predefined = network.predefined && { predefined: network.spec.annotations.name };
      networks.push({ networkId: target, addresses: address === '' ? [] : [address], aliases, ...predefined });
    }
    return networks;
  }

  /** Reserves an address on a network for a task that is about to be written. Returns null if none is free. */
  reserve(networkId: string, taskId: string): string | null {
    return this.addressFor(networkId, undefined, taskOwner({ id: taskId }));
  }

  /** Returns the requested address, or else the next free one. Returns null if it is unavailable. */
  private addressFor(networkId: string, asked: string | undefined, owner: string): string | null {
    const { addresses } = this.allocations;
    return asked ? addresses.exactly(networkId, asked, owner) : addresses.next(networkId, owner, this.state.cursors);
  }

  // ---- nodes

  private allocateNode(transaction: Transaction, id: string, cause: EventId): Blocked | null {
    const node = transaction.get('node', id);
    if (!node) return null;
    const { addresses } = this.allocations;
    const needed = this.networksOfNode(transaction, node);
    const attachments: Record<string, string> = {};
    let changed = false;
    let why: Blocked | null = null;
    for (const networkId of needed) {
      const kept = node.attachments[networkId];
      const address = kept ?? addresses.next(networkId, nodeOwner(node), this.state.cursors);
      if (address === null) why = subnetFull('could not find an available IP', transaction, networkId);
      else attachments[networkId] = address;
      changed ||= kept === undefined && address !== null;
    }
    for (const [networkId, address] of Object.entries(node.attachments)) {
      if (networkId in attachments) continue;
      if (addresses.release(networkId, address, nodeOwner(node))) this.state.freed = true;
      changed = true;
    }
    if (!changed) return why;
    transaction.update({ ...node, attachments });
    this.context.begin('node.attached', [`node:${id}`], { addresses: Object.values(attachments) }, cause);
    return why;
  }

  /** Overlays on which a node needs a load-balancer address: ingress always, others while a task here is on them. */
  private networksOfNode(reader: StoreReader, node: Node): string[] {
    const wanted = new Set<string>();
    for (const task of reader.tasksOfNode(node.id)) {
      if (isTerminal(task)) continue;
      for (const { networkId, addresses } of task.networks) if (addresses.length > 0) wanted.add(networkId);
    }
    const ingress = this.ingress(reader);
    if (ingress) wanted.add(ingress.id);
    // Ordered by network, not by assignment.
    return [...reader.all('network')]
      .map(({ id }) => id)
      .filter((id) => wanted.has(id) && this.allocations.addresses.has(id));
  }

  /** Returns true if the node has an address on exactly the networks that it needs. */
  private attachmentsFit(node: Node): boolean {
    const needed = this.networksOfNode(this.context.store, node);
    return needed.length === Object.keys(node.attachments).length && needed.every((id) => id in node.attachments);
  }
}

function nothing(): Record<Allocated, Map<string, EventId>> {
  return { network: new Map(), node: new Map(), service: new Map(), task: new Map() };
}

/** Ingress is given its subnet before all others, so that it has the first one. */
function ingressFirst(networks: Iterable<Network>): Network[] {
  return [...networks].toSorted((a, b) => Number(b.spec.ingress) - Number(a.spec.ingress));
}

/** The manager allocates addresses only on overlay networks. */
function isNodeLocal(network: Network): boolean {
  return network.predefined || (network.spec.driver !== '' && network.spec.driver !== 'overlay');
}

/** Returns true if the service uses the routing mesh. */
function needsIngress(service: Service): boolean {
  return service.spec.endpoint?.ports.some((port) => port.publishMode === 'ingress') ?? false;
}

const vipOwner = (service: Service): string => `vip:${service.id}`;
const taskOwner = (task: Pick<Task, 'id'>): string => `task:${task.id}`;
const nodeOwner = (node: Node): string => `node:${node.id}`;

/** Every address that an object of the store holds: network, address, owner. */
function heldAddresses(object: StoreObject): (readonly [networkId: string, address: string, owner: string])[] {
  switch (object.kind) {
    case 'service':
      return (object.endpoint?.virtualIps ?? []).map(
        ({ networkId, address }) => [networkId, address, vipOwner(object)] as const,
      );
    case 'node':
      return Object.entries(object.attachments).map(([id, address]) => [id, address, nodeOwner(object)] as const);
    case 'task':
      if (isTerminal(object) || object.networks.length === 0) return [];
      return object.networks.flatMap(({ networkId, addresses }) =>
        addresses.map((address) => [networkId, address, taskOwner(object)] as const),
      );
    default:
      return [];
  }
}

/** Returns true if the object's allocations are identical to before. Most writes only update a task's state. */
function isUntouched(old: StoreObject, object: StoreObject): boolean {
  if (old.kind === 'task' && object.kind === 'task')
    return old.networks === object.networks && isTerminal(old) === isTerminal(object);
  if (old.kind === 'node' && object.kind === 'node') return old.attachments === object.attachments;
  return old.kind === 'service' && object.kind === 'service' && old.endpoint === object.endpoint;
}

/** A cheap check that the new version holds everything that the old one held. */
function holdsSame(old: StoreObject, object: StoreObject): boolean {
  const before: readonly ObjectRef[] = heldAddresses(old).map(([id, address]) => `${id}:${address}` as const);
  const after = new Set<ObjectRef>(heldAddresses(object).map(([id, address]) => `${id}:${address}` as const));
  const ports =
    old.kind === 'service' && object.kind === 'service' ? old.endpoint?.ports === object.endpoint?.ports : true;
  return ports && before.every((key) => after.has(key));
}

/** Records an object's addresses and ports as allocated. */
function claimAll({ addresses, ports }: Allocations, object: StoreObject): void {
  for (const [networkId, address, owner] of heldAddresses(object)) addresses.claim(networkId, address, owner);
  if (object.kind === 'service' && object.endpoint) ports.claim(object.endpoint.ports, object.id);
}

/** Releases an object's addresses and ports. Returns true if it had any. */
function releaseAll({ addresses, ports }: Allocations, object: StoreObject): boolean {
  let hasReleased = false;
  for (const [networkId, address, owner] of heldAddresses(object))
    hasReleased = addresses.release(networkId, address, owner) || hasReleased;
  if (object.kind === 'service' && object.endpoint)
    hasReleased = ports.release(object.endpoint.ports, object.id) || hasReleased;
  return hasReleased;
}
