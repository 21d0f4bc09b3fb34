/** The user-facing text for the finding that tasks run an outdated build. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'image-rebuilt'> = ({
  subject: { name: service },
  figures: { image, node, isRetried },
}) => ({
  symptom: t`${image} was built on ${node}, but tasks of ${service} still run the old image.`,
  cause: isRetried
    ? t`The update left the image reference as it was, so nothing was replaced.`
    : t`Swarm replaces tasks only when the service changes.`,
  remedy: [
    t`Push the image to a registry under a new tag.`,
    runCommand(`docker service update --image IMAGE:TAG ${service}`, { when: 'advice-followed' }),
  ],
});
