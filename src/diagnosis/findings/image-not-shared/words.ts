import { t } from '@lingui/core/macro';
import { shortImageName } from '../../words/docker-terms.ts';
import { servicePs } from '../../words/findings/service-words.ts';
import type { Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'image-not-shared'> = ({ subject: { name: service }, figures }) => {
  const [node, image, others] = [figures.holder, shortImageName(figures.image), listOf(figures.lacking)];
  return {
    symptom: t`${node} has the image ${image}, but ${others} could not pull it from a registry.`,
    cause: t`Swarm does not copy images between nodes.`,
    command: servicePs(service),
    remedy: '',
  };
};
