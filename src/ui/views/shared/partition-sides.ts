/** Assigns every host to a side of a network partition, for the views that draw the sides apart. */
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { cutsOf } from './tools/cuts.ts';

export interface PartitionSide {
  hosts: string[];
  /** Alternative titles with its count of managers, longest first. */
  titles: readonly string[];
  hasQuorum: boolean;
}

/** Empty unless the cluster is split. A host that is off or disconnected stays on the side that it would return to. */
export function partitionSidesOf(snapshot: Snapshot): PartitionSide[] {
  const { partitions, letters } = cutsOf(snapshot);
  if (partitions.length < 2) return [];
  const cut = new Set(snapshot.links?.flatMap((link) => (link.cut ? `${link.from} ${link.to}` : [])));
  const sides = partitions.map(({ machines, verdict, briefly, hasQuorum }): PartitionSide => {
    return { hosts: [...machines], titles: [verdict, ...briefly], hasQuorum };
  });
  const inOrder = new Set<PartitionSide>();
  for (const { name } of snapshot.machines) {
    const isLinked = (host: string): boolean => !cut.has(`${name} ${host}`) || !cut.has(`${host} ${name}`);
    // A host that is in no partition joins the first side that it has a link to, or else gets a side of its own.
    const isInPartition = letters.has(name);
    let side = sides.find(({ hosts }) => (isInPartition ? hosts.includes(name) : hosts.some(isLinked)));
    if (!side) {
      side = { hosts: [], titles: [], hasQuorum: false };
      sides.push(side);
    }
    if (!isInPartition) side.hosts.push(name);
    inOrder.add(side);
  }
  return [...inOrder];
}
