import { t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { informedRemedy, keepRunning } from '../../words/findings/cluster-words.ts';
import { type FindingWords, sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'no-leader'> = (
  { figures: { containers, staleLeader: leader, elected, isAfterRepair, outdated }, severity },
  cause,
) =>
  elected
    ? takeoverWords(elected)
    : outdated
      ? strangerWords(outdated)
      : {
          symptom: leader
            ? t`${leader} still acts as leader, but cannot commit anything.`
            : isAfterRepair
              ? t`The managers have not elected a leader since the last repair.`
              : t`The swarm has no leader.`,
          cause: sentences(
            severity === 'problem'
              ? t`Enough managers are running, but their elections fail.`
              : leader
                ? t`Unless it reaches a majority again, the other managers will elect a new one.`
                : isAfterRepair
                  ? t`The swarm accepts no changes until they do.`
                  : t`It accepts no changes until the managers elect one.`,
            keepRunning(containers),
          ),
          command: 'docker node ls',
          remedy:
            cause?.code === 'disk-slow'
              ? ''
              : sentences(
                  t`An election usually takes less than half a minute. If it takes longer, check that the managers reach each other on port 2377.`,
                  severity === 'problem' && t`After a long outage, TCP can take two minutes to retry a connection.`,
                ),
        };

const takeoverWords = (node: string): FindingWords => ({
  symptom: t`${node} has won the election, and is taking over.`,
  cause: t`It accepts changes once a majority has stored its first Raft entry.`,
  command: 'docker node ls',
  remedy: '',
});

function strangerWords({ node, unknown }: NonNullable<FindingFigures['no-leader']['outdated']>): FindingWords {
  const others = listOf(unknown);
  return {
    symptom: t`The swarm has no leader.`,
    cause: t`${node} has missed a change of the managers, and does not know ${others}. Without its vote, no candidate has a majority.`,
    command: 'docker node ls',
    remedy: informedRemedy(),
  };
}
