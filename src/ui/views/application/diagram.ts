/**
 * Builds the content of the Application view from a snapshot: one group per stack, with its boxes and the links between
 * them. No link leaves its group. It is drawn where its target is, and a caller from elsewhere appears there as a
 * reference. A workload is a service or a standalone container. A connection sums up the requests from one caller to
 * one name and port.
 */

import type { ConnectionView, Workload } from '../../../protocol/connection-view.ts';
import type { EarlyCall } from '../../../protocol/early-call.ts';
import type { InferredCall } from '../../../protocol/inferred-call.ts';
import type { FlowGoal } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isSuppliedRegistry, registriesLast } from '../../../stacks/clients/service-roles.ts';
import { earlyCallOn } from '../../state/early-calls.ts';
import { matchingServices, termsOf } from '../../state/filter.ts';
import { cutPeers } from '../shared/cut-off.ts';
import { configuredCallsOf } from './configured-calls.ts';
import {
  byStatus,
  isAbandonedByNewTasks,
  isFailureOfReplacedTasks,
  isSuperseded,
  type LinkStatus,
  statusOf,
} from './link-status.ts';
import { type Call, callsOf, withAbsentWorkloads } from './story-calls.ts';
import {
  type NetworkInfo,
  networksOf,
  resolveDialledHost,
  shareNetwork,
  type WorkloadInfo,
  workloadsOf,
} from './workloads.ts';

export type Box = { readonly id: string } & (
  | { readonly kind: 'workload'; readonly workload: WorkloadInfo }
  /** A workload of another stack, or one that the filter hides. */
  | { readonly kind: 'reference'; readonly workload: WorkloadInfo; readonly isCaller: boolean }
  | { readonly kind: 'clients' }
  /** A name or an address that belongs to no workload. `isExternal`: something else answered there. */
  | { readonly kind: 'address'; readonly host: string; readonly isExternal: boolean }
  /** A placeholder that keeps the area of a network without members in the diagram. */
  | { readonly kind: 'vacancy'; readonly network: string }
);

/** One port of a link. `connection` is null while no request to it has ended. */
export interface LinkPort {
  readonly target: Pick<FlowGoal, 'port' | 'protocol'>;
  readonly connection: ConnectionView | null;
  readonly status: LinkStatus;
  /** Present if its recent failures came while the target was starting for the first time. */
  readonly early?: EarlyCall | undefined;
  /** Present if the call was inferred from the service's definition, and is simulated only for that reason. */
  readonly inferred?: InferredCall;
  /** The caller is a proxy whose configuration names the target, and the link has no other kind of port. */
  readonly isConfigured?: true;
}

/** Everything that one box sends to another. */
export interface Link {
  readonly id: string;
  /** The caller. It is null for clients outside the cluster. */
  readonly from: WorkloadInfo | null;
  /** The target. It is null if no workload has the name that was dialled. */
  readonly to: WorkloadInfo | null;
  readonly fromBox: string;
  readonly toBox: string;
  /** A partition lies between all tasks of its two ends. */
  readonly isSplit: boolean;
  /** The ports that are called, worst status first. There is at least one. */
  readonly ports: readonly LinkPort[];
}

export interface Group {
  readonly id: string;
  readonly stack: string | null;
  readonly boxes: Map<string, Box>;
  readonly links: Map<string, Link>;
}

/** A call of the followed request, with the ids of its parts. It has no link if it stays at one box. */
export interface DrawnCall extends Call {
  readonly group: string;
  readonly fromBox: string;
  readonly toBox: string;
  readonly link: string | null;
}

export interface Diagram {
  readonly groups: readonly Group[];
  readonly networks: ReadonlyMap<string, NetworkInfo>;
  /** The workloads that pass the filter, or take part in the followed request. */
  readonly shown: readonly WorkloadInfo[];
  readonly isFiltered: boolean;
  /** The call that each step of the followed request belongs to, by the step's index. */
  readonly calls: readonly DrawnCall[];
}

