/** Builds the captions for nodes that return to the swarm: one for each phase, and the closing summary (recap). */
import { t } from '@lingui/core/macro';
import type { ReturnedNode } from '../../../protocol/story.ts';
import { isIntroduced } from '../../words/introduced-terms.ts';
import { type CaptionText, captionLines, duration, shortList } from '../../words/wording.ts';
import { interruptedText } from '../leader/words.ts';
import { type Outcome, type PhaseTextBuilders, startText, taskList } from '../shared-words.ts';

const keepsLogText = (): string =>
  isIntroduced('log')
    ? t`It still has its Raft log, a manager’s record of the swarm.`
    : t`It still has its copy of the swarm's state.`;

function resendText(seconds: number): string {
  const time = duration(seconds);
  return t`TCP backed off during the outage, and resends only ${time} after the repair.`;
}

export const returnPhases = {
  returning: (phase) => {
    const nodes = shortList(phase.nodes);
    const backoff = phase.backoffSeconds && resendText(phase.backoffSeconds);
    if (phase.nodes.length > 1)
      return captionLines(t`${nodes} are back.`, backoff || t`They contact the managers to rejoin the swarm.`);
    return captionLines(
      t`${nodes} is back.`,
      backoff || (phase.isManager ? keepsLogText() : t`It contacts a manager to rejoin the swarm.`),
    );
  },
  healed: ({ ahead, isPartial, ...phase }) => {
    const nodes = shortList(phase.nodes);
    // `ahead` is a returning manager whose Raft term is higher than the leader's.
    const node = ahead?.node;
    const lead = isPartial ? t`Some links to ${nodes} are restored.` : t`The links to ${nodes} are restored.`;
    if (phase.backoffSeconds) return captionLines(lead, resendText(phase.backoffSeconds));
    return captionLines(
      lead,
      node
        ? t`Out of contact, ${node} kept starting elections, which may now unseat the leader.`
        : t`After a long outage, nodes take a while to reconnect.`,
    );
  },
  rejoined: ({ node }) =>
    captionLines(
      rejoinedText(node),
      node.role === 'follower'
        ? t`The leader sends it any changes that it has missed.`
        : noNewTasksText(node) || t`It is Ready and can take new tasks.`,
    ),
  recovering: ({ isHeld, isDelayed, ...phase }) => {
    const tasks = taskList(phase);
    if (!isHeld) return captionLines(t`The swarm starts its missing tasks.`, t`Starting: ${tasks}.`);
    return captionLines(t`The swarm waits to start ${tasks}.`, isDelayed ? startText(true) : '');
  },
} satisfies Partial<PhaseTextBuilders>;

export function returnRecap({ returned, election, unseated, interrupted, hasNoTasks }: Outcome<'nodes'>): CaptionText {
  const only = returned.length === 1 ? returned[0] : undefined;
  const nodes = shortList(returned.map(({ name }) => name));
  const lead = only ? rejoinedText(only) : t`${nodes} have rejoined the swarm.`;
  const leader = election?.leader;
  if (interrupted) return captionLines(lead, interruptedText(interrupted));
  const outside = shortList(returned.filter(({ isOutsideRaft }) => isOutsideRaft).map(({ name }) => name));
  if (!only && outside) return captionLines(lead, t`The managers’ Raft group works without ${outside}.`);
  if (leader && unseated)
    return captionLines(lead, t`The return made ${unseated} step down, and ${leader} won the election.`);
  if (leader && leader !== only?.name) return captionLines(lead, t`${leader} was elected leader.`);
  if (hasNoTasks) return captionLines(lead);
  return captionLines(
    lead,
    (only && noNewTasksText(only)) || t`Nothing is rebalanced: running tasks stay where they are.`,
  );
}

function rejoinedText({ name: node, role, isOutsideRaft }: ReturnedNode): string {
  if (isOutsideRaft) return t`${node} is Ready again, but takes no part in Raft.`;
  if (role === 'leader') return t`${node} has rejoined as the leader.`;
  return role === 'follower' ? t`${node} has rejoined as a follower.` : t`${node} has rejoined as a worker.`;
}

/** Returns an empty string if the node can take new tasks. */
function noNewTasksText({ availability, hasFullDisk }: ReturnedNode): string {
  if (availability === 'drain') return t`It is Ready, but gets no tasks while it is drained.`;
  if (availability === 'pause') return t`It is Ready, but gets no new tasks while it is paused.`;
  return hasFullDisk ? t`Its disk is full, so no new task can start there.` : '';
}
