/** Finds the wrong word of a `docker-machine` line that has failed, so that the page can mark and repair it. */

import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import { type OptionSpec, readOptions } from '../../lib/text/getopt.ts';
import type { CommandError, Misfit } from '../../protocol/command-report.ts';

/** Reports are shared with a session. Any other word may be a part of a remote command, and so be private. */
const PLAIN_WORD = /^[\w.-]{1,40}$/;

const shown = (word: string): string => (PLAIN_WORD.test(word) ? word : '…');

/** Docker's errors quote the word, so the report has a standard phrase in their place. */
export const usageError = (is: Misfit['is'], word: string, form: string): CommandError => ({
  message: 'Incorrect Usage',
  misfit: { is, word: word && shown(word), form },
});

export const nameError = (name: string, problem: 'does not exist' | 'already exists'): CommandError => ({
  message: `Docker machine "${shown(name)}" ${problem}`,
});

export const missingName = (command: string): CommandError => usageError('missing', '', `${command} [OPTIONS] NAME`);

/** `known` are the words that would be right, and `prefix` is what precedes one of them in its form. */
export function unknownWord(is: Misfit['is'], word: string, known: readonly string[], prefix = ''): CommandError {
  const [meant, another] = suggestSpellings(word, known);
  const error = usageError(is, word, meant && !another ? prefix + meant : '');
  return error.misfit!.form ? { ...error, misfit: { ...error.misfit!, isSimilar: true } } : error;
}

export function wrongOption(args: readonly string[], spec: OptionSpec): CommandError | undefined {
  const read = readOptions(args, { ...spec, isGnu: true });
  if (read.ok) return undefined;
  const [option = ''] = read.error.option.split('=');
  if (read.error.kind === 'value missing') return usageError('missing', '', `${shown(option)} VALUE`);
  const known = Object.keys(spec.long ?? {}).map((name) => `--${name}`);
  return unknownWord('option', option, known);
}