export function diagramOf(snapshot: Snapshot, filter: string): Diagram {
  const networks = networksOf(snapshot);
  const { followed } = snapshot;
  const present = workloadsOf(snapshot, networks);
  const all = followed ? withAbsentWorkloads(present, followed, networks) : present;
  const calls = followed ? callsOf(followed, all, snapshot) : [];
  const matching = matchingServices(snapshot, filter);
  const isFiltered = matching !== snapshot.services;
  const matchingRefs = new Set(matching.map(({ id }) => `service:${id}`));
  const terms = termsOf(filter);
  const shown = all.filter(
    ({ ref, name, replicas }) =>
      !isFiltered ||
      calls.some(({ from, to }) => from?.ref === ref || to?.ref === ref) ||
      (replicas ? matchingRefs.has(ref) : terms.some((term) => name.toLowerCase().includes(term))),
  );
  const builder = new GroupBuilder(shown, snapshot);
  const connections = snapshot.network?.connections ?? [];
  // A success or failure that says nothing about the present tasks counts as idle.
  const statusBetween = (
    from: WorkloadInfo | null,
    to: WorkloadInfo | null,
    connection: ConnectionView,
  ): LinkStatus => {
    const rawStatus = statusOf(connection, snapshot.now, earlyCallOn(snapshot, connection.key));
    const isStaleFailure =
      rawStatus === 'failing' &&
      (isSuperseded(connection, connections, snapshot.now) || isFailureOfReplacedTasks(connection, snapshot));
    const isStaleSuccess =
      rawStatus === 'ok' && (from?.running === 0 || to?.running === 0 || isAbandonedByNewTasks(connection, snapshot));
    return isStaleFailure || isStaleSuccess ? 'idle' : rawStatus;
  };
  // Each published port gets a link from the clients. The supplied registry serves only the nodes.
  for (const workload of shown.filter((one) => !isSuppliedRegistry(one)))
    for (const { published: port, protocol } of workload.ports) {
      if (protocol === 'sctp') continue;
      const toPort = connections.find(
        (candidate) =>
          candidate.from === null &&
          candidate.target.port === port &&
          candidate.target.protocol === protocol &&
          isServedBy(candidate, workload, all),
      );
      const connection = toPort && (workload.replicas ? toPort : restrictToOwnHost(toPort, workload));
      const status = connection ? statusBetween(null, workload, connection) : 'unused';
      builder.link(null, workload, { target: { port, protocol }, connection: connection ?? null, status });
    }
  // Inferred calls are linked first and keep their connections, so that traffic neither adds an arrow nor moves one.
  const unlinked = new Set(connections);
  for (const inferred of snapshot.inferredCalls ?? []) {
    const [from, to] = [inferred.from, inferred.to].map((id) => findWorkload(all, { kind: 'service', id }));
    if (!from || !to || from === to) continue;
    const connection = connections.find((one) => belongsToInferredCall(inferred, one)) ?? null;
    if (connection) unlinked.delete(connection);
    let status: LinkStatus = 'off';
    if (!inferred.isOff) status = connection ? statusBetween(from, to, connection) : 'expected';
    builder.link(from, to, { target: { port: inferred.port, protocol: 'tcp' }, connection, status, inferred });
  }
  // The same holds for the targets in a proxy's configuration.
  for (const { from, to, port } of configuredCallsOf(all, snapshot))
    builder.link(from, to, {
      target: { port, protocol: 'tcp' },
      connection: null,
      status: 'expected',
      isConfigured: true,
    });
  // The remaining connections between workloads get links of their own.
  for (const connection of unlinked) {
    const from = connection.from && findWorkload(all, connection.from);
    if (!from || calls.some((call) => connectionMatchesCall(connection, call))) continue;
    const to =
      (connection.to && findWorkload(all, connection.to)) ??
      resolveDialledHost(from, connection.target.host, all, snapshot);
    const status = statusBetween(from, to, connection);
    if (to && noLongerShareNetwork(connection, from, to, networks)) continue;
    if (to !== from && (to || status !== 'idle'))
      builder.link(from, to, { target: connection.target, connection, status });
  }
  // A followed request's calls are linked in the same order at each step, whether or not they have been made, so
  // nothing moves.
  const drawn = calls.map((call) => {
    const connection = connections.find((one) => connectionMatchesCall(one, call)) ?? null;
    const status = connection ? statusBetween(call.from, call.to, connection) : 'expected';
    return builder.call(call, { target: call.exchange.flow.target, connection, status });
  });
  // A network without members gets a placeholder.
  if (!isFiltered)
    for (const { id, stack } of networks.values())
      if (!all.some((workload) => workload.networks.includes(id)))
        builder.groupOf(stack).boxes.set(id, { id, kind: 'vacancy', network: id });
  return { groups: [...builder.groups.values()], networks, shown, isFiltered, calls: drawn };
}

