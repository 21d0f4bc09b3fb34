/** The user-facing text for the finding that a name was taken for the image. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'name-as-image'> = ({ subject: { name }, figures: { image, argument } }) => {
  const form = `\`docker service create --name ${image} ${argument}\``;
  return {
    symptom: t`Docker took \`${image}\` for the image, and \`${argument}\` for its command.`,
    misfit: image,
    cause: t`Did you mean ${form}?`,
    command: `docker service inspect --pretty ${name}`,
  };
};
