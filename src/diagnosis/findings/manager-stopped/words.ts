/** The user-facing text for the finding that a manager has stopped with an error. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { errorText } from '../../words/docker-terms.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'manager-stopped'> = ({ subject: { name: node }, figures }) => {
  const error = errorText(figures.error);
  return {
    symptom: t`The manager on ${node} has stopped.`,
    cause: t`Last error: “${error}”.`,
    command: 'docker info',
    host: node,
    remedy: t`Remove the cause of the error. The daemon on ${node} keeps trying to start the manager again.`,
  };
};
