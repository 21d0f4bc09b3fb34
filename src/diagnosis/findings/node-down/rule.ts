/** The leader has marked a node as Down. This rule detects that, and words.ts has the text for the user. */
import type { TaskView } from '../../../protocol/snapshot.ts';
import { isAfter, latest } from '../../facts/history/event-ref.ts';
import { REJOINS_WITHIN } from '../../facts/situation/returned-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { watchedLoss } from '../../facts/situation/watched-loss.ts';
import { absenceCauses, agentField, failedNodes, otherFaultsField } from '../absence.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const nodeDown: Rule<'node-down'> = (situation, found) =>
  failedNodes(situation, found).flatMap((absent) => {
    const { id, name, role, node, machine, outage } = absent;
    if (node?.state !== 'down') return [];
    // The node's tasks that `docker service ls` still counts as running.
    const listed = situation.hasLeader ? situation.tasks.on(id).filter((task) => isListed(task, situation)).length : 0;
    const { down, givenUp, ready } = situation.history.node(id) ?? {};
    const severalSwarms = found.ofCluster('several-swarms');
    const leader = situation.machineNamed(machine?.sessionWith)?.raft?.leaderMachine;
    const otherLeader = severalSwarms?.figures.leaders.find(
      (one) => one === leader && one !== severalSwarms.figures.shown,
    );
    const stillRunning = situation.countOldContainers(machine ? [machine] : []);
    const isVoting = !outage && situation.reach.group.some((manager) => manager.name === name);
    // If one leader gave up on the node and only the next committed that, no event says Down, so date it by that
    // election. A node that was Down already keeps its date, because a frozen leader that resumes gives up on it again.
    const isDownUnreported = givenUp && isAfter(givenUp, down) && !isAfter(down, ready);
    const since = isDownUnreported ? (situation.history.raft.after(givenUp) ?? givenUp) : down;
    const causes = [otherLeader ? severalSwarms : null, ...absenceCauses(absent, found, situation)];
    // A recent repair has left no known fault, so the node is probably on its way back.
    const repair = latest([situation.history.lastRepair, situation.history.machine(name)?.repaired]);
    const isRecent = repair !== null && isAfter(repair, since) && situation.now - repair.at < 2 * REJOINS_WITHIN;
    const agent = agentField(absent, situation);
    const isRepaired =
      isRecent && !outage && !causes.some(Boolean) && !agent.agent?.error && !agent.agent?.dropsReplies;
    return {
      severity: 'problem',
      subject: nodeSubject(id, name),
      since,
      causes,
      figures: {
        role,
        outage,
        listed,
        ...agent,
        ...otherFaultsField(absent, situation),
        stillRunning,
        ...watchedLoss([id], situation),
        ...(otherLeader && { otherLeader }),
        ...(isVoting && { isVoting }),
        ...(isRepaired && { isRepaired }),
      },
    };
  });

/** Returns true if `docker service ls` counts the task as running. Of a job, it counts only the latest run. */
function isListed({ state, serviceId, jobIteration }: TaskView, situation: Situation): boolean {
  const service = situation.serviceWithId(serviceId);
  return state === 'running' && service !== undefined && service.jobIteration === jobIteration;
}
