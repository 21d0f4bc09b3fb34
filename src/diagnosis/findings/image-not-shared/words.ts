/** The user-facing text for the finding that only one node has an image. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { registryAdvice } from '../../words/container-remedies.ts';
import { shortImageName } from '../../words/docker-terms.ts';
import { runCommand } from '../../words/findings/remedy.ts';
import { explanationOf, type FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'image-not-shared'> = ({ subject: { name: service }, figures }) => {
  const [node, image, others] = [figures.holder, shortImageName(figures.image), shortList(figures.lacking)];
  const symptom = t`${node} has the image ${image}, but ${others} could not pull it from a registry.`;
  if (figures.lacksRegistry) return { symptom, ...explanationOf(registryAdvice(image, figures.lacking[0]!)) };
  return {
    symptom,
    cause: t`Swarm does not copy images between nodes.`,
    remedy: [
      t`Push the image to a registry under a new tag.`,
      runCommand(`docker service update --image IMAGE:TAG ${service}`, { when: 'advice-followed' }),
    ],
  };
};
