/** Looks up early calls: connections that failed only because their target was starting for the first time. */
import type { ConnectionView } from '../../protocol/connection-view.ts';
import type { EarlyCall } from '../../protocol/early-call.ts';
import type { RequestView } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { machineNamed, taskWithId } from './rows.ts';

export const earlyCallOn = ({ earlyCalls }: Snapshot, key: string): EarlyCall | undefined =>
  earlyCalls?.find(({ connection }) => connection === key);

/** Returns the early call to which a failed request belongs, if any. */
export function earlyCallFor(snapshot: Snapshot, { origin, target, failure }: RequestView): EarlyCall | undefined {
  if (!failure || !snapshot.earlyCalls?.length) return undefined;
  const caller = origin.kind === 'container' ? workloadOf(origin, snapshot) : null;
  const matchesRequest = ({ from, target: { host, port, protocol } }: ConnectionView): boolean =>
    (from?.id ?? null) === caller &&
    port === target.port &&
    protocol === target.protocol &&
    (!from || host === target.host);
  const connection = snapshot.network?.connections.find(matchesRequest);
  return connection && earlyCallOn(snapshot, connection.key);
}

/** Returns the id of a container's service, or its own if it has none. */
function workloadOf({ machine, container }: { machine: string; container: string }, snapshot: Snapshot): string {
  const taskId = machineNamed(snapshot, machine)?.containers.find(({ id }) => id === container)?.taskId ?? null;
  return taskWithId(snapshot, taskId)?.serviceId ?? container;
}
