/** Lists the calls that the configurations of the running proxies name, whether or not any request has passed. */
import type { Upstream } from '../../../protocol/proxy-route.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { taskWithId } from '../../state/rows.ts';
import { resolveDialledHost, type WorkloadInfo } from './workloads.ts';

export interface ConfiguredCall {
  readonly from: WorkloadInfo;
  readonly to: WorkloadInfo;
  readonly port: number;
}

export function configuredCallsOf(all: readonly WorkloadInfo[], snapshot: Snapshot): ConfiguredCall[] {
  const upstreamsByWorkload = new Map<string, readonly Upstream[]>();
  for (const { power, containers } of snapshot.machines)
    for (const { id, taskId, state, upstreams } of containers) {
      if (!upstreams || !power || state !== 'running') continue;
      const task = taskWithId(snapshot, taskId);
      upstreamsByWorkload.set(task ? `service:${task.serviceId}` : `container:${id}`, upstreams);
    }
  return all.flatMap((from) =>
    (upstreamsByWorkload.get(from.ref) ?? []).flatMap(({ host, port }) => {
      const to = resolveDialledHost(from, host, all, snapshot);
      return to && to !== from ? { from, to, port } : [];
    }),
  );
}
