/** A worker joined a swarm whose managers are gone, and the swarm that was created since does not know it. */
import { isAfter, latest } from '../../history/event-ref.ts';
import { CLUSTER, machineSubject, type Rule } from '../rule.ts';

export const nodeOrphaned: Rule<'node-orphaned'> = {
  needs: 'simulator',
  find({ snapshot, history, hasLeader, nodeWithId }, found) {
    const { founded } = history.raft;
    if (!hasLeader || found.get(CLUSTER.id, 'several-swarms')) return [];
    return snapshot.machines.flatMap((machine) => {
      const { nodeId, role, power, daemon, sessionWith } = machine;
      if (!nodeId || nodeWithId(nodeId) || role !== 'worker' || !power || daemon !== 'running' || sessionWith)
        return [];
      const { ready, changed, removed } = history.nodes.nodes.get(nodeId) ?? {};
      // The founder of a swarm has never joined it.
      const known = ready ?? changed;
      const hasOldManager = snapshot.machines.some(
        (other) => other.role === 'manager' && !nodeWithId(other.nodeId ?? ''),
      );
      // The other swarm may have been created while its own still existed.
      const left = latest(
        history.raft.leaderships.map(({ leader }) => history.nodes.machines.get(leader)?.departures.at(-1)),
      );
      const isOlder = isAfter(founded, known);
      if (!known || removed || hasOldManager || !(isOlder || (history.raft.founder && isAfter(left, known)))) return [];
      const since = latest([founded, left]);
      return { severity: 'problem', subject: machineSubject(machine), since, figures: {} };
    });
  },
};
