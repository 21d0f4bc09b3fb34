/** Lets a fault hit another host, after a change has moved a service out of its way. */
import { writeFault } from '../../../protocol/fault-syntax.ts';
import type { Answer, Circumstances } from '../../../protocol/what-if.ts';

/** Returns the lines of the action's fault on this host, unless the action or the host does not allow that. */
export function linesHitting(target: string | undefined, { fault, hosts }: Circumstances): string[] | undefined {
  const text = fault && target !== undefined && hosts.includes(target) && writeFault({ ...fault, machine: target });
  return text ? [`!${text}`] : undefined;
}

/** Returns a host that runs the service with the change. Losing a manager, let alone the leader, has other effects too. */
export function hostRunning(
  service: string,
  { variants }: Answer,
  { nodes, leader }: Circumstances,
): string | undefined {
  const rank = (host: string): number =>
    host === leader ? 2 : Number(nodes.some(({ name, role }) => name === host && role === 'manager'));
  const hosts = variants.at(-1)!.placement.flatMap((task) => (task.service === service ? task.host : []));
  return hosts.sort((a, b) => rank(a) - rank(b))[0];
}
