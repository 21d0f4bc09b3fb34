/** Chooses the manager whose store stands for the cluster's state. */
import type { Machine } from './machine.ts';
import type { Manager } from './manager/manager.ts';

/** Returns the leader, else the most advanced manager that answers; null if there is none. */
export function referenceManager(machines: readonly Machine[]): Manager | null {
  let best: Manager | null = null;
  for (const { swarm, answers } of machines) {
    const { manager } = swarm;
    if (!manager || !answers) continue;
    if (!best || rank(manager) > rank(best)) best = manager;
  }
  return best;
}

function rank(manager: Manager): number {
  const { term, log } = manager.raftNode.raft.state;
  return (manager.isLeading ? 1e15 : 0) + term * 1e9 + log.applied;
}
