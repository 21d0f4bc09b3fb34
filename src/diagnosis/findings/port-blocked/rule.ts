/** A firewall blocks a port that Swarm or a service needs. That is the managers' port, gossip's or a published one. */
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { MachineView, ServiceView } from '../../../protocol/snapshot.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { isWanted, type TaskIndex } from '../../facts/situation/task-index.ts';
import { droppedPorts } from '../dropped-ports.ts';
import { faultRule } from '../rule.ts';

export const portBlocked = faultRule<'port-blocked'>((machine, { snapshot, tasks, nodeWithId }) =>
  droppedPorts(machine, snapshot.machines).flatMap(({ port, protocol, by, from }, _index, dropped) => {
    const carries = machine.nodeId && trafficOn(port, protocol, machine, snapshot.services, tasks);
    if (!carries) return [];
    const key = `${port}/${protocol}`;
    const otherProtocolRule = dropped.find(
      (one) => one.port === port && one.protocol !== protocol && one.from?.join() === from?.join(),
    );
    // Gossip uses both TCP and UDP. `also` names the other protocol if it is blocked for the same senders.
    const also = carries === 'gossip' && otherProtocolRule?.protocol;
    const isJoining = carries === 'management' && !machine.raft && nodeWithId(machine.nodeId)?.manager === null;
    const figures = {
      port,
      protocol,
      carries,
      ...(also && { also }),
      ...(isJoining && { isJoining }),
      ...(by && { by }),
      ...(from && { from }),
    };
    return { fault: `port-close ${key}`, key, figures };
  }),
);

/** Returns the kind of traffic that this host needs the port for, or null if blocking it does no harm. */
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
