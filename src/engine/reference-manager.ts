/** Chooses the manager whose store stands for the cluster's state. */
import type { Machine } from './machine.ts';
import type { Manager } from './manager/manager.ts';

/** Returns the leader, else the manager with the highest term that answers; null if there is none. Saved runs depend on this order. */
export function referenceManager(machines: readonly Machine[]): Manager | null {
  return highest(machines, (manager) => {
    const { term, log } = manager.raftNode.raft.state;
    return (manager.isLeading ? 1e15 : 0) + term * 1e9 + log.applied;
  });
}

/**
 * Returns the leader, else the manager with the newest store. A manager that is cut off keeps raising its term, so the term would
 * pick the very store that is out of date.
 */
export function bestInformedManager(machines: readonly Machine[]): Manager | null {
  return highest(machines, (manager) => {
    const { term, log, role } = manager.raftNode.raft.state;
    // A leader's control loops stop a moment after it has stepped down.
    return manager.isLeading && role === 'leader' ? 1e15 + term : log.applied * 1e6 + term;
  });
}

function highest(machines: readonly Machine[], rank: (manager: Manager) => number): Manager | null {
  let best: Manager | null = null;
  for (const { swarm, answers } of machines) {
    const { manager } = swarm;
    if (!manager || !answers) continue;
    if (!best || rank(manager) > rank(best)) best = manager;
  }
  return best;
}
