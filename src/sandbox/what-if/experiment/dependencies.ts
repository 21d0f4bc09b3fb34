/** Finds the single hosts without which a service cannot work. */
import { remoteFolder } from '../../../engine/runtime/volume-options.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import type { Dependency } from '../../../protocol/what-if.ts';
import type { World } from '../../simulation/world.ts';

export function dependenciesIn(world: World, snapshot: Snapshot): Dependency[] {
  return snapshot.services.flatMap((one) => [
    ...fileServersOf(one, world, snapshot).map((host) => ({ service: one.name, host, by: 'storage' as const })),
    ...pinsOf(one, snapshot).map((host) => ({ service: one.name, host, by: 'constraint' as const })),
  ]);
}

/** A server outside the cluster is named by its address. */
function fileServersOf({ mounts = [] }: ServiceView, world: World, { machines }: Snapshot): string[] {
  return mounts.flatMap(({ source }) => {
    const user = machines.find(
      ({ daemon, volumes }) => daemon === 'running' && volumes?.some(({ name, shared }) => shared && name === source),
    );
    const volume = user && world.peek(user.name, { method: 'GET', path: `/volumes/${source}` })?.response?.body;
    const server = remoteFolder(fieldsOf(fieldsOf(volume).Options) as Record<string, string>)?.server;
    return server ? (machines.find(({ address }) => address === server)?.name ?? server) : [];
  });
}

function pinsOf({ constraints = [] }: ServiceView, { nodes }: Snapshot): string[] {
  return constraints.flatMap((constraint) => {
    const value = /^\s*node\.(?:hostname|id)\s*==\s*(\S+)/i.exec(constraint)?.[1];
    return value ? (nodes.find(({ id }) => id === value)?.machine ?? value) : [];
  });
}
