/** The user-facing text for the finding that no node suits a global service. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { forceUpdate } from '../../words/findings/remedy.ts';
import { constraintRemedy } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'no-eligible-node'> = ({
  subject: { name: service },
  figures: { isJob, unavailable },
}) => ({
  symptom: t`${service} runs nowhere.`,
  cause: isJob
    ? t`A global job picks its nodes when it starts, and has none that is Ready, Active and meets its constraints.`
    : t`A global service needs a node that is Ready, Active and meets its constraints, and there is none.`,
  command: `docker service inspect --pretty ${service}`,
  remedy: [
    unavailable ? t`Make ${unavailable} Ready and Active.` : constraintRemedy(),
    isJob && forceUpdate(service, 'advice-followed'),
  ],
  prevention: () => ({
    remedy: t`Keep a second node available that meets its constraints, if it has any.`,
    setting: ['deploy', 'placement', 'constraints'],
  }),
});
