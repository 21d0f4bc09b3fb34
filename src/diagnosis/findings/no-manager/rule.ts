/** Workers remain, but the last manager has left or lost its state. This rule reports that as a finding. */
import { latest } from '../../facts/history/event-ref.ts';
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

export const noManager: Rule<'no-manager'> = ({ snapshot, reach, history, machineNamed }, found) => {
  if (reach.total > 0 || found.ofCluster('quorum-lost') || snapshot.machines.some(({ swarm }) => swarm === 'locked'))
    return [];
  const workers = snapshot.machines.filter(({ role }) => role === 'worker').length;
  if (workers === 0) return [];
  const leaders = new Set(history.raft.leaderships.map(({ leader }) => leader));
  const departures = [...history.nodes.machines]
    .filter(([node, { hasDeparted }]) => hasDeparted && leaders.has(node))
    .flatMap(([node, record]) => record.departures.slice(-1).map((departure) => ({ ...departure, node })));
  const since = latest(departures);
  const last = since && {
    node: since.node,
    outage: machineNamed(since.node) ? since.how : ('machine-removed' as const),
  };
  return [{ severity: 'problem', subject: CLUSTER_SUBJECT, since, causes: [since], figures: { workers, last } }];
};
