/** The user-facing text for the finding that Swarm has rolled an update back. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { newTaskFailure } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'update-rolled-back'> = ({ subject: { name: service }, figures }) => ({
  symptom: figures.isKept
    ? t`An update of ${service} failed, and is still in effect.`
    : t`An update of ${service} failed, and Swarm has rolled it back.`,
  cause: newTaskFailure(figures) || t`Swarm counts every new task that ends early as failed, whatever ended it.`,
  details: figures.isKept && t`A rollback undoes only the latest command, and another had followed the update.`,
  remedy: t`Remove the cause, then update the service again.`,
});
