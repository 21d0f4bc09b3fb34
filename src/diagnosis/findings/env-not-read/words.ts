/** The user-facing text for the finding that a stack has not read `.env`. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { dotEnvRemedy } from '../../words/findings/refusal-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'env-not-read'> = ({ subject: { name: service }, figures }) => {
  const variables = shortList(figures.variables);
  return {
    symptom: t`\`docker stack deploy\` did not read .env to fill in ${variables} for ${service}.`,
    cause: t`Unlike \`docker compose\`, it uses only exported variables.`,
    details: t`Any other is empty, or takes its default.`,
    command: `docker service inspect --pretty ${service}`,
    remedy: dotEnvRemedy(),
  };
};
