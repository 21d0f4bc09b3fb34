/** Builds the captions for the loss of nodes: one for each phase, and the closing summary (recap). */
import { plural, t } from '@lingui/core/macro';
import { mayStillRunText, stillRunningText } from '../../words/findings/node-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import { isIntroduced } from '../../words/introduced-terms.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import { placementText } from '../placement-words.ts';
import { type Outcome, type Phase, type PhaseTextBuilders, taskList } from '../shared-words.ts';

export const lossPhases = {
  failed: (phase) => captionLines(failureText(phase), reactionText(phase)),
  heartbeats: (phase) => {
    const entryOf = (name: string): string => (phase.isOldEntry && name === phase.node ? oldEntryOf(name) : name);
    const node = shortList((phase.awaited ?? [phase.node]).map(entryOf));
    return captionLines(
      t`The leader waits before it gives up on ${node}.`,
      phase.hasLeft
        ? t`A node that leaves does not tell the managers.`
        : t`Missing heartbeats do not show whether a node will come back.`,
    );
  },
  down: ({ node, isOldEntry, isHeldUp, ...phase }) => {
    const tasks = taskList(phase);
    return captionLines(
      isOldEntry ? t`The old entry of ${node} is marked Down.` : t`${node} is marked Down.`,
      isHeldUp
        ? t`No node has been assigned yet to replace ${tasks}.`
        : t`To get back to the desired count, the leader replaces ${tasks}.`,
    );
  },
  rescheduling: placementText,
} satisfies Partial<PhaseTextBuilders>;

const oldEntryOf = (node: string): string => t`the old entry of ${node}`;

function failureText({ nodes, outage, isAlike }: Phase<'failed'>): string {
  const names = shortList(nodes);
  if (nodes.length === 1 || (isAlike && outage === 'partition')) return outageText(names, outage);
  return isAlike && outage === 'power' ? t`${names} are powered off.` : t`${names} no longer report to the swarm.`;
}

function reactionText({ nodes, role, quorum, leader, isDoubtful, awaited }: Phase<'failed'>): string {
  const { reachable, total, needed } = quorum;
  if (reachable < needed)
    return isIntroduced('quorum')
      ? t`The swarm has no quorum, so nobody reacts.`
      : t`The managers have no majority, so nobody reacts.`;
  if (role === 'leader' && nodes.length > 1)
    return t`One of them was the leader, and the other managers do not know yet.`;
  if (role === 'leader') return t`It was the leader, and the other managers do not know yet.`;
  if (role === 'manager' && (awaited || isDoubtful)) return t`The other managers may not all reach each other.`;
  if (role === 'manager')
    return isIntroduced('quorum')
      ? t`${reachable} of ${total} managers are still a majority, so the quorum holds.`
      : t`${reachable} of ${total} managers are still a majority.`;
  if (leader === null) return t`The swarm has no working leader, so nobody reacts yet.`;
  return t`The leader does not know yet, but will notice the missing heartbeats.`;
}

export function lossRecap(outcome: Outcome<'nodes'>, lost: readonly string[]): CaptionText {
  const { hasRecovered, rejoined = [] } = outcome;
  const nodes = shortList(lost.map((node) => (rejoined.includes(node) ? oldEntryOf(node) : node)));
  const headline = (): string => {
    if (outcome.down?.left && rejoined.length === 0)
      return plural(lost.length, { one: `${nodes} has left the swarm.`, other: `${nodes} have left the swarm.` });
    return hasRecovered ? t`All services run normally without ${nodes}.` : t`The swarm carries on without ${nodes}.`;
  };
  const secondLine = (): string => {
    if (hasRecovered && outcome.hasWaitingRequests) return t`Requests sent to ${nodes} earlier are still timing out.`;
    if (outcome.leftAsManager) return t`A manager that has left still counts for the quorum, until you demote it.`;
    return (
      aftermathText(outcome) || (outcome.down?.left ? t`The entry stays in the list as Down until you remove it.` : '')
    );
  };
  return captionLines(headline(), secondLine());
}

/** Returns the recap's second sentence. Anything unexpected takes priority over the good news. */
function aftermathText({ election, moved, stillRunning, globalTasks, jobTasks, watched }: Outcome<'nodes'>): string {
  const leader = election?.leader ?? watched?.newLeader;
  if (watched?.mayStillRun)
    return leader ? t`The old tasks may still run there, and ${leader} is the new leader.` : mayStillRunText();
  if (stillRunning > 0) return stillRunningText(stillRunning);
  if (jobTasks) return t`Tasks of jobs are not replaced elsewhere.`;
  if (leader && moved.length === 0) return t`${leader} is the new leader.`;
  if (leader && globalTasks > 0) return t`${leader} is the new leader, and the lost replicas run again elsewhere.`;
  if (leader) return t`${leader} is the new leader, and the lost tasks run again elsewhere.`;
  if (moved.length === 0) return globalTasks > 0 ? t`Tasks of global services are not replaced elsewhere.` : '';
  return globalTasks > 0
    ? t`The lost tasks run again, except those of global services.`
    : t`The lost tasks run again, as new containers.`;
}
