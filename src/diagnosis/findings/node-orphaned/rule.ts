/**
 * A worker still belongs to an earlier swarm. That swarm's managers are gone, and the one that was created since does
 * not know the worker.
 */
import { type EventRef, isAfter, latest } from '../../facts/history/event-ref.ts';
import type { History } from '../../facts/history/history.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const nodeOrphaned: Rule<'node-orphaned'> = (
  { managers, unlistedMachines, history, hasLeader, nodeWithId },
  found,
) => {
  if (!hasLeader || found.ofCluster('several-swarms')) return [];
  return unlistedMachines.flatMap((machine) => {
    const { nodeId, role, power, daemon, sessionWith } = machine;
    if (!nodeId || role !== 'worker' || !power || daemon !== 'running' || sessionWith) return [];
    const hasOldManager = managers.some((other) => other.role === 'manager' && !nodeWithId(other.nodeId));
    const since = hasOldManager ? null : orphanedSince(nodeId, history);
    return since ? { severity: 'problem', subject: machineSubject(machine), since, figures: {} } : [];
  });
};

/** Returns when a worker's own swarm ended, or null if nothing shows that it has. */
function orphanedSince(nodeId: string, { raft, nodes, otherSwarmNodes }: History): EventRef | null {
  const departureOf = (host: string): EventRef | undefined => nodes.machines.get(host)?.departures.at(-1);
  const otherSwarmJoin = otherSwarmNodes.get(nodeId);
  if (otherSwarmJoin) {
    const left = departureOf(otherSwarmJoin.admittedBy) ?? null;
    return isAfter(left, otherSwarmJoin) ? left : null;
  }
  const { ready, changed, removed } = nodes.nodes.get(nodeId) ?? {};
  // Without a join, as for a swarm's founder, fall back to the node's last change of state.
  const lastSeen = ready ?? changed;
  // The other swarm may have been created while its own still existed.
  const left = latest(raft.leaderships.map(({ leader }) => departureOf(leader)));
  // `raft.founder` is set only if the present swarm is not the first.
  const isOrphaned = isAfter(raft.founded, lastSeen) || (raft.founder && isAfter(left, lastSeen));
  return lastSeen && !removed && isOrphaned ? latest([raft.founded, left]) : null;
}
