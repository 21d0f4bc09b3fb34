/** Finds containers by full ID, name or unique ID prefix. `moby: daemon/container.go GetContainer` */
import type { Container } from '../../runtime/container.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter, notFound } from '../errors.ts';
import type { Call } from '../state.ts';

/** Returns the container named in the call's path. `prefix` precedes the error if there is none. */
export function findContainer({ host: { runtime } }: Daemon, call: Call, prefix = ''): Container {
  const ref = call.params.id!;
  const container = runtime.find(ref);
  if (container) return container;
  const matches = [...runtime.state.containers.keys()].filter((id) => id.startsWith(ref));
  if (matches.length > 1) throw invalidParameter(`${prefix}multiple IDs found with provided prefix: ${ref}`);
  throw notFound(`${prefix}No such container: ${ref}`);
}
