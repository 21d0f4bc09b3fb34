/** Builds the captions for a lost quorum: one for each phase, and the closing summary (recap). */
import { plural, t } from '@lingui/core/macro';
import { lockedText } from '../../words/findings/outage-text.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import type { Outcome, PhaseTextBuilders } from '../shared-words.ts';

export const quorumPhases = {
  'quorum-lost': ({ quorum: { total, needed }, ...phase }) => {
    const nodes = shortList([...new Set(phase.nodes)]);
    if (total === 1)
      return captionLines(
        t`Without ${nodes}, no manager is at work.`,
        t`No other node can take over, because workers do not vote.`,
      );
    return captionLines(
      nodes ? t`Without ${nodes}, the quorum is lost.` : t`The quorum is lost.`,
      t`Every change needs a majority of the managers: ${needed} of ${total}.`,
    );
  },
  'stepping-down': ({ leader }) =>
    captionLines(
      t`${leader} still acts as leader, but cannot change anything.`,
      t`It will step down once it notices that it has lost its majority.`,
    ),
  'no-leader': ({ locked, steppedDown: leader }) =>
    captionLines(
      leader ? t`The swarm has no leader: ${leader} lost its majority and stepped down.` : t`The swarm has no leader.`,
      lockedText(locked) || t`Too few managers are in contact to elect one.`,
    ),
  'changes-refused': () =>
    captionLines(
      t`The swarm cannot change anything.`,
      t`Commands such as \`docker service scale\` fail or hang, and failed tasks are not replaced.`,
    ),
  'still-serving': ({ containers }) =>
    containers === 0
      ? captionLines(t`No container is running in the swarm.`, t`No task can be started until the quorum is back.`)
      : captionLines(
          plural(containers, { one: '# container keeps running.', other: '# containers keep running.' }),
          t`Running tasks and published ports do not need a leader.`,
        ),
} satisfies Partial<PhaseTextBuilders>;

export function quorumRecap(outcome: Outcome<'quorum'>): CaptionText {
  const { reachable, total } = outcome.quorum;
  const lead =
    reachable === 0
      ? t`With no manager at work, the swarm accepts no changes.`
      : t`With ${reachable} of ${total} managers in contact, the swarm accepts no changes.`;
  return { ...captionLines(lead, prospectText(outcome)), keepsReason: Boolean(outcome.isFinal || outcome.locked) };
}

function prospectText({ quorum: { needed }, containers, locked, isFinal, failsRequests }: Outcome<'quorum'>): string {
  if (isFinal) return t`Too few managers can return, so the quorum cannot come back by itself.`;
  if (locked) return lockedText(locked);
  if (needed === 1)
    return containers === 0 || failsRequests
      ? t`It recovers once its only manager is back.`
      : t`Containers keep running, and the swarm recovers once its only manager is back.`;
  if (containers === 0) return t`It recovers once the quorum of ${needed} is back.`;
  if (failsRequests)
    return t`Containers keep running, but some requests fail, and recovery takes a quorum of ${needed}.`;
  return t`Containers keep running, and it recovers once the quorum of ${needed} is back.`;
}
