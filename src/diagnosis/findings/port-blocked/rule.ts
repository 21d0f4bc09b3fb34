/** A node's firewall drops a port that the managers, gossip or a published service needs. */
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { MachineView, ServiceView } from '../../../protocol/snapshot.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { isWanted, type TaskIndex } from '../../facts/situation/task-index.ts';
import { droppedPorts } from '../dropped-ports.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const portBlocked: Rule<'port-blocked'> = {
  needs: 'simulator',
  find: ({ snapshot, faultyMachines, history, tasks }) =>
    faultyMachines.flatMap((machine) =>
      droppedPorts(machine, snapshot.machines).flatMap(({ port, protocol, by, from }) => {
        const carries = machine.nodeId && trafficOn(port, protocol, machine, snapshot.services, tasks);
        if (!carries) return [];
        const key = `${port}/${protocol}`;
        const since = history.nodes.machines.get(machine.name)?.faults.get(`port-close ${key}`);
        return {
          severity: 'problem',
          subject: machineSubject(machine),
          key,
          since,
          causes: [since],
          figures: { port, protocol, carries, ...(by && { by }), ...(from && { from }) },
        };
      }),
    ),
};

function trafficOn(
  port: number,
  protocol: 'tcp' | 'udp',
  { role, nodeId }: MachineView,
  services: readonly ServiceView[],
  tasks: TaskIndex,
): FindingFigures['port-blocked']['carries'] | null {
  if (port === MANAGER_PORT) return protocol === 'tcp' && role === 'manager' ? 'management' : null;
  if (port === GOSSIP_PORT) return 'gossip';
  const hasTask = (service: string): boolean =>
    tasks.on(nodeId ?? '').some((task) => task.serviceId === service && isWanted(task));
  const isPublished = services.some(({ id, ports }) =>
    ports.some((one) => one.published === port && one.protocol === protocol && (one.mode !== 'host' || hasTask(id))),
  );
  return isPublished ? 'published' : null;
}
