/** Builds the captions for Raft elections and a change of leader. The stories of node loss and return use them too. */

import { t } from '@lingui/core/macro';
import type { Hindrance, StepDown } from '../../../protocol/story.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import type { Outcome, PhaseTextBuilders } from '../shared-words.ts';

export const leaderPhases = {
  'stepped-down': ({ leader, by, reason }) => {
    if (!by) return captionLines(stepDownText(leader, reason), hindranceText(reason?.hindrance) || timerText());
    const { node } = by;
    return captionLines(
      t`${node} has unseated the leader, ${leader}.`,
      by.isForced
        ? t`You timed it out, and its next reply told the leader of a higher term (election number).`
        : t`It came back with a higher term (election number), which makes any leader step down.`,
    );
  },
  'leader-stopped': ({ leader }) =>
    captionLines(t`The leader, ${leader}, has stopped its manager.`, t`Its disk was too full to store a change.`),
  timers: ({ missLeader }) =>
    captionLines(
      missLeader
        ? t`The other managers expect a heartbeat from the leader.`
        : t`A majority of the managers is up, but has no leader.`,
      timerText(),
    ),
  election: ({ candidates, needed, isHandover }) => {
    const candidate = shortList(candidates);
    if (needed === 1)
      return captionLines(t`${candidate} starts an election.`, t`As the only manager, it needs only its own vote.`);
    const rule = t`Winning takes the votes of a majority of the managers.`;
    if (isHandover) return captionLines(t`The leader is being demoted, and has asked ${candidate} to take over.`, rule);
    if (candidates.length > 1) return captionLines(t`${candidate} timed out and compete in an election.`, rule);
    return captionLines(t`${candidate} timed out and started an election.`, rule);
  },
  'split-vote': ({ term, needed, awaited, behind, ignoredBy = [] }) => {
    const voters = shortList(awaited);
    if (voters)
      return captionLines(
        t`The election for term ${term} still waits for ${voters}.`,
        t`If a timer runs out first, a new election starts.`,
      );
    const managers = shortList(ignoredBy);
    if (managers)
      return captionLines(
        t`${managers} ignored the request for a vote in term ${term}.`,
        t`No manager votes so soon after it has heard from a leader.`,
      );
    return captionLines(
      behind
        ? t`${behind} was refused a vote, because its Raft log is behind.`
        : t`No candidate has ${needed} votes in term ${term}.`,
      t`The next random timeout starts a new election.`,
    );
  },
  majority: ({ leader, total }) =>
    total === 1
      ? captionLines(t`${leader} is the leader.`, t`As the only manager, it needs only its own vote.`)
      : captionLines(t`${leader} is the new leader.`, t`A majority of the managers has voted for it.`),
  'unknown-nodes': ({ leader, isForced, isOver }) => {
    const rest = isOver ? t`No node is Unknown any more.` : t`A working node counts as Unknown until it reports in.`;
    if (isForced) return captionLines(t`${leader} has forced a new cluster, and leads it as the only manager.`, rest);
    return captionLines(
      isOver ? t`${leader} has taken over.` : t`${leader} cannot know yet which nodes are alive.`,
      rest,
    );
  },
} satisfies Partial<PhaseTextBuilders>;

const timerText = (): string => t`The first manager whose timer runs out starts an election.`;

export function leaderRecap({ election, interrupted }: Outcome<'nodes'>): CaptionText {
  const leader = election?.leader ?? '';
  const reason = election?.stepDown;
  const text = captionLines(
    electedText(leader, reason),
    interruptedText(interrupted) || hindranceText(reason?.hindrance),
  );
  return { ...text, keepsReason: true };
}

function stepDownText(leader: string, reason: StepDown | undefined): string {
  if (reason?.is === 'no-majority') return t`${leader} lost its majority, and stepped down as leader.`;
  if (reason?.is === 'demoted') return t`${leader} was demoted, and stepped down as leader.`;
  if (reason?.is !== 'higher-term') return t`${leader} has stepped down as leader.`;
  const { rival } = reason;
  return t`${leader} stepped down, because ${rival} had a higher term.`;
}

function electedText(leader: string, reason: StepDown | undefined): string {
  if (!reason) return t`${leader} was elected leader.`;
  const old = reason.leader;
  switch (reason.is) {
    case 'no-majority':
      return old === leader
        ? t`${leader} lost its majority for a while, and was elected leader again.`
        : t`${leader} was elected leader after ${old} lost its majority.`;
    case 'demoted':
      return t`${leader} was elected leader after ${old} was demoted.`;
    case 'disk-full':
      return t`${leader} was elected leader after a full disk stopped the manager on ${old}.`;
    case 'higher-term': {
      const { rival } = reason;
      if (old === leader) return t`${leader} stepped down for ${rival}'s higher term, and was elected leader again.`;
      return rival === leader
        ? t`${leader} was elected leader after its higher term made ${old} step down.`
        : t`${leader} was elected leader after ${rival}'s higher term made ${old} step down.`;
    }
  }
}

/** Returns an empty string without a hindrance. */
function hindranceText(hindrance: Hindrance | undefined): string {
  if (!hindrance) return '';
  if ('node' in hindrance) {
    const { node } = hindrance;
    return hindrance.is === 'slow-disk'
      ? t`The slow disk of ${node} had held up Raft's messages.`
      : t`A firewall on ${node} had blocked Raft's messages.`;
  }
  const { from, to } = hindrance;
  return hindrance.is === 'bad-link'
    ? t`A slow or lossy link between ${from} and ${to} had held up Raft's messages.`
    : t`The cut link from ${from} to ${to} had blocked Raft's messages.`;
}

export const newClusterRecap = ({ leader }: Outcome<'new-cluster'>): CaptionText =>
  captionLines(
    t`${leader} now leads as the only manager.`,
    t`It has kept the services, but needs more managers to tolerate a failure.`,
  );

/** Returns an empty string if there are no such nodes. */
export function interruptedText(names: readonly string[] = []): string {
  const nodes = shortList(names);
  return nodes && t`Swarm marked ${nodes} Down for a while, which ended the tasks there.`;
}
