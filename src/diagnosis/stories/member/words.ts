/** Builds the captions for a swarm's creation, a join, a promotion or a demotion: each step, and the recap. */
import { plural, t } from '@lingui/core/macro';
import { isIntroduced } from '../../words/introduced-terms.ts';
import { toleranceText } from '../../words/tolerance.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import type { Outcome, PhaseTextBuilders } from '../shared-words.ts';

export const memberPhases = {
  membership: ({ change, step, node }) => {
    switch (step) {
      case 'founded':
        return captionLines(
          t`${node} founds a swarm and elects itself.`,
          t`As the only manager, it needs only its own vote.`,
        );
      case 'authority':
        return captionLines(
          t`${node} has created a certificate authority and two join tokens.`,
          t`One token admits workers, and the other managers.`,
        );
      case 'token':
        return captionLines(
          t`${node} sends its join token.`,
          t`The token decides whether it becomes a worker or a manager.`,
        );
      case 'certificate':
        return captionLines(
          t`The leader accepts the token and issues a certificate to ${node}.`,
          t`From now on, that proves the node's identity and role.`,
        );
      case 'new-role':
        return captionLines(
          change === 'promote' ? t`${node} needs a manager's certificate.` : t`${node} needs a worker's certificate.`,
          t`A node's role is written in its certificate, so it asks for a new one.`,
        );
      case 'joins-raft':
        return captionLines(
          t`${node} asks to join the managers' Raft group.`,
          t`The leader first checks that it can reach port 2377 there.`,
        );
      case 'log-copied':
        return captionLines(
          isIntroduced('log')
            ? t`The leader copies its Raft log to ${node}.`
            : t`The leader copies the swarm's state to ${node}.`,
          t`Every manager keeps the swarm's whole state, so that it can take over.`,
        );
      case 'registers':
        return captionLines(t`${node} registers with the leader.`, t`Then it is Ready, and sends heartbeats.`);
      case 'leaves-raft':
        return captionLines(
          t`The managers remove ${node} from their Raft group.`,
          t`It then has no vote, and no longer counts for the quorum.`,
        );
    }
  },
} satisfies Partial<PhaseTextBuilders>;

export function memberRecap({
  change,
  role,
  quorum,
  newLeader,
  staysEmpty,
  ...outcome
}: Outcome<'membership'>): CaptionText {
  const [nodes, count] = [shortList(outcome.nodes), outcome.nodes.length];
  if (change === 'init')
    return captionLines(
      t`${nodes} leads a new swarm.`,
      t`\`docker swarm join-token worker\` prints the command with which another host joins.`,
    );
  if (change === 'join' && role === 'worker')
    return captionLines(
      plural(count, { one: `${nodes} has joined as a worker.`, other: `${nodes} have joined as workers.` }),
      staysEmpty ? t`Swarm does not rebalance, so only new tasks go there.` : t`A worker runs tasks, but has no vote.`,
    );
  if (change === 'demote' && outcome.isAbsent)
    return captionLines(
      plural(count, { one: `${nodes} no longer counts as a manager.`, other: `${nodes} no longer count as managers.` }),
      toleranceText(quorum),
    );
  const leads = {
    join: plural(count, { one: `${nodes} has joined as a manager.`, other: `${nodes} have joined as managers.` }),
    promote: plural(count, { one: `${nodes} is a manager now.`, other: `${nodes} are managers now.` }),
    demote: newLeader
      ? plural(count, {
          one: `${nodes} is a worker now, and ${newLeader} leads.`,
          other: `${nodes} are workers now, and ${newLeader} leads.`,
        })
      : plural(count, { one: `${nodes} is a worker now.`, other: `${nodes} are workers now.` }),
  };
  return captionLines(leads[change], toleranceText(quorum));
}

export const dissolvedRecap = ({ node }: Outcome<'dissolved'>): CaptionText =>
  captionLines(
    t`${node} has left, and no host is in a swarm any more.`,
    t`\`docker swarm init\` founds a new, empty one.`,
  );
