/** The user-facing text for the finding that the user's command has failed. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { failedText } from '../../words/findings/refusal-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { quoted } from '../../words/wording.ts';

export const words: FindingTextBuilder<'command-failed'> = ({
  subject: { name: node },
  figures: { command, message, exit },
}) => {
  const [error, status] = [quoted(message), String(exit)];
  return {
    symptom: failedText(command, node),
    cause: exit === null ? t`Docker says: ${error}.` : t`Its exit status is ${status}, and its output may say why.`,
    command: command && `${command} --help`,
  };
};
