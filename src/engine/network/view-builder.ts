/**
 * Builds the network part of a snapshot. Nodes count their changes (`NodeNetwork.revisions`), so unchanged lists are
 * neither rebuilt nor compared and keep their identity.
 *
 * A balancer is one service's virtual IP on one node, and its pointer is the position of its round robin.
 */
import { cached } from '../../lib/cached.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { keep, keepList, keepRows } from '../../lib/keep-rows.ts';
import type {
  BalancerView,
  EndpointView,
  GossipView,
  NetworkView,
  OverlayView,
  PointerView,
} from '../../protocol/network-view.ts';
import { NO_NETWORK } from '../../protocol/network-view.ts';
import { networkKeys } from '../../protocol/snapshot.ts';
import type { Fabric } from './flows/fabric.ts';
import { latestRequests } from './flows/recent-requests.ts';
import type { NodeNetwork, Revisions } from './node-network.ts';
import type { Destination, VirtualService } from './node-state.ts';

/** The tables to which each node contributes its own rows. */
const TABLES = ['gossip', 'overlays', 'endpoints', 'balancers', 'pointers'] as const;
type Table = (typeof TABLES)[number];

/** One node's cached rows and their revisions. */
type CachedRows = { -readonly [Name in Table]: NetworkView[Name] } & { revisions: Revisions };

export class NetworkViewBuilder {
  private readonly known = new Map<string, CachedRows>();
  private view: NetworkView = NO_NETWORK;
  /** The change counters as of the last build. */
  private flowsAt = -1;
  private connectionsAt = -1;
  private tracesAt = -1;

  /** Returns the previous object if nothing has changed. */
  build(nodes: readonly NodeNetwork[], fabric: Fabric): NetworkView {
    const changed = new Set<Table>();
    for (const node of nodes) this.refresh(node, changed);
    const all = [...this.known.values()];
    const next: { -readonly [K in keyof NetworkView]: NetworkView[K] } = { ...this.view };
    for (const table of changed) Object.assign(next, { [table]: joined<object>(all.map((rows) => rows[table])) });
    // A container can come and go between two snapshots, so the endpoints do not tell whether this list has changed.
    const former = [...fabric.state.formerAddresses.values()];
    const newFormer = former.at(-1) !== next.formerAddresses.at(-1);
    if (newFormer) next.formerAddresses = former;
    const newFlows = this.flowsAt !== fabric.moves;
    if (newFlows) next.flows = fabric.flows();
    const loads = fabric.loads();
    const newLoads = !isSameCounts(this.view.loads, loads);
    if (newLoads) next.loads = loads;
    if (fabric.state.sample) next.sample = fabric.state.sample;
    if (fabric.state.failedSample) next.failedSample = fabric.state.failedSample;
    const newFailure = fabric.state.failedRequest !== next.failedRequest;
    if (newFailure) next.failedRequest = fabric.state.failedRequest;
    const newLogins = fabric.state.refusedLogins !== next.refusedLogins;
    if (newLogins) next.refusedLogins = fabric.state.refusedLogins;
    const newReports = fabric.state.programs.reports !== next.programs;
    if (newReports) next.programs = fabric.state.programs.reports;
    // This needs no flag: a request is noted only when its connection is logged, which sets `newLogs`.
    const { requests } = fabric.state;
    if (requests.list.at(-1) !== next.requests?.at(-1)) next.requests = latestRequests(requests);
    this.flowsAt = fabric.moves;
    const { connections, traces } = fabric;
    const newLogs = this.connectionsAt !== connections.revision || this.tracesAt !== traces.revision;
    if (this.connectionsAt !== connections.revision) next.connections = connections.views();
    if (this.tracesAt !== traces.revision) next.traces = traces.views();
    this.connectionsAt = connections.revision;
    this.tracesAt = traces.revision;
    const newSample = next.sample !== this.view.sample;
    const newEvidence = newFailure || newLogins || newReports;
    if (changed.size > 0 || newFlows || newLoads || newLogs || newEvidence || newFormer || newSample) this.view = next;
    return this.view;
  }

  private refresh(node: NodeNetwork, changed: Set<Table>): void {
    const { revisions } = node;
    let known = this.known.get(node.machine);
    if (!known) {
      const none: Revisions = { gossip: -1, sandboxes: -1, balancers: -1, pointers: -1 };
      known = { revisions: none, gossip: [], overlays: [], endpoints: [], balancers: [], pointers: [] };
      this.known.set(node.machine, known);
    }
    if (isSameRevisions(known.revisions, revisions)) return;
    const before = { ...known };
    if (known.revisions.gossip !== revisions.gossip) {
      known.gossip = keepRows(known.gossip, gossipOf(node), networkKeys.gossip);
    }
    if (known.revisions.sandboxes !== revisions.sandboxes) {
      known.overlays = keepRows(known.overlays, overlaysOf(node), networkKeys.overlays);
      known.endpoints = keepRows(known.endpoints, endpointsOf(node), networkKeys.endpoints);
    }
    if (known.revisions.pointers !== revisions.pointers || known.revisions.balancers !== revisions.balancers)
      refreshBalancers(node, known);
    for (const table of TABLES) if (known[table] !== before[table]) changed.add(table);
    known.revisions = { ...revisions };
  }
}

