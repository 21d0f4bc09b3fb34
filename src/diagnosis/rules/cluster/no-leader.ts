/** A majority of the managers is there, but has no leader. */
import { runningContainers } from '../../../protocol/reachability.ts';
import { latest, SECOND } from '../../history/event-ref.ts';
import { CLUSTER, type Rule } from '../rule.ts';

/** Several rounds of voting fit into this time. */
const ELECTED_WITHIN = 75 * SECOND;

export const noLeader: Rule<'no-leader'> = {
  needs: 'api',
  find(situation, found) {
    const { snapshot, reach, history, isWatched, now } = situation;
    if (!reach.hasQuorum || reach.leader !== null) return [];
    const last = history.raft.leaderships.at(-1);
    const gone = situation.absent.find(
      ({ name, role, outage }) => name === last?.leader && role === 'manager' && outage,
    );
    const returns = situation.returned
      .filter(({ machine }) => machine.role === 'manager')
      .map(({ repaired }) => repaired);
    const since = latest([gone?.since ?? last?.ended ?? last, ...returns]);
    const obstacles = found.all.filter(
      (entry) =>
        (entry.code === 'port-blocked' && entry.figures.carries === 'management') ||
        (entry.code === 'link-degraded' && entry.severity === 'problem'),
    );
    return [
      {
        severity: since && now - since.at > ELECTED_WITHIN ? 'problem' : 'progress',
        subject: CLUSTER,
        since,
        causes: [...obstacles, found.absenceOf(gone?.id)],
        figures: { quorum: situation.quorum, containers: isWatched ? null : runningContainers(snapshot) },
      },
    ];
  },
};
