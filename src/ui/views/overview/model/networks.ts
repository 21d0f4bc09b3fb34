/** The overlay networks, the nodes that are on them, and each node's published ports. */
import { isOutOfContact } from '../../../../diagnosis/facts/actual-state.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { openHostPorts } from '../../../state/host-ports.ts';
import { nodeWithId } from '../../../state/rows.ts';
import { shortNames } from '../../canvas/short-names.ts';
import type { Tile } from '../../parts/tile.ts';

export interface NetworkModel {
  id: string;
  name: string;
  /** Without its stack's prefix. */
  label: string;
  isEncrypted?: true;
  /** Selects its colour. */
  position: number | 'ingress';
}

export interface Ports {
  ports: number[];
  /** Those of `ports` that are published in host mode and bypass the routing mesh. */
  hostPorts: number[];
  /** The swarm publishes these, but this node, which cannot reach a leader, has no load balancer for them. */
  lackingPorts: number[];
}

/** Every node is on the ingress network. It joins another only while it has a container there. */
export function isOn(
  { id, position }: NetworkModel,
  host: MachineView,
  tiles: readonly Tile[],
  snapshot: Snapshot,
): boolean {
  if (!host.power) return false;
  if (position === 'ingress' || tiles.some(({ networks }) => networks.includes(id))) return true;
  return snapshot.network?.overlays.some(({ machine, network }) => machine === host.name && network === id) ?? false;
}

export function portsOf(machine: MachineView, snapshot: Snapshot): Ports {
  const { services, network, tasks } = snapshot;
  const isReported = machine.known === 'node';
  // Whether a real node that is Down still listens is unknown.
  if (isReported && nodeWithId(snapshot, machine.nodeId)?.state === 'down')
    return { ports: [], hostPorts: [], lackingPorts: [] };
  const isMember =
    machine.swarm !== 'locked' && machine.role !== null && nodeWithId(snapshot, machine.nodeId) !== undefined;
  // A node that cannot reach a leader keeps only the ports in its own load balancer.
  const isBehind = machine.power && isOutOfContact(machine, snapshot);
  const isHere = (row: { machine: string }): boolean => row.machine === machine.name;
  const listed = isMember ? services.flatMap(({ ports }) => ports.filter(({ mode }) => mode === 'ingress')) : [];
  const mesh = [
    ...(isBehind ? [] : listed),
    // The routing mesh keeps working when no manager is left to list the services.
    ...(network?.balancers.filter(isHere).flatMap(({ ports }) => ports) ?? []),
  ];
  const own = isReported
    ? tasks.flatMap((task) => (task.machine === machine.name ? openHostPorts(task, machine) : []))
    : (network?.endpoints.filter(isHere) ?? []).flatMap(({ ports }) => ports.filter(({ mode }) => mode === 'host'));
  const ports = new Set([...mesh, ...own].map(({ published }) => published).filter((port) => port > 0));
  const sorted = [...ports].sort((a, b) => a - b);
  const hostPorts = sorted.filter((port) => !mesh.some(({ published }) => published === port));
  const lacking = listed.map(({ published }) => published).filter((port) => port > 0 && !ports.has(port));
  return { ports: sorted, hostPorts, lackingPorts: [...new Set(lacking)] };
}

export function networksOf({ networks = [], network, machines }: Snapshot): NetworkModel[] {
  const known = new Map<string, { name: string; ingress: boolean; isOverlay: boolean }>();
  for (const { id, name, ingress, driver } of networks)
    known.set(id, { name, ingress, isOverlay: driver === 'overlay' });
  for (const { network: id, name, ingress } of network?.overlays ?? [])
    known.set(id, { name, ingress, isOverlay: true });
  const all = [...known].map(([id, facts]) => ({ id, ...facts }));
  const stacks = new Map(networks.map(({ id, stack }) => [id, stack]));
  const drawn = all.filter(({ ingress, isOverlay }) => ingress || isOverlay);
  // Without a manager, only the containers' names tell a network's stack. A longer label would move the nodes.
  const stackByName = (name: string): string | null => {
    const [stack] = name.split('_');
    const isInStack = machines.some(({ containers }) => containers.some((one) => one.name.startsWith(`${stack}_`)));
    return isInStack ? stack! : null;
  };
  const labels = shortNames(
    drawn.map(({ id, name }) => ({ id, name, stack: stacks.has(id) ? (stacks.get(id) ?? null) : stackByName(name) })),
  );
  const isEncrypted = (id: string): boolean =>
    networks.some((one) => one.id === id && one.encrypted) ||
    (network?.overlays ?? []).some((one) => one.network === id && one.encrypted);
  const named = (id: string, name: string): Omit<NetworkModel, 'position'> => ({
    id,
    name,
    label: labels.get(id) ?? name,
    ...(isEncrypted(id) && { isEncrypted: true }),
  });
  return [
    ...all
      .filter(({ ingress }) => !ingress)
      .flatMap(({ id, name, isOverlay }, position) => (isOverlay ? [{ ...named(id, name), position }] : [])),
    ...all
      .filter(({ ingress }) => ingress)
      .map(({ id, name }) => ({ ...named(id, name), position: 'ingress' as const })),
  ];
}
