/**
 * IPVS on one node: one virtual service per network and service, with a firewall mark, the `rr` scheduler and weights
 * of 1 or 0.
 * Sources: `moby: daemon/libnetwork/service_linux.go`; Linux `net/netfilter/ipvs/ip_vs_rr.c`. A pointer marks the last
 * chosen destination, and the next one with a non-zero weight is chosen. New destinations go to the head of the list.
 * Each node has its own pointers, so an even spread across the cluster is not guaranteed.
 */

import { cached } from '../../lib/cached.ts';
import { keep, keepList } from '../../lib/keep-rows.ts';
import { nextInTurn } from '../../protocol/round-robin.ts';
import type { ContainerConfig } from '../runtime/container.ts';
import type { EndpointRecord } from './gossip/messages.ts';
import type { Destination, NodeNetworkState, PortMapping, VirtualService } from './node-state.ts';

/** IPVS forgets a TCP connection that has been silent for this long. */
export const IDLE_SECONDS = 900;
/** The defaults of Linux. */
const KEEPALIVE = { time: 7200, intvl: 75, probes: 9 };

/** Returns a container's `net.ipv4.tcp_keepalive_*`. Times are in seconds. */
export function tcpSetting({ carried }: Pick<ContainerConfig, 'carried'>, name: keyof typeof KEEPALIVE): number {
  const sysctls = carried?.Sysctls as Readonly<Record<string, string>> | undefined;
  const value = Number(sysctls?.[`net.ipv4.tcp_keepalive_${name}`]);
  return value >= 1 ? value : KEEPALIVE[name];
}

/** Returns true if a container's keepalive probes come before IPVS forgets a connection. */
export function keepsConnectionsAlive(config: Pick<ContainerConfig, 'carried'>): boolean {
  return tcpSetting(config, 'time') < IDLE_SECONDS;
}

/** Applies an added, changed or removed (`record` is null) row of the endpoint table. */
export function balance(
  state: NodeNetworkState,
  network: string,
  endpoint: string,
  record: EndpointRecord | null,
  old: EndpointRecord | null,
): void {
  if (old && (!record || record.serviceId !== old.serviceId || record.virtualIp !== old.virtualIp))
    removeDestination(state, network, old, endpoint);
  if (!record || record.serviceId === '' || record.virtualIp === '') return;
  const service = serviceFor(state, network, record);
  change(service, record, (destinations) => {
    const fresh = destinationOf(endpoint, record);
    const at = positionIn(destinations, endpoint, old);
    if (at < 0) return destinations.toSpliced(0, 0, fresh);
    return destinations.with(at, keep(fresh, { ...destinations[at]!, weight: fresh.weight, address: fresh.address }));
  });
}

/** Nodes learn records in different orders, so their lists differ, but they share the destinations in them. */
const sharedDestinations = new WeakMap<EndpointRecord, Destination>();

function destinationOf(endpoint: string, record: EndpointRecord): Destination {
  return cached(sharedDestinations, record, () => {
    const { name, endpointIp: address, container, task, ingressPorts: ports } = record;
    return { endpoint, name, address, weight: record.serviceDisabled ? 0 : 1, container, task, ports };
  });
}

/** A search by identity is much faster, but misses the copies in a restored simulation. */
function positionIn(destinations: Destinations, endpoint: string, old: EndpointRecord | null): number {
  const at = old ? destinations.indexOf(destinationOf(endpoint, old)) : -1;
  return at >= 0 ? at : destinations.findIndex((destination) => destination.endpoint === endpoint);
}

type Destinations = VirtualService['destinations'];

/** The lists that adding or removing the latest records led to. Nodes that shared the list before share the next one. */
const additions = new Map<EndpointRecord, { before: Destinations; after: Destinations }>();
const removals: typeof additions = new Map();
const MAX_KNOWN_STEPS = 64;

function change(
  service: VirtualService,
  record: EndpointRecord,
  edit: (destinations: Destinations) => Destinations,
  known = additions,
): void {
  const before = service.destinations;
  let step = known.get(record);
  if (!step && known.size >= MAX_KNOWN_STEPS) known.clear();
  if (step?.before !== before) known.set(record, (step = { before, after: edit(before) }));
  service.destinations = step.after;
}

/** Replaces a node's virtual services on a network with those of another node, whose lists it shares. */
export function copyBalancers(from: NodeNetworkState, to: NodeNetworkState, network: string): void {
  const services = from.balancers.get(network);
  to.nextMark = Math.max(to.nextMark, from.nextMark);
  if (services) to.balancers.set(network, new Map(Array.from(services, ([id, service]) => [id, { ...service }])));
  else to.balancers.delete(network);
}