function connectionMatchesCall({ from, target }: ConnectionView, call: Call): boolean {
  const { host, port, protocol } = call.exchange.flow.target;
  if (!from || call.exchange.kind === 'lookup' || call.from?.ref !== `${from.kind}:${from.id}`) return false;
  return target.host === host && target.port === port && target.protocol === protocol;
}

const hasFailedLast = ({ lastFailure, lastSuccessAt }: ConnectionView): boolean =>
  (lastFailure?.at ?? -1) >= (lastSuccessAt ?? 0);

/** Returns true if the latest request succeeded over a swarm network, and its ends no longer share any. */
function noLongerShareNetwork(
  connection: ConnectionView,
  from: WorkloadInfo,
  to: WorkloadInfo,
  networks: Diagram['networks'],
): boolean {
  if (hasFailedLast(connection) || shareNetwork(from, to)) return false;
  return [...networks.values()].some(({ name, subnet }) => name === connection.network && subnet !== '');
}

const belongsToInferredCall = ({ from, host, port }: InferredCall, { from: caller, target }: ConnectionView): boolean =>
  caller?.id === from && target.port === port && target.host.toLowerCase() === host.toLowerCase();

function findWorkload(
  all: readonly WorkloadInfo[],
  { kind, id }: Pick<Workload, 'kind' | 'id'>,
): WorkloadInfo | undefined {
  return all.find(({ ref }) => ref === `${kind}:${id}`);
}

/**
 * Returns true if the requests to a published port count for this workload. Containers on different nodes can publish
 * the same port, so they count for the one that answered last. If that is gone, they count only after a later failure.
 */
function isServedBy(connection: ConnectionView, workload: WorkloadInfo, all: readonly WorkloadInfo[]): boolean {
  const { to } = connection;
  const reached = to && findWorkload(all, to);
  return reached ? reached === workload : !to || hasFailedLast(connection);
}

/** Drops the failures on other hosts: a connection covers a port of all hosts, but a container has only one. */
function restrictToOwnHost(connection: ConnectionView, { nodes }: WorkloadInfo): ConnectionView | undefined {
  const { to, failures = [] } = connection;
  if (failures.length === 0 || failures.some(({ via }) => !via || nodes.includes(via))) return connection;
  return to ? { ...connection, failed: 0, lastFailure: null, failures: [] } : undefined;
}

const CLIENTS: Box = { id: 'clients', kind: 'clients' };

class GroupBuilder {
  readonly groups = new Map<string | null, Group>();
  private readonly shown: ReadonlySet<WorkloadInfo>;
  private readonly snapshot: Snapshot;

  constructor(shown: readonly WorkloadInfo[], snapshot: Snapshot) {
    this.snapshot = snapshot;
    this.shown = new Set(shown);
    const ordered = registriesLast(shown);
    for (const { stack } of ordered) this.groupOf(stack);
    // Lists the voting front end first, then workloads with published ports, because the layout favours the first box.
    const rank = (workload: WorkloadInfo): number => {
      if (workload.takesVotes) return 0;
      return workload.ports.length > 0 ? 1 : 2;
    };
    for (const workload of ordered.toSorted((a, b) => rank(a) - rank(b)))
      this.groupOf(workload.stack).boxes.set(workload.ref, { id: workload.ref, kind: 'workload', workload });
  }

  groupOf(stack: string | null): Group {
    const group = this.groups.get(stack) ?? { id: `stack ${stack ?? ''}`, stack, boxes: new Map(), links: new Map() };
    this.groups.set(stack, group);
    return group;
  }

