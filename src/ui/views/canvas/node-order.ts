/** The order in which views put the nodes side by side. */
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { islandsOf } from './islands.ts';
import type { Zone } from './zones.ts';

type Named = Pick<MachineView, 'name'>;

/** Returns a comparator: island by island, zone by zone, and managers first. */
export function nodeOrder(snapshot: Snapshot, zones: readonly Zone[] = []): (a: Named, b: Named) => number {
  const islands = islandsOf(snapshot);
  const managers = new Set(
    snapshot.quorum?.members.map(({ machine }) => machine) ??
      snapshot.machines.filter(({ role }) => role === 'manager').map(({ name }) => name),
  );
  const islandOf = (name: string): number => islands.findIndex(({ hosts }) => hosts.includes(name));
  const zoneOf = (name: string): number => {
    const at = zones.findIndex(({ hosts }) => hosts.includes(name));
    return at < 0 && !managers.has(name) ? zones.length : at;
  };
  return ({ name: a }, { name: b }) =>
    islandOf(a) - islandOf(b) || zoneOf(a) - zoneOf(b) || Number(managers.has(b)) - Number(managers.has(a));
}
