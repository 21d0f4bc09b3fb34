/** A node is not responding, but is not marked Down yet. This rule reports that as a finding. */
import { type EventRef, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import type { AbsentNode } from '../../facts/situation/absent-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { absenceCauses, agentField, failedNodes, otherFaultsField } from '../absence.ts';
import { nodeSubject, type Rule } from '../rule.ts';

/** A healthy node can take this long to find a new leader. */
const FINDS_LEADER_WITHIN = 12 * SECOND;

export const nodeSilent: Rule<'node-silent'> = (situation, found) => {
  const { now, reach, hasLeader, tasks } = situation;
  return failedNodes(situation, found).flatMap((absent) => {
    const { id, name, role, node, outage } = absent;
    if (node?.state === 'down') return [];
    const since = outage ? absent.since : overdueSince(absent, situation);
    const isNotYetOverdue = since && since.at > now;
    if (!outage && (!hasLeader || isNotYetOverdue)) return [];
    // While no manager runs, only the history knows of an earlier decision.
    const { down, ready } = situation.history.node(id) ?? {};
    const needsHelp = outage ? outage === 'locked' || outage === 'error' : isUnreachable(absent);
    return {
      severity: needsHelp || !reach.hasQuorum ? 'problem' : 'progress',
      subject: nodeSubject(id, name),
      since,
      causes: absenceCauses(absent, found, situation),
      figures: {
        role,
        outage,
        ...agentField(absent, situation),
        ...otherFaultsField(absent, situation),
        state: node?.state ?? (isAfter(down, ready) ? 'down' : 'unknown'),
        tasks: tasks.on(id).filter(({ state }) => state === 'running').length,
        hasLeader,
        ...(isUnreachable(absent) && { isUnreachable: true }),
      },
    };
  });
};

const isUnreachable = ({ node }: AbsentNode): boolean => node?.manager?.reachability === 'unreachable';

/** Returns when a node without a known outage has been unheard for too long, which may still lie ahead. */
function overdueSince(absent: AbsentNode, { assessment, history }: Situation): EventRef | null {
  const { id, name, node } = absent;
  const changed = node?.state === 'ready' ? null : history.node(id)?.changed;
  const heardAt = node?.silence?.heardAt ?? changed?.at;
  // An `id` of 0 marks a mere time, for which no event exists.
  const unheard = heardAt === undefined ? null : { id: 0, at: heardAt };
  if (!isUnreachable(absent)) return unheard && { id: 0, at: unheard.at + FINDS_LEADER_WITHIN };
  if (assessment.nodes.get(name)?.outage === 'unknown') return unheard;
  // The leader misses a manager within a few ticks of the fault, long before a heartbeat of its agent is overdue.
  const leadership = history.raft.lastLeadership;
  const { links, nodes } = history;
  const faults = [
    links.lastCut,
    links.restored,
    links.degradedSince(name, leadership?.leader ?? ''),
    nodes.machines.get(name)?.failed,
  ];
  return { id: 0, at: latest([unheard, leadership, ...faults])?.at ?? history.first.at };
}
