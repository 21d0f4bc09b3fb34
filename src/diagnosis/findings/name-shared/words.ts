/** The user-facing text for the finding that services share a DNS name. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'name-shared'> = ({ figures }) => {
  const { name, network } = figures;
  const services = shortList(figures.services);
  return {
    symptom: t`${services} have the same name on the network ${network}: ${name}.`,
    cause: t`A request to ${name} can reach any of them.`,
    details: t`A stack gives each service its short name as an alias on all its networks.`,
    command: `docker service inspect -f '{{json .Spec.TaskTemplate.Networks}}' ${figures.services.join(' ')}`,
    remedy: t`Unless that is intended, call each by a name that only it has, or keep them on separate networks.`,
  };
};
