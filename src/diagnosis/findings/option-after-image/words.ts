/** The user-facing text for the finding that an option came after the image. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { code } from '../../words/wording.ts';

export const words: FindingTextBuilder<'option-after-image'> = ({ subject: { name }, figures }) => {
  const option = code(figures.option);
  return {
    symptom: t`${option} came after the image, so Docker passed it to the container.`,
    cause: t`Put Docker's own options before the image.`,
    ...(figures.container
      ? { command: 'docker ps -a --no-trunc', host: name }
      : { command: `docker service inspect --pretty ${name}` }),
    remedy: [
      figures.container
        ? runCommand(`docker rm -f ${figures.container}`, { host: name })
        : runCommand(`docker service rm ${name}`),
      t`Create it again with ${option} before the image.`,
    ],
  };
};
