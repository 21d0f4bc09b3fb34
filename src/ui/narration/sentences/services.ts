/** Sentences for services and their rolling updates. */
import { t } from '@lingui/core/macro';
import { changePhrases, changesText } from '../../../diagnosis/words/change-summary.ts';
import { withoutPrefixLength } from '../../../diagnosis/words/docker-terms.ts';
import { captionLines, joinNames } from '../../../diagnosis/words/wording.ts';
import type { ServicePayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';

export const serviceSentences: SentenceTable<ServicePayloads> = {
  'service.created': ({ name, replicas }) =>
    captionLines(t`The service ${name} was created.`, replicas === undefined ? '' : t`Desired replicas: ${replicas}.`),
  'service.updated': ({ name, ...changes }) =>
    captionLines(
      changes.rollback ? t`The service ${name} returned to its previous spec.` : t`The service ${name} has a new spec.`,
      changesText(changePhrases(changes)),
    ),
  'service.rolled-back': ({ name, ...changes }) =>
    captionLines(
      t`The service ${name} returned to its previous spec.`,
      changesText(changePhrases({ ...changes, rollback: true })),
    ),
  'service.removed': ({ name }) => captionLines(t`The service ${name} was removed.`),
  'service.allocated': ({ name, ...endpoint }) => {
    const [addresses, ports] = [joinNames(endpoint.addresses.map(withoutPrefixLength)), joinNames(endpoint.ports)];
    return captionLines(
      t`The allocator set up the endpoint of ${name}.`,
      addresses && t`Virtual IP: ${addresses}.`,
      ports && t`Published: ${ports}.`,
    );
  },
  'service.update-status': ({ service, state, failedTask }, { names }) => {
    const task = failedTask && names.task(failedTask);
    let failure = '';
    if (task) failure = t`${task} failed or ended early.`;
    else if (failedTask) failure = t`One of its new tasks failed or ended early.`;
    switch (state) {
      case 'updating':
        return captionLines(t`The rolling update of ${service} started.`);
      case 'paused':
        return captionLines(t`The update of ${service} is paused.`, failure);
      case 'completed':
        return captionLines(t`The update of ${service} is complete.`);
      case 'rollback_started':
        return captionLines(t`The rollback of ${service} started.`, failure);
      case 'rollback_paused':
        return captionLines(t`The rollback of ${service} is paused.`, failure);
      case 'rollback_completed':
        return captionLines(t`The rollback of ${service} is complete.`);
    }
  },
  'service.update.started': ({ name }) => captionLines(t`The updater began to replace the tasks of ${name}.`),
  'service.update.paused': ({ name }) => captionLines(t`The updater stopped replacing the tasks of ${name}.`),
  'service.update.completed': ({ name }) => captionLines(t`The updater finished replacing the tasks of ${name}.`),
  'service.update.rolled-back': (_, { service }) => captionLines(t`The updater decided to roll ${service} back.`),
};
