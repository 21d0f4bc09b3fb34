/** Finds containers by full ID, name or unique ID prefix. `moby: daemon/container.go GetContainer` */
import type { Container } from '../../runtime/container.ts';
import type { Daemon } from '../daemon.ts';
import type { RuntimeHost } from '../host.ts';
import type { Call } from '../state.ts';

/** Returns the container named in the call's path. If there is none, rejects the call and returns undefined. */
export function findContainer(daemon: Daemon, call: Call, prefix = ''): Container | undefined {
  const ref = call.params.id!;
  const container = daemon.host.runtime.find(ref);
  if (container) return container;
  const matches = prefixMatches(daemon.host.runtime, ref);
  if (matches > 1)
    daemon.refuse(call, { status: 400, message: `${prefix}multiple IDs found with provided prefix: ${ref}` });
  else daemon.refuse(call, { status: 404, message: `${prefix}No such container: ${ref}` });
  return undefined;
}

function prefixMatches({ state }: RuntimeHost, ref: string): number {
  let count = 0;
  for (const id of state.containers.keys()) if (id.startsWith(ref)) count++;
  return count;
}
