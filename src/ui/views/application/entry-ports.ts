/** Finds the published ports to which the view's "Follow a request" buttons can send a request. */
import { NOT_HTTP } from '../../../docker/behaviour/settings.ts';
import { isSuppliedRegistry, registriesLast } from '../../../stacks/clients/service-roles.ts';
import type { WorkloadInfo } from './workloads.ts';

/** A published TCP port through which a request can enter the application. */
export interface EntryPort {
  readonly workload: WorkloadInfo;
  readonly port: number;
  readonly takesVotes: boolean;
}

/** Lists the ports to offer. A database's port is offered only if there is no other, because the request is HTTP. */
export function entryPortsOf(all: readonly WorkloadInfo[]): EntryPort[] {
  const workloads = all.filter((one) => !isSuppliedRegistry(one));
  const mayBeHttp = ({ protocol, target }: WorkloadInfo['ports'][number]): boolean =>
    protocol === 'tcp' && !NOT_HTTP.has(target);
  const hasHttp = workloads.some(({ ports }) => ports.some(mayBeHttp));
  return registriesLast(workloads).flatMap((workload) =>
    workload.ports
      .filter((port) => (hasHttp ? mayBeHttp(port) : port.protocol === 'tcp'))
      .map(({ published }) => ({
        workload,
        port: published,
        takesVotes: workload.takesVotes,
      })),
  );
}
