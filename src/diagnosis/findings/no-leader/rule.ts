/** The managers have a quorum, but no leader. This rule detects that, and words.ts has the text for the user. */
import { runningContainers } from '../../assessment/containers.ts';
import { orNull } from '../../assessment/known.ts';
import { type EventRef, earliest, latest, SECOND } from '../../facts/history/event-ref.ts';
import { raftPortClosedAt } from '../../facts/history/node-history.ts';
import { blockingOutdatedManager } from '../../facts/situation/known-members.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

/** Several rounds of voting fit into this time. */
const ELECTED_WITHIN = 75 * SECOND;

export const noLeader: Rule<'no-leader'> = (situation, found) => {
  const { snapshot, reach, history, now } = situation;
  if (!reach.hasQuorum || reach.leader !== null) return [];
  const lastLeadership = history.raft.lastLeadership;
  const members = new Set(snapshot.quorum?.members.map(({ machine }) => machine));
  const absentLeader = situation.absent.find(
    ({ name, outage }) => members.has(name) && name === lastLeadership?.leader && outage,
  );
  const managerRepairs = situation.returned
    .filter(({ machine }) => machine.role === 'manager')
    .map(({ repaired }) => repaired);
  // The finding begins when the last leader was lost, or at a later repair that made an election possible.
  const leaderLost = latest([
    lastLeadership,
    history.raft.released,
    earliest([absentLeader?.since, lastLeadership?.ended]) ?? lostMajority(lastLeadership?.leader, situation),
  ]);
  const since = latest([
    leaderLost,
    ...managerRepairs,
    ...[...members].map((name) => history.machine(name)?.portOpened),
  ]);
  // These faults between managers can make elections fail.
  const obstacles = found.all.filter((entry) => {
    if (entry.code === 'port-blocked') {
      if (entry.figures.carries !== 'management' || !members.has(entry.subject.name)) return false;
      // Without `from`, the port is closed to everyone.
      return entry.figures.from?.some((name) => members.has(name)) ?? true;
    }
    if (entry.severity !== 'problem') return false;
    if (entry.code === 'disk-slow') return members.has(entry.subject.name);
    return entry.code === 'link-degraded' && entry.figures.nodes.some((name) => members.has(name));
  });
  const { elected } = reach;
  const staleLeader = situation.runningStaleLeader;
  const outdated = elected ? undefined : blockingOutdatedManager(reach);
  return [
    {
      severity: outdated || (since && now - since.at > ELECTED_WITHIN) ? 'problem' : 'progress',
      subject: CLUSTER_SUBJECT,
      since,
      causes: [...obstacles, found.absenceOf(absentLeader?.id)],
      figures: {
        quorum: situation.quorum,
        containers: orNull(runningContainers(snapshot)),
        ...(elected && { elected }),
        ...(since !== leaderLost && { isAfterRepair: true }),
        ...(reach.backoff.majorityAt !== null && { isBackedOff: true }),
        ...(staleLeader && { staleLeader }),
        ...(outdated && { outdated }),
      },
    },
  ];
};

/** Estimates when a leader that has not stepped down lost its majority: when the last manager failed or was cut off. */
function lostMajority(leader: string | undefined, { snapshot, history, absent }: Situation): EventRef | null {
  const members = snapshot.quorum?.members ?? [];
  const cuts = members.map(({ machine }) => history.links.cutSince(leader ?? '', machine));
  const closed = members.map(({ machine }) => raftPortClosedAt(history.machine(machine)));
  return latest([...cuts, ...closed, ...absent.filter(({ role }) => role === 'manager').map(({ since }) => since)]);
}
