/** Finds the published ports to which the view's "Follow a request" buttons can send a request. */
import { NOT_HTTP } from '../../../docker/behaviour/settings.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { WorkloadInfo } from './workloads.ts';

/** A published TCP port through which a request can enter the application. */
export interface EntryPort {
  readonly workload: WorkloadInfo;
  readonly port: number;
  /** Only the nodes that run the workload accept it. */
  readonly isHostMode: boolean;
  readonly takesVotes: boolean;
}

/** Lists the ports to offer. A database's port is offered only if there is no other, because the request is HTTP. */
export function entryPortsOf(workloads: readonly WorkloadInfo[]): EntryPort[] {
  const mayBeHttp = ({ protocol, target }: WorkloadInfo['ports'][number]): boolean =>
    protocol === 'tcp' && !NOT_HTTP.has(target);
  const hasHttp = workloads.some(({ ports }) => ports.some(mayBeHttp));
  return workloads.flatMap((workload) =>
    workload.ports
      .filter((port) => (hasHttp ? mayBeHttp(port) : port.protocol === 'tcp'))
      .map(({ published, mode }) => ({
        workload,
        port: published,
        isHostMode: mode === 'host',
        takesVotes: workload.takesVotes,
      })),
  );
}

/**
 * Returns a node that accepts the port. If none does, it returns another, so that the user can watch the request fail.
 */
export function hostFor({ workload, isHostMode }: EntryPort, { machines }: Snapshot): string {
  const up = machines.filter(({ power, cable, daemon }) => power && cable && daemon === 'running');
  const open = up.find(({ name, swarm }) => (isHostMode ? workload.nodes.includes(name) : swarm === 'active'));
  return (open ?? up[0] ?? machines[0]!).name;
}
