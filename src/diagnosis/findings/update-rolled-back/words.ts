import { t } from '@lingui/core/macro';
import { newTaskFailure, servicePs } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'update-rolled-back'> = ({ subject: { name: service }, figures }) => ({
  symptom: figures.isKept
    ? t`An update of ${service} failed, and is still in effect.`
    : t`An update of ${service} failed, and Swarm has rolled it back.`,
  cause: sentences(
    newTaskFailure(figures) || t`Swarm counts every new task that ends early as failed, whatever ended it.`,
    figures.isKept && t`A rollback undoes only the latest command, and another had followed the update.`,
  ),
  command: servicePs(service),
  remedy: t`Remove the cause, then update the service again.`,
});
