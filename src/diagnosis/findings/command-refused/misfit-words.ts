/** Explains a usage error (a `Misfit`) in a command or a stack file: names the wrong word, and shows the right form. */
import { t } from '@lingui/core/macro';
import type { Misfit } from '../../../protocol/command-report.ts';
import type { FindingText } from '../../words/findings/words.ts';
import { code, quoted } from '../../words/wording.ts';

export function usageErrorText(command: string, misfit: Misfit & { message: string }): FindingText {
  const word = misfit.word.replaceAll('`', "'");
  const help = command ? `${command} --help` : 'help';
  return {
    symptom: symptomOf(misfit.is, command && code(command), code(word)),
    misfit: word,
    cause: formText(misfit, code(help)),
    command: help,
  };
}

function symptomOf(kind: Misfit['is'], command: string, word: string): string {
  switch (kind) {
    case 'command':
      return command ? t`${command} has no command ${word}.` : t`There is no command ${word}.`;
    case 'option':
      return t`${command} has no option ${word}.`;
    case 'value':
      return t`${command} does not accept the value ${word}.`;
    case 'argument':
      return t`${command} does not accept the argument ${word}.`;
    case 'image':
      return t`Docker took ${word} for the image.`;
    case 'bare':
    case 'surplus':
      return t`${word} is an argument too many for ${command}.`;
    case 'missing':
      return t`${command} lacks an argument.`;
    case 'key':
    case 'misplaced-key':
      return t`A stack file allows no key ${word} in that place.`;
    case 'newer-key':
      return t`The file's version is too old for ${word}.`;
    case 'variable':
      return t`The stack file needs the variable ${word}, which is not set.`;
  }
}

function formText({ is, isSimilar, message, ...misfit }: Misfit & { message: string }, help: string): string {
  const [form, error] = [code(misfit.form), quoted(message)];
  if (isSimilar || is === 'bare') return t`Did you mean ${form}?`;
  if (is === 'misplaced-key') return t`Its place is ${form}, where each dot is one level of indentation.`;
  if (is === 'image')
    return t`The first word after the options and their values has to be ${form}, with a lowercase name.`;
  if (is === 'newer-key') return t`${form} allows it.`;
  if (is === 'variable') return t`Docker reads it from the shell, after ${form}.`;
  if (is === 'key') return misfit.form ? t`The keys there are ${form}.` : t`Check its spelling and its indentation.`;
  if (misfit.form) return t`The form is ${form}.`;
  return is === 'command' || is === 'option' ? t`${help} lists them all.` : t`Docker says: ${error}.`;
}