  /** Adds a port to a link, in the group of its target or else of its caller. Does nothing if neither is shown. */
  link(from: WorkloadInfo | null, to: WorkloadInfo | null, port: LinkPort): void {
    const home = [to, from].find((workload) => workload && this.shown.has(workload));
    if (!home) return;
    const { connection } = port;
    const isExternal = connection?.to === null && connection.succeeded > 0;
    this.join(this.groupOf(home.stack), from, to, port, { host: connection?.target.host ?? '', isExternal });
  }

  /** Adds a call of the followed request. A DNS lookup or a call to itself stays at one box. */
  call(call: Call, port: LinkPort): DrawnCall {
    const { from, to, exchange } = call;
    const isLookup = exchange.kind === 'lookup';
    const group = this.groupOf((isLookup ? from : (to ?? from))?.stack ?? null);
    if (isLookup || (from && from === to)) {
      const box = from?.ref ?? CLIENTS.id;
      if (!from) group.boxes.set(box, CLIENTS);
      return { ...call, group: group.id, fromBox: box, toBox: box, link: null };
    }
    const address = { host: exchange.flow.target.host, isExternal: exchange.ended?.failure === null };
    const { id, fromBox, toBox } = this.join(group, from, to, port, address);
    return { ...call, group: group.id, fromBox, toBox, link: id };
  }

  private isSplit(from: WorkloadInfo | null, to: WorkloadInfo | null): boolean {
    if (!from?.nodes.length || !to?.nodes.length) return false;
    return from.nodes.every((one) => to.nodes.every((other) => cutPeers(this.snapshot.links, one).has(other)));
  }

  /** Finds or creates the link, and adds the port. An end that has no box in the group gets a stand-in. */
  private join(
    { id: groupId, boxes, links }: Group,
    from: WorkloadInfo | null,
    to: WorkloadInfo | null,
    port: LinkPort,
    { host, isExternal }: { host: string; isExternal: boolean },
  ): Link {
    const place = (box: Box): string => {
      if (!boxes.has(box.id)) boxes.set(box.id, box);
      return box.id;
    };
    const fromBox = place(from ? { id: from.ref, kind: 'reference', workload: from, isCaller: true } : CLIENTS);
    const toBox = place(
      to
        ? { id: to.ref, kind: 'reference', workload: to, isCaller: false }
        : { id: `address:${host}`, kind: 'address', host, isExternal },
    );
    const id = `${groupId} ${fromBox}>${toBox}`;
    const known = links.get(id) ?? { id, from, to, fromBox, toBox, isSplit: this.isSplit(from, to), ports: [] };
    const early = port.connection ? earlyCallOn(this.snapshot, port.connection.key) : undefined;
    const link = { ...known, ports: withPort(known.ports, { ...port, early }) };
    links.set(id, link);
    return link;
  }
}

/** Adds a port in the order of status. Ports that are only configured give way to any other. */
function withPort(known: readonly LinkPort[], port: LinkPort): LinkPort[] {
  const ports = [...known, port].sort(byStatus);
  const others = ports.filter(({ isConfigured }) => !isConfigured);
  return others.length > 0 ? others : ports;
}

/** A diagram with more workloads can be zoomed, and its stacks can be collapsed. */
const LARGE_DIAGRAM_THRESHOLD = 30;

export const isLarge = ({ shown }: Diagram): boolean => shown.length > LARGE_DIAGRAM_THRESHOLD;

/** Returns true if the workloads differ in their networks. Otherwise network marks on the boxes would say nothing. */
export const needsNetworkMarks = ({ shown }: Diagram): boolean =>
  new Set(shown.map(({ networks }) => networks.toSorted().join())).size > 1;

export const linksOf = ({ groups }: Diagram): Link[] => groups.flatMap(({ links }) => [...links.values()]);

export const worstPort = ({ ports }: Link): LinkPort => ports[0]!;

export const inferredCallsOf = ({ ports }: Link): InferredCall[] => ports.flatMap(({ inferred }) => inferred ?? []);

export const isInferred = ({ ports }: Link): boolean =>
  ports.some(({ inferred, isConfigured }) => inferred || isConfigured);

export const carriesConnection = ({ ports }: Link, key: string): boolean =>
  ports.some(({ connection }) => connection?.key === key);

export const membersOf = ({ boxes }: Group): WorkloadInfo[] =>
  [...boxes.values()].flatMap((box) => (box.kind === 'workload' ? box.workload : []));
