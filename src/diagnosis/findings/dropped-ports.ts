/** Lists the ports that a host's firewall closes to those who need them. */
import type { ClosedPort } from '../../protocol/firewall.ts';
import type { MachineView } from '../../protocol/snapshot.ts';
import { GOSSIP_PORT, MANAGER_PORT, VXLAN_PORT } from '../../protocol/swarm-ports.ts';

/** `from` is absent if the port is closed to all the swarm's other nodes. */
export type DroppedPort = ClosedPort & { from?: string[] };

/** The swarm's own ports are needed by its nodes, and any other by the clients. */
export function droppedPorts(machine: MachineView, machines: readonly MachineView[]): DroppedPort[] {
  const { closedPorts, filteredPorts, dataPathPort = VXLAN_PORT } = machine;
  if (!filteredPorts) return closedPorts;
  const peers = machines.filter((other) => other.nodeId && other !== machine).map(({ name }) => name);
  const filtered = filteredPorts.flatMap(({ hosts, clients, ...closed }): DroppedPort | [] => {
    if (![MANAGER_PORT, GOSSIP_PORT, dataPathPort].includes(closed.port))
      return clients ? { ...closed, from: [clients] } : [];
    const from = peers.filter((name) => hosts.includes(name));
    if (from.length === 0) return [];
    return from.length === peers.length ? closed : { ...closed, from };
  });
  return [...closedPorts, ...filtered];
}
