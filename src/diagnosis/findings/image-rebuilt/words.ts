import { t } from '@lingui/core/macro';
import { servicePs } from '../../words/findings/service-words.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'image-rebuilt'> = ({ subject: { name: service }, figures: { image, node, isRetried } }) => ({
  symptom: t`${image} was built on ${node}, but tasks of ${service} still run the old image.`,
  cause: isRetried
    ? t`The update left the service's image reference as it was, so Swarm saw no reason to replace a task.`
    : t`A build changes only the images of one node. Swarm replaces tasks when the service changes.`,
  command: servicePs(service),
  remedy: t`Push the image to a registry under a new tag, and give the service that tag with docker service update --image.`,
});
