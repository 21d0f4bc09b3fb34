/** Describes a node with its tasks, the networks that it is on and the ports that it publishes. */

import { isOutOfContact } from '../../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../../diagnosis/assessment/known.ts';
import { isRegistryImage } from '../../../../images/kinds/image-kind.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { isSuppliedRegistry } from '../../../../stacks/clients/service-roles.ts';
import { openHostPorts } from '../../../state/host-ports.ts';
import { machineNamed, nodeOfMachine, nodeWithId } from '../../../state/rows.ts';
import { isOffOverlay } from '../../shared/node-problems.ts';
import { isAlive } from '../../shared/node-status.ts';
import type { NetworkModel } from '../columns/networks.ts';
import type { ColumnNode, ColumnPlan } from '../columns/plan.ts';
import type { Tile } from '../tile.ts';

interface Ports {
  /** Ascending, with a registry's last, so that a narrow card names an application's. */
  ports: number[];
  /** Those of `ports` that are published in host mode and bypass the routing mesh. */
  hostPorts: number[];
  /** The swarm publishes these, but this node, which cannot reach a leader, has no load balancer for them. */
  lackingPorts: number[];
  /** Those of the supplied registry, which get a label only while the shown request connects to them. */
  unlabelledPorts?: number[];
}

export interface WiredNode extends ColumnNode, Ports {
  address: string;
  isInSwarm: boolean;
  /** Clients can reach it. */
  isReachable: boolean;
  /** Its overlay traffic can reach most other nodes. */
  isConnected: boolean;
  /** The TCP ports that its firewall closes. */
  blockedPorts: number[];
  tiles: Tile[];
  /** The ids of the networks that it is on. */
  networks: string[];
  /** The ports to which the shown request connects on this node, published or not. */
  dialledPorts?: number[];
}

export function wiredNode(column: ColumnNode, tiles: Tile[], plan: ColumnPlan, snapshot: Snapshot): WiredNode {
  const machine = machineNamed(snapshot, column.name)!;
  const { name, address, power, swarm, cable } = machine;
  const isInSwarm = swarm !== 'inactive' || (!power && nodeOfMachine(snapshot, name) !== undefined);
  return {
    ...column,
    address,
    isInSwarm,
    isReachable: isAlive(machine) && cable,
    // Overlay networks still work within each side of a partition, so its cut links are ignored.
    isConnected: !isOffOverlay(plan.islands.length > 0 ? { ...snapshot, links: [] } : snapshot, machine),
    blockedPorts: machine.closedPorts.flatMap(({ port, protocol }) => (protocol === 'tcp' ? port : [])),
    tiles,
    networks: plan.networks.flatMap((one) => (isInSwarm && isOnNetwork(one, machine, tiles, snapshot) ? one.id : [])),
    ...portsOf(machine, snapshot),
  };
}

/** Every node is on the ingress network. It joins another only while it has a container there. */
function isOnNetwork(
  { id, position }: NetworkModel,
  host: MachineView,
  tiles: readonly Tile[],
  snapshot: Snapshot,
): boolean {
  if (!host.power) return false;
  if (position === 'ingress' || tiles.some(({ networks }) => networks.includes(id))) return true;
  return snapshot.network?.overlays.some(({ machine, network }) => machine === host.name && network === id) ?? false;
}

/** Returns the ports on which a node listens: those of the routing mesh, and those of its tasks in host mode. */
function portsOf(machine: MachineView, snapshot: Snapshot): Ports {
  const { services, network, tasks } = snapshot;
  const isInferred = hostFacts(machine).containers === 'unknown';
  // Whether an unknown host whose node is Down still listens is unknown.
  if (isInferred && nodeWithId(snapshot, machine.nodeId)?.state === 'down')
    return { ports: [], hostPorts: [], lackingPorts: [] };
  const isMember =
    machine.swarm !== 'locked' && machine.role !== null && nodeWithId(snapshot, machine.nodeId) !== undefined;
  // A node that cannot reach a leader keeps only the ports in its own load balancer.
  const isBehind = machine.power && isOutOfContact(machine, snapshot);
  const isHere = (row: { machine: string }): boolean => row.machine === machine.name;
  const swarmPorts = isMember ? services.flatMap(({ ports }) => ports.filter(({ mode }) => mode === 'ingress')) : [];
  const meshPorts = [
    ...(isBehind ? [] : swarmPorts),
    // The routing mesh keeps working when no manager is left to list the services.
    ...(network?.balancers.filter(isHere).flatMap(({ ports }) => ports) ?? []),
  ];
  const hostModePorts = isInferred
    ? tasks.flatMap((task) => (task.machine === machine.name ? openHostPorts(task, machine) : []))
    : (network?.endpoints.filter(isHere) ?? []).flatMap(({ ports }) => ports.filter(({ mode }) => mode === 'host'));
  const ports = new Set([...meshPorts, ...hostModePorts].map(({ published }) => published).filter((port) => port > 0));
  const ofRegistry = new Set(
    services.flatMap((service) =>
      isRegistryImage(service.image) ? service.ports.map(({ published }) => published) : [],
    ),
  );
  const sorted = [...ports].sort((a, b) => Number(ofRegistry.has(a)) - Number(ofRegistry.has(b)) || a - b);
  const hostPorts = sorted.filter((port) => !meshPorts.some(({ published }) => published === port));
  const lacking = swarmPorts.map(({ published }) => published).filter((port) => port > 0 && !ports.has(port));
  const unlabelledPorts = services
    .filter(isSuppliedRegistry)
    .flatMap(({ ports }) => ports.map(({ published }) => published));
  return { ports: sorted, hostPorts, lackingPorts: [...new Set(lacking)], unlabelledPorts };
}
