/** The user-facing text for the finding that a task did not get the older volume. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { pinRemedy } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'volume-not-reused'> = ({
  subject: { name: service },
  figures: { task, volume, from, to },
}) => ({
  symptom: t`${task} runs on ${to}, with a new volume named ${volume}.`,
  cause: t`${from} has an older volume of that name, whose files the task does not see.`,
  command: `docker volume inspect ${volume}`,
  host: from,
  remedy: [t`This matters only if the service needs those files.`, pinRemedy(service, from)],
});
