/**
 * Chooses the manager whose store stands for the cluster's state. Each manager has its own copy, and the copies can
 * differ, as during a partition. Only managers on machines that answer are considered. Each choice ranks them by one
 * number, in which large factors give one criterion precedence over the next.
 */
import type { Machine } from './machine.ts';
import type { Manager } from './manager/manager.ts';
import { lastTerm } from './raft/log.ts';
import { theCluster } from './store/store.ts';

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

/** Returns the best informed manager of the swarm with the most nodes, so that an election does not hand the page to a stray swarm. */
export function shownManager(machines: readonly Machine[]): Manager | null {
  const answering = machines.filter(({ swarm, answers }) => swarm.manager && answers);
  const running = answering.filter((machine) => !isSuperseded(machine, answering));
  const swarms = new Set(running.map(swarmOf).filter(Boolean));
  if (swarms.size < 2) return bestInformedManager(running);
  const sizeOf = (id: string | undefined): number => {
    const manager = bestInformedManager(running.filter((machine) => swarmOf(machine) === id));
    return manager?.store.count('node') ?? 0;
  };
  const most = Math.max(...[...swarms].map(sizeOf));
  return bestInformedManager(running.filter((machine) => sizeOf(swarmOf(machine)) === most));
}

/** Detects a frozen leader that has been replaced. It never steps down, so its old store could return to the page. */
function isSuperseded(machine: Machine, others: readonly Machine[]): boolean {
  const raftState = machine.swarm.manager?.raftNode.raft.state;
  if (raftState?.role !== 'leader' || !machine.isFrozen) return false;
  return others.some((other) => {
    const log = other.swarm.manager?.raftNode.raft.state.log;
    return log && lastTerm(log) > raftState.term && swarmOf(other) === swarmOf(machine);
  });
}

/** Returns the id of the swarm that the machine manages. */
export function swarmOf(machine?: Machine): string | undefined {
  const store = machine?.swarm.manager?.store;
  return store && theCluster(store)?.id;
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
