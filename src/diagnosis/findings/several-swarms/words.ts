/** The user-facing text for the finding that the hosts form separate swarms. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'several-swarms'> = ({ figures }) => {
  const { shown, forced } = figures;
  const leaders = shortList(figures.leaders);
  return {
    symptom: figures.isLeaderless
      ? t`${leaders} are managers of separate swarms.`
      : t`${leaders} lead separate swarms.`,
    cause: shown ? t`The page shows only the swarm of ${shown}.` : '',
    details: forced
      ? t`A new cluster was forced on ${forced}, but the other managers have a quorum too. Both sides accept changes.`
      : t`Each \`docker swarm init\` creates a new swarm.`,
    host: figures.leaders.at(-1) ?? '',
    remedy: [
      t`Keep one swarm. On the other's nodes, run \`docker swarm leave --force\`, and then the command that \`docker swarm join-token worker\` prints.`,
      forced &&
        t`If the two sides meet before that, the swarm of ${forced} can take over, and then the other's changes are lost.`,
    ],
  };
};
