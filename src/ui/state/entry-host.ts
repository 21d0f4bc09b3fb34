/** Chooses the host that a form or button addresses by default. It is a node of the swarm, whatever the hosts' order. */
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import { isLaptop } from '../../protocol/start.ts';
import { openHostPorts } from './host-ports.ts';

/** Returns the hosts that are in the swarm or, while there is none, those that could be. It is never empty. */
export function swarmHosts(machines: readonly MachineView[]): readonly MachineView[] {
  const nodes = machines.filter(({ nodeId }) => nodeId);
  const others = nodes.length > 0 ? nodes : machines.filter((machine) => !isLaptop(machine));
  return others.length > 0 ? others : machines;
}

/**
 * Returns a host that accepts the published port: any working node for the routing mesh, and one with a task for a
 * host-mode port. If none does, it returns another, so that the user can watch the request fail.
 */
export function entryHost({ machines, tasks }: Pick<Snapshot, 'machines' | 'tasks'>, port?: number): string {
  const hosts = swarmHosts(machines);
  const working = hosts.filter(({ power, cable, daemon }) => power && cable && daemon === 'running');
  const withHostPort =
    port === undefined ? [] : tasks.filter(({ hostPorts }) => hostPorts?.some(({ published }) => published === port));
  const listening = working.find((host) =>
    withHostPort.some((task) => task.machine === host.name && openHostPorts(task, host).length > 0),
  );
  return (listening ?? working.find(({ swarm }) => swarm === 'active') ?? working[0] ?? hosts[0])?.name ?? '';
}
