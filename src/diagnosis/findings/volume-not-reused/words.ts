import { t } from '@lingui/core/macro';
import { pinRemedy, stackFileRemedy } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'volume-not-reused'> = ({
  subject: { name: service },
  figures: { task, volume, from, to, isConstrained, isInStack },
}) => ({
  symptom: t`${task} runs on ${to}, with a new volume named ${volume}.`,
  cause: t`${from} has an older volume of that name, with files in it. A volume belongs to one node, so the task does not see them.`,
  command: `docker volume inspect ${volume}`,
  host: from,
  remedy: sentences(
    t`This matters only if the service needs those files.`,
    pinRemedy(service, from, isConstrained),
    isInStack && stackFileRemedy(),
  ),
});