/**
 * Simplified: there is one virtual service per network and service, with the ports of all its destinations. Real nodes
 * keep one per set of ports, so during an update that changes ports, each port leads only to the tasks that use it.
 */
function serviceFor(state: NodeNetworkState, network: string, record: EndpointRecord): VirtualService {
  let services = state.balancers.get(network);
  if (!services) state.balancers.set(network, (services = new Map()));
  let service = services.get(record.serviceId);
  if (!service) {
    service = {
      service: record.serviceId,
      name: record.serviceName,
      network,
      virtualIp: record.virtualIp,
      mark: state.nextMark++,
      ports: [],
      destinations: [],
      connections: null,
      last: null,
    };
    services.set(record.serviceId, service);
  }
  for (const port of record.ingressPorts)
    if (!includes(service.ports, port)) service.ports = [...service.ports, { ...port }];
  return service;
}

function includes(ports: readonly PortMapping[], { published, protocol }: PortMapping): boolean {
  return ports.some((port) => port.published === published && port.protocol === protocol);
}

function removeDestination(state: NodeNetworkState, network: string, old: EndpointRecord, endpoint: string): void {
  const id = old.serviceId;
  const services = state.balancers.get(network);
  const service = services?.get(id);
  if (!services || !service) return;
  const at = positionIn(service.destinations, endpoint, old);
  if (at < 0) return;
  if (service.last === endpoint) service.last = service.destinations[at - 1]?.endpoint ?? null;
  const gone = service.destinations[at]!;
  change(service, old, (destinations) => destinations.toSpliced(at, 1), removals);
  service.connections?.delete(endpoint);
  service.failures?.delete(endpoint);
  // A port that no destination uses may belong to another service by now.
  const used = service.ports.filter(
    (port) => !includes(gone.ports, port) || service.destinations.some(({ ports }) => includes(ports, port)),
  );
  service.ports = keepList(service.ports, used);
  if (service.destinations.length === 0) services.delete(id);
  if (services.size === 0) state.balancers.delete(network);
}

/** Chooses the destination for a new connection and advances the pointer. Returns null if all weights are 0. */
export function choose(service: VirtualService): Destination | null {
  const chosen = nextInTurn(service.destinations, service.last);
  if (!chosen) return null;
  service.last = chosen.endpoint;
  service.connections ??= new Map();
  service.connections.set(chosen.endpoint, (service.connections.get(chosen.endpoint) ?? 0) + 1);
  return chosen;
}

/** The destination that a node's load balancer gave a connection to. */
export interface Choice {
  readonly machine: string;
  readonly network: string;
  readonly service: string;
  readonly endpoint: string;
}

export function isInRotation(state: NodeNetworkState, { network, service, endpoint }: Choice): boolean {
  const { destinations = [] } = state.balancers.get(network)?.get(service) ?? {};
  return destinations.some((one) => one.endpoint === endpoint && one.weight > 0);
}

/** Returns true if the virtual service goes on without this destination. One with weight 0 is still there. */
export function isRemoved(state: NodeNetworkState, { network, service, endpoint }: Choice): boolean {
  const { destinations } = state.balancers.get(network)?.get(service) ?? {};
  return destinations?.every((one) => one.endpoint !== endpoint) ?? false;
}

/** Counts a failed connection, unless its destination has been removed meanwhile. */
export function countFailure(state: NodeNetworkState, { network, service: id, endpoint }: Choice): void {
  const service = state.balancers.get(network)?.get(id);
  const sent = service?.connections?.get(endpoint);
  if (!service || !sent) return;
  service.failures ??= new Map();
  service.failures.set(endpoint, Math.min(sent, (service.failures.get(endpoint) ?? 0) + 1));
}

/** The virtual service with this virtual IP on a network. */
export function byAddress(state: NodeNetworkState, network: string, address: string): VirtualService | null {
  for (const service of state.balancers.get(network)?.values() ?? []) if (service.virtualIp === address) return service;
  return null;
}

/**
 * Returns the service published on this ingress port. Tasks that an update left unchanged may still claim a port that
 * now belongs to another service. Each has its own rule, and the mark set last wins.
 */
export function byPublishedPort(
  state: NodeNetworkState,
  network: string,
  port: number,
  protocol: string,
): VirtualService | null {
  let latest: VirtualService | null = null;
  for (const service of state.balancers.get(network)?.values() ?? [])
    if (service.ports.some((one) => one.published === port && one.protocol === protocol)) latest = service;
  return latest;
}
