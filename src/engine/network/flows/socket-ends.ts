/** Names the containers and processes at the two ends of a flow. */
import type { SocketEnd } from '../../../protocol/sockets.ts';
import { type Container, SERVICE_ID } from '../../runtime/container.ts';
import { askerOf } from '../../runtime/process-context.ts';
import type { Sandbox } from '../node-state.ts';
import type { Hosts } from './failed-requests.ts';
import type { Flow } from './flow-state.ts';

export function socketEndOf(machine: string, { id, taskId, config: { name, labels } }: Container): SocketEnd {
  const service = labels[SERVICE_ID];
  const workload: SocketEnd['workload'] =
    taskId !== null && service
      ? { kind: 'service', id: service, name: labels['com.docker.swarm.service.name'] ?? name }
      : { kind: 'container', id, name };
  return { id, task: taskId, container: name, machine, workload };
}

/** Returns the container that accepted the flow, even if it has gone since. Null for a container's call to itself. */
export function serverOf({ ends, acceptedBy }: Flow): SocketEnd | null {
  return ends?.to && acceptedBy ? { ...ends.to, id: acceptedBy.container, task: acceptedBy.task } : null;
}

/** Returns the interface by which a container's flow left it. */
export function exitOf({ origin, local }: Flow, hosts: Pick<Hosts, 'node'>): Sandbox['interfaces'][number] | undefined {
  if (origin.kind !== 'container') return undefined;
  const { interfaces = [] } = hosts.node(origin.machine).sandboxOf(origin.container) ?? {};
  return interfaces.find(({ kind, address }) => kind !== 'gateway' && address === local?.address);
}

/** Returns false for the flow of a health check or of `docker exec`, which says nothing about the container's program. */
export function isOfMainProcess({ origin, reply }: Flow, hosts: Hosts): boolean {
  const container = origin.kind === 'container' && hosts.container(origin.machine, origin.container);
  return Boolean(container && reply && askerOf(container, reply.token)?.token === null);
}
