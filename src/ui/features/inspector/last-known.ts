/** A stale snapshot is the last known state of a real swarm. Its leader may have changed, so none may be shown. */
import type { Snapshot } from '../../../protocol/snapshot.ts';

/** Returns a stale snapshot without its leader, and any other snapshot as it is. */
export function withoutStaleLeader(snapshot: Snapshot): Snapshot {
  if (!snapshot.stale) return snapshot;
  return {
    ...snapshot,
    machines: snapshot.machines.map((machine) => (machine.isLeader ? { ...machine, isLeader: false } : machine)),
    nodes: snapshot.nodes.map((node) =>
      node.manager?.leader ? { ...node, manager: { ...node.manager, leader: false } } : node,
    ),
  };
}
