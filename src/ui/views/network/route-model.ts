/** Collects what the picture of a route shows: the nodes, their port, and the tasks that could answer. */
import type { ObjectRef } from '../../../protocol/events.ts';
import type { MachineView, ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { nodeProblem, withoutIds } from './names.ts';
import { openPorts } from './published-ports.ts';
import type { Route } from './route.ts';

export interface DiagramTask {
  ref: ObjectRef;
  name: string;
  /** Its container no longer runs; it is shown because the request was sent to it. */
  isGone: boolean;
}

export interface DiagramNode {
  name: string;
  problem: string;
  isUp: boolean;
  /** Null if the picture shows no port on this node. */
  port: 'open' | 'closed' | null;
  tasks: DiagramTask[];
}

export interface RouteModel {
  nodes: DiagramNode[];
  service: ServiceView | undefined;
  /** The published port that the picture is about. Null for a request between containers. */
  port: number | null;
  /** The overlay network that joins the nodes. Null if the request uses none. */
  network: { name: string; isMesh: boolean } | null;
}

/** `machines` are the nodes that pass the filter; those on the route are added. Without a route the picture shows `fallback`. */
export function routeModel(
  snapshot: Snapshot,
  machines: readonly MachineView[],
  route: Route | null,
  fallback: { service: ServiceView | undefined; port?: number },
): RouteModel {
  const service = route ? route.service : fallback.service;
  const usesPort = route?.via === 'mesh' || route?.via === 'host-port' || route?.via === 'port';
  const port = route ? (usesPort && route.flow.target.port) || null : (fallback.port ?? null);
  const open = openPorts(snapshot.network);
  const tasks = new Map<string, DiagramTask[]>();
  const add = (node: string, task: DiagramTask) => tasks.set(node, [...(tasks.get(node) ?? []), task]);
  const powered = new Set(snapshot.machines.filter(({ power }) => power).map(({ name }) => name));
  for (const endpoint of snapshot.network?.endpoints ?? []) {
    const ref: ObjectRef = endpoint.task ? `task:${endpoint.task}` : `container:${endpoint.container}`;
    const isCandidate = service
      ? endpoint.service === service.id
      : endpoint.ports.some((one) => one.published === port);
    if (powered.has(endpoint.machine) && (isCandidate || ref === route?.task?.ref))
      add(endpoint.machine, { ref, name: withoutIds(endpoint.name), isGone: false });
  }
  const chosen = route?.task;
  if (chosen?.machine && !tasks.get(chosen.machine)?.some(({ ref }) => ref === chosen.ref))
    add(chosen.machine, { ref: chosen.ref, name: chosen.name, isGone: true });
  const shown = new Set([...machines.map(({ name }) => name), route?.entry, chosen?.machine]);
  const nodes = snapshot.machines
    .filter(({ name }) => shown.has(name))
    .map((machine): DiagramNode => {
      const isOpen = machine.power && open.get(machine.name)?.some((one) => one.port === port);
      return {
        name: machine.name,
        problem: nodeProblem(snapshot, machine),
        isUp: machine.power,
        port: port === null ? null : isOpen ? 'open' : 'closed',
        tasks: (tasks.get(machine.name) ?? []).sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
      };
    });
  return { nodes, service, port, network: networkOf(snapshot, route, service, port) };
}

function networkOf(
  snapshot: Snapshot,
  route: Route | null,
  service: ServiceView | undefined,
  port: number | null,
): RouteModel['network'] {
  const overlays = snapshot.network?.overlays ?? [];
  const isMesh =
    route?.via === 'mesh' || service?.ports.some((one) => one.published === port && one.mode === 'ingress');
  if (isMesh) return { name: overlays.find(({ ingress }) => ingress)?.name ?? 'ingress', isMesh: true };
  const name = route?.attempt.find(({ network }) => network !== undefined)?.network;
  return name !== undefined && overlays.some((overlay) => overlay.name === name) ? { name, isMesh: false } : null;
}