/** `concat` copies whole lists at once, which `flat` does not. */
function joined<Row>(lists: readonly (readonly Row[])[]): Row[] {
  return ([] as Row[]).concat(...lists);
}

function isSameRevisions(a: Revisions, b: Revisions): boolean {
  return (
    a.gossip === b.gossip && a.sandboxes === b.sandboxes && a.balancers === b.balancers && a.pointers === b.pointers
  );
}

function gossipOf(node: NodeNetwork): GossipView[] {
  if (!node.db.isRunning) return [];
  return [{ machine: node.machine, name: node.db.name, doubts: doubtsOf(node) }];
}

function doubtsOf({ db, machine: self }: NodeNetwork): GossipView['doubts'] {
  if (!db.hasDoubts) return [];
  const doubts: { machine: string; state: 'suspect' | 'failed' | 'left' }[] = [];
  for (const { machine, state } of db.doubted())
    if (state !== 'alive' && machine !== self) doubts.push({ machine, state });
  return doubts;
}

function overlaysOf({ machine, state }: NodeNetwork): OverlayView[] {
  return [...state.present.values()].map(({ id, name, vni, subnet, ingress, internal, encrypted, mtu, balancer }) => ({
    key: `${machine}/${id}`,
    machine,
    network: id,
    name,
    vni,
    subnet,
    ingress,
    internal,
    encrypted,
    mtu,
    balancer,
  }));
}

function endpointsOf({ machine, state }: NodeNetwork): EndpointView[] {
  return [...state.sandboxes.values()].map((sandbox) => ({
    container: sandbox.container,
    machine,
    name: sandbox.name,
    task: sandbox.task,
    service: sandbox.service?.id ?? null,
    interfaces: sandbox.interfaces.map(({ device, kind, network, networkName, address }) => ({
      device,
      kind,
      network,
      networkName,
      address,
    })),
    ports: [
      ...sandbox.ingressPorts.map((port) => ({ ...port, mode: 'ingress' as const })),
      ...sandbox.hostPorts.map((port) => ({ ...port, mode: 'host' as const })),
    ],
    binding: sandbox.binding,
  }));
}

/** An update changes one of a node's many virtual services, so the rows of the others are not built again. */
function refreshBalancers({ machine, state }: NodeNetwork, known: CachedRows): void {
  const balancers: BalancerView[] = [];
  const pointers: PointerView[] = [];
  for (const services of state.balancers.values())
    for (const service of services.values()) {
      // A `mark` identifies a service on this node. Its old row is usually at the same index, so that is tried first.
      let at = balancers.length;
      if (known.balancers[at]?.mark !== service.mark)
        at = known.balancers.findIndex(({ mark }) => mark === service.mark);
      const balancer = balancerOf(machine, service, known.balancers[at]);
      balancers.push(balancer);
      pointers.push(pointerOf(balancer.key, service, known.pointers[at]));
    }
  known.balancers = keepList(known.balancers, balancers);
  known.pointers = keepList(known.pointers, pointers);
}

function balancerOf(machine: string, virtual: VirtualService, known: BalancerView | undefined): BalancerView {
  const { mark, network, service, name, virtualIp, ports } = virtual;
  const destinations = cached(listViews, virtual.destinations, destinationViews);
  // A list belongs to one service, whose other fields never change.
  if (known?.destinations === destinations && known.ports === ports) return known;
  return keep(known, {
    key: known?.key ?? `${machine}/${mark}`,
    machine,
    mark,
    network,
    service,
    name,
    virtualIp,
    ports,
    destinations,
  });
}

type DestinationViews = BalancerView['destinations'];

/** Nodes share destinations and whole lists of them, and so do their rows. */
const listViews = new WeakMap<readonly Destination[], DestinationViews>();
const singleViews = new WeakMap<Destination, DestinationViews[number]>();

function destinationViews(destinations: readonly Destination[]): DestinationViews {
  return destinations.map((destination) => cached(singleViews, destination, destinationView));
}

function destinationView({ endpoint, name, address, weight, task }: Destination): DestinationViews[number] {
  return { endpoint, name, address, weight, task };
}

/** A pointer's row is sent to the page with every request, so a longer list gets no tallies. */
const MOST_TALLIES = 100;

function pointerOf(balancer: string, service: VirtualService, known: PointerView | undefined): PointerView {
  const { last, connections, failures, destinations } = service;
  if (!connections && known?.connections === 0 && known.last === last && !known.sent) return known;
  const total = connections ? [...connections.values()].reduce((sum, count) => sum + count, 0) : 0;
  const pointer = { balancer, last, connections: total };
  if (!connections || destinations.length > MOST_TALLIES) return keep(known, pointer);
  const tally = (counts: Map<string, number>): number[] =>
    destinations.map(({ endpoint }) => counts.get(endpoint) ?? 0);
  return keep(known, { ...pointer, sent: tally(connections), ...(failures && { failed: tally(failures) }) });
}

/** Returns true if no load has sent, finished or changed anything, so that the page is not sent the same rows again. */
function isSameCounts(before: NetworkView['loads'], after: NetworkView['loads']): boolean {
  const keys = ['id', 'running', 'targets', 'sent', 'inFlight', 'waiting', 'lastSecond'] as const;
  return (
    before.length === after.length &&
    after.every(
      (load, at) =>
        keys.every((key) => load[key] === before[at]?.[key]) && deepEqual(load.overall, before[at]?.overall),
    )
  );
}
