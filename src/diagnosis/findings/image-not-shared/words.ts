/** The user-facing text for the finding that only one node has an image. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { shortImageName } from '../../words/docker-terms.ts';
import { run } from '../../words/findings/remedy.ts';
import type { Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'image-not-shared'> = ({ subject: { name: service }, figures }) => {
  const [node, image, others] = [figures.holder, shortImageName(figures.image), listOf(figures.lacking)];
  return {
    symptom: t`${node} has the image ${image}, but ${others} could not pull it from a registry.`,
    cause: t`Swarm does not copy images between nodes.`,
    remedy: [
      t`Push the image to a registry under a new tag.`,
      run(`docker service update --image IMAGE:TAG ${service}`, { when: 'advice-followed' }),
    ],
  };
};
