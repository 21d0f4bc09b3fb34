/** The user-facing text for the finding that Swarm ignores `depends_on`. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { startOrderRemedy } from '../../words/findings/refusal-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'depends-on-ignored'> = ({ subject: { name: service }, figures }) => {
  const dependencies = shortList(figures.dependencies);
  return {
    symptom: t`A stack ignores \`depends_on\`, so ${service} does not wait for ${dependencies}.`,
    cause: t`Swarm starts each service independently of the others.`,
    remedy: startOrderRemedy(),
  };
};
