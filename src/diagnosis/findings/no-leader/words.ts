/** The user-facing text for the finding that the managers have no leader. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { containersKeepRunningText, forceNewClusterAdvice } from '../../words/findings/cluster-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { backoffText } from '../../words/wait-text.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'no-leader'> = ({ figures, severity }, cause) => {
  const { staleLeader: leader, elected: node, isAfterRepair, outdated } = figures;
  if (node)
    return {
      symptom: t`${node} has won the election, and is taking over.`,
      cause: t`It accepts changes once a majority has stored its first Raft entry.`,
    };
  if (outdated) {
    const [node, others] = [outdated.node, shortList(outdated.unknown)];
    return {
      symptom: t`The swarm has no leader.`,
      cause: t`${node} has missed a change of the managers, and does not know ${others}.`,
      remedy: [t`Bring back a manager that knows of the change.`, forceNewClusterAdvice()],
    };
  }
  const symptom = leader
    ? t`${leader} still acts as leader, but cannot commit anything.`
    : isAfterRepair
      ? t`The managers have not elected a leader since the last repair.`
      : t`The swarm has no leader.`;
  if (figures.isBackedOff)
    return {
      symptom,
      cause: backoffText(),
      remedy: t`After a long outage, TCP can take two minutes to retry a connection.`,
    };
  return {
    symptom,
    cause:
      severity === 'problem' ? t`Enough managers are running, but their elections fail.` : containersKeepRunningText(),
    remedy: cause?.code !== 'disk-slow' && [
      t`An election usually takes less than half a minute. If it takes longer, check that the managers reach each other on port 2377.`,
      severity === 'problem' && t`After a long outage, TCP can take two minutes to retry a connection.`,
    ],
  };
};
