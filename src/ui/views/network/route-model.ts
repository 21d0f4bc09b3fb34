/** Collects what the picture of a route shows: the nodes, their port, and the tasks that could answer. */

import { t } from '@lingui/core/macro';
import { containerName } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { EndpointView } from '../../../protocol/network-view.ts';
import type { MachineView, ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import { type Call, callsOf } from '../canvas/backends/calls.ts';
import { findList, isUnbalanced, type ListId, subjectOf } from '../canvas/backends/subject.ts';
import { type NodeCondition, nodeConditions } from '../canvas/node-condition.ts';
import { isOffOverlay, otherProblems } from '../canvas/node-problems.ts';
import { nodeStatus } from '../canvas/node-status.ts';
import { openPorts, unlistedPorts } from '../canvas/request/published-ports.ts';
import { conditionOn, type TaskCondition } from '../canvas/task-condition.ts';
import { type Shorten, shortener } from '../canvas/task-names.ts';
import { directCalls, formerRoute, reachedAddress } from './direct-calls.ts';

export interface DiagramTask {
  ref: ObjectRef;
  /** A long name has no stack prefix. */
  name: string;
  fullName: string;
  /** Its address on the picture's network. */
  address?: string;
  /** Its container no longer runs; it is shown because the request was sent to it. */
  isGone: boolean;
  condition: TaskCondition;
  /** Its stage in the current story, or that its node has been removed. */
  news?: string;
  /** Set for a caller or a story's task that could not answer. `isAttached` says that it sends on the picture's network. */
  guest?: { hueIndex: number; isAttached: boolean };
}

export interface DiagramNode {
  name: string;
  isLeader: boolean;
  isCandidate: boolean;
  conditions: NodeCondition[];
  /** Its other problems. */
  problems: string[];
  isOffOverlay: boolean;
  /** It has no power, or its daemon is stopped. */
  isDead: boolean;
  /** Null if the picture shows no port on this node. */
  port: 'open' | 'closed' | null;
  tasks: DiagramTask[];
}

export interface RouteModel {
  nodes: DiagramNode[];
  service: ServiceView | undefined;
  /** The container that sent the request, if one did. */
  client: string | null;
  /** The length of the longest name that stands beside the nodes. */
  longestCaption: number;
  /** The published port that the picture is about. Null for a request between containers. */
  port: number | null;
  /** The overlay network that joins the nodes. Null if the request uses none. */
  network: { name: string; isMesh: boolean } | null;
  /** The list of backends that the request has met. */
  list: ListId | null;
  /** The addresses that are registered under the service's name, if it has no virtual IP. */
  records: string[];
  calls: Call[];
  /** Set while the picture follows a story. `hasOthers`: it also shows tasks of other services. */
  subject?: { hasOthers: boolean };
  /** Set while a request is followed: the nodes' names and tasks' refs that must be shown, and the end that is outside the cluster. */
  story?: { required: ReadonlySet<string>; outside: 'client' | 'internet' | undefined };
}

/** `machines` are the nodes that pass the filter; those on the route are added. Without a route the picture shows `fallback`. */
export function routeModel(
  snapshot: Snapshot,
  machines: readonly MachineView[],
  route: Route | null,
  fallback: { service: ServiceView | undefined; port?: number; network?: string | null },
): RouteModel {
  const reached = route && (formerRoute(snapshot, route) ?? route);
  const service = reached ? reached.service : fallback.service;
  const usesPort = route?.via === 'mesh' || route?.via === 'host-port' || route?.via === 'port';
  const port = route ? (usesPort && route.flow.target.port) || null : (fallback.port ?? null);
  const network = networkOf(snapshot, route, service, port, fallback.network);
  const open = openPorts(snapshot.network);
  const candidates = new Map<string, EndpointView[]>();
  const shorten = shortener(snapshot.services);
  const chosen = route?.task;
  for (const endpoint of snapshot.network?.endpoints ?? []) {
    const isCandidate = service
      ? endpoint.service === service.id
      : endpoint.ports.some((one) => one.published === port);
    if (!isCandidate && !(endpoint.machine === chosen?.machine && refOf(endpoint) === chosen.ref)) continue;
    if (!candidates.get(endpoint.machine)?.push(endpoint)) candidates.set(endpoint.machine, [endpoint]);
  }
  const shown = new Set([
    ...machines.map(({ name }) => name),
    route?.entry,
    chosen?.machine,
    route?.retry?.lost.task?.machine,
  ]);
  const nodes = snapshot.machines
    .filter(({ name }) => shown.has(name))
    .map((machine): DiagramNode => {
      const isBlocked = machine.closedPorts.some((one) => one.port === port && one.protocol === 'tcp');
      const isOpen = machine.power && !isBlocked && open.get(machine.name)?.some((one) => one.port === port);
      const isManager = machine.raft !== null || machine.isLeader;
      const tone = isManager && nodeStatus(machine, nodeOfMachine(snapshot, machine.name), snapshot).tone;
      let tasks: DiagramTask[] | undefined;
      return {
        name: machine.name,
        isLeader: tone === 'leader',
        isCandidate: tone === 'candidate',
        conditions: nodeConditions(snapshot, machine),
        problems: otherProblems(snapshot, machine),
        isOffOverlay: isOffOverlay(snapshot, machine),
        isDead: !machine.power || machine.daemon === 'stopped',
        port: port === null ? null : isOpen ? 'open' : 'closed',
        // The picture has room for a dozen nodes, so the tasks of the others are never named and sorted.
        get tasks() {
          tasks ??= tasksOn(snapshot, machine, candidates.get(machine.name) ?? [], reached, shorten, network?.name);
          return tasks;
        },
      };
    });
  const origin = route?.flow.origin;
  const client = origin?.kind === 'container' ? shorten(containerName(snapshot, origin.container)) : null;
  const captions = [client, client && route?.flow.target.host, network?.name, service && shorten(service.name)];
  const longestCaption = Math.max(...captions.map((name) => name?.length ?? 0));
  const overlay = snapshot.network?.overlays.find(
    (one) =>
      one.name === network?.name &&
      (route ? one.machine === route.entry : nodes.some((node) => node.name === one.machine && !node.isOffOverlay)),
  );
  const list =
    service && overlay && route?.via !== 'direct'
      ? findList(snapshot, subjectOf({ ...overlay, name: service.name }))
      : null;
  const registered = service && network && isUnbalanced(snapshot, service.id) ? [...candidates.values()].flat() : [];
  const records = registered.flatMap((one) => (one.binding === 'enabled' && addressOn(one, network?.name)) || []);
  const calls = service && route?.via === 'direct' ? directCalls(snapshot, service.name) : callsOf(snapshot);
  return { nodes, service, client, longestCaption, port, network, list, records, calls };
}

export const addressOn = ({ interfaces }: EndpointView, network?: string): string | undefined =>
  interfaces.find(({ networkName }) => networkName === network)?.address;

const refOf = ({ task, container }: EndpointView): ObjectRef => (task ? `task:${task}` : `container:${container}`);
const compareNames = new Intl.Collator('en', { numeric: true }).compare;

function tasksOn(
  snapshot: Snapshot,
  machine: MachineView,
  endpoints: readonly EndpointView[],
  route: Route | null,
  shorten: Shorten,
  network?: string,
): DiagramTask[] {
  const names = (fullName: string): Pick<DiagramTask, 'name' | 'fullName'> => ({ name: shorten(fullName), fullName });
  const isRemoved = snapshot.nodes.length > 0 && !nodeOfMachine(snapshot, machine.name);
  const tasks = (machine.power ? endpoints : []).map(
    (endpoint): DiagramTask => ({
      ref: refOf(endpoint),
      ...names(withoutIds(endpoint.name)),
      address: addressOn(endpoint, network),
      isGone: false,
      condition: conditionOn(machine.name, refOf(endpoint), snapshot),
      ...(isRemoved && endpoint.task !== null && { news: t`old container` }),
    }),
  );
  for (const chosen of [route?.task, route?.retry?.lost.task])
    if (chosen?.machine === machine.name && !tasks.some(({ ref }) => ref === chosen.ref))
      tasks.push({
        ref: chosen.ref,
        ...names(chosen.name),
        address: chosen === route?.task ? reachedAddress(route) : undefined,
        isGone: true,
        condition: conditionOn(machine.name, chosen.ref, snapshot),
      });
  return tasks.sort((a, b) => compareNames(a.name, b.name));
}

function networkOf(
  snapshot: Snapshot,
  route: Route | null,
  service: ServiceView | undefined,
  port: number | null,
  fallback?: string | null,
): RouteModel['network'] {
  const overlays = snapshot.network?.overlays ?? [];
  const isMesh =
    route?.via === 'mesh' ||
    unlistedPorts(snapshot).some((one) => one.port === port) ||
    service?.ports.some((one) => one.published === port && one.mode === 'ingress');
  if (isMesh) return { name: overlays.find(({ ingress }) => ingress)?.name ?? 'ingress', isMesh: true };
  const own = overlays.find((one) => port === null && service?.networks?.some(({ id }) => id === one.network));
  const name = route ? (route.attempt.find(({ network }) => network !== undefined)?.network ?? fallback) : own?.name;
  return name && overlays.some((overlay) => overlay.name === name) ? { name, isMesh: false } : null;
}
