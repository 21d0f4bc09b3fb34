/** Compares a refused command line with the command's definition, to find the word that does not fit and the right form. */
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Misfit } from '../../protocol/command-report.ts';
import type { Flag } from '../flags/flag.ts';
import { type Reading, readingOf } from '../flags/flag-set.ts';
import { baseName, flagForm, looksLikeValue, valueForm } from '../flags/value-forms.ts';
import { isNote } from '../opts/newer-options.ts';
import type { Command, CommandGroup } from './command.ts';
import { type ResolvedCommand, usageLine } from './usage.ts';

type Resolved = ResolvedCommand<Command | CommandGroup>;

/** Errors with these words are about how something is written, and not about the state of the swarm. */
const ABOUT_FORM = /\b(invalid|unknown|unrecognized|unsupported|expected|must|bad|parsing|not a valid)\b/i;
const MAX_CHOICES = 10;
const MAX_WORD = 40;

/** `message` is the error that the command ended with. Returns null if the line is not known to be at fault. */
export function misfitIn(resolved: Resolved, words: readonly string[], message: string): Misfit | null {
  if (isNote(message)) return null;
  const misfit = findMisfit(resolved, words, message);
  return misfit && { ...misfit, word: withoutPrivate(misfit, resolved.path, words, message) };
}

function findMisfit(resolved: Resolved, words: readonly string[], message: string): Misfit | null {
  const { command, path } = resolved;
  if (command.kind === 'command' && command.disableFlagParsing) return null;
  const reading = readingOf(command.flags ?? [], words, command.kind === 'command' && command.interspersed);
  const flags = (command.flags ?? []).filter(({ hidden }) => !hidden);
  const last = reading.options.at(-1);
  // With one dash, a long option is read as several short ones.
  const undashed = words.find((word) => flags.some(({ name }) => word.split('=')[0] === `-${name}`));
  if (reading.unknown && command.kind === 'group' && flags.length === 0) {
    const [word = ''] = reading.unknown.split('=');
    return { ...unknownCommand(path, command.commands, [word.replace(/^-+/, '')]), is: 'option', word };
  }
  if (reading.unknown) return unknownOption(reading.unknown, words, flags, resolved);
  if (!reading.isComplete && undashed) return unknownOption(undashed, words, flags, resolved);
  if (!reading.isComplete) return last ? wrongValue(last) : null;
  if (command.kind === 'group') return unknownCommand(path, command.commands, reading.args);
  return command.args(reading.args)
    ? wrongCount({ command, path }, reading, flags)
    : namedByError({ command, path }, reading, message);
}

/** `words` begin with the name that none of `commands` has. */
export function unknownCommand(
  path: string,
  commands: CommandGroup['commands'],
  [word = '', next]: readonly string[],
): Misfit {
  const names = commands.filter((one) => one.kind === 'group' || !one.hidden).map(({ name }) => name);
  const groups = commands.filter((one) => one.kind === 'group' && one.commands.some(({ name }) => name === word));
  const owner =
    groups.find(({ name }) => name === next) ?? only(groups.filter((one) => one.kind === 'group' && !one.isPlugin));
  const meant = only(suggestSpellings(word, names)) ?? (owner && `${owner.name} ${word}`);
  if (meant) return { is: 'command', word, form: `${path} ${meant}`, isSimilar: true };
  return { is: 'command', word, form: names.length > MAX_CHOICES ? '' : `${path} ${names.sort().join('|')}` };
}

const only = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

function unknownOption(
  typed: string,
  words: readonly string[],
  flags: readonly Flag<unknown>[],
  resolved: Resolved,
): Misfit {
  const [word = '', value = words[words.indexOf(typed) + 1] ?? ''] = typed.split('=');
  const meant = similarFlag(word.replace(/^-+/, ''), value, flags);
  if (meant) return { is: 'option', word, form: flagForm(meant), isSimilar: true };
  const isShort = (letter: string): boolean => flags.some(({ shorthand }) => shorthand === letter);
  if (/^--\w{1,3}$/.test(word) && [...word.slice(2)].every(isShort))
    return { is: 'option', word, form: word.slice(1), isSimilar: true };
  const taker = flagTaking(word, value, flags);
  if (taker) {
    const letter = word.length === 2 && taker.shorthand;
    const form = letter ? flagForm(taker).replace(/^\S+/, `-${letter}`) : flagForm(taker);
    return { is: 'option', word, form, isSimilar: true };
  }
  const forms = flags.map(flagForm).join('] [');
  const form = flags.length > MAX_CHOICES ? '' : usageLine(resolved).replace('OPTIONS', forms);
  // The rest of a short option may be its value.
  return { is: 'option', word: word.startsWith('--') ? word : word.replace(/(?<=^.{2}).{3,}/, '…'), form };
}

/** Finds the flag that the value is for, which another command may know by that name, as in `stack deploy -f a.yml`. */
function flagTaking(word: string, value: string, flags: readonly Flag<unknown>[]): Flag<unknown> | undefined {
  if (!/^-(\w|-.+)$/.test(word)) return undefined;
  // Many options take a number, so the letter has to fit too.
  const fits = ({ name }: Flag<unknown>): boolean => !/^\d+$/.test(value) || word === `-${name[0]}`;
  return only(flags.filter((flag) => looksLikeValue(flag, value) && fits(flag)));
}

/** Finds the flag of which this is a misspelling, a part of the name, a value, or the kind of value. */
function similarFlag(name: string, value: string, flags: readonly Flag<unknown>[]): Flag<unknown> | undefined {
  const spellings = suggestSpellings(
    name,
    flags.flatMap((flag) => [flag.name, baseName(flag)]),
  );
  const parts = name.split('-').map((part) => part.replace(/s$/, ''));
  const similar = [
    flags.filter((flag) => spellings.includes(flag.name) || spellings.includes(baseName(flag))),
    flags.filter((flag) => flag.values?.includes(name)),
    flags.filter(
      (flag) => flag.values?.includes(value) !== false && parts.every((part) => flag.name.split('-').includes(part)),
    ),
    flags.filter((flag) => valueForm(flag)?.includes(`_${parts.join().toUpperCase()}:`)),
  ];
  return similar.map(only).find(Boolean);
}

function wrongValue({ flag, text }: Reading['options'][number]): Misfit {
  if (!text) return { is: 'missing', word: '', form: flagForm(flag) };
  // If its form is right, the error itself says more.
  return { is: 'value', word: text, form: valueForm(flag) && !looksLikeValue(flag, text) ? flagForm(flag) : '' };
}

function wrongCount(
  resolved: ResolvedCommand<Command>,
  { args, options }: Reading,
  flags: readonly Flag<unknown>[],
): Misfit {
  const form = usageLine(resolved);
  const surplus = args.findLast((_, count) => resolved.command.args(args.slice(0, count)) === null);
  if (surplus === undefined) return { is: 'missing', word: '', form };
  const unused = flags.filter((flag) => !options.some((given) => given.flag === flag));
  for (const word of args) {
    const name = word.replace(/^\p{Pd}+|=.*/gu, '');
    const flag = flags.find((one) => one.name === name) ?? only(unused.filter((one) => looksLikeValue(one, word)));
    if (flag) return { is: 'bare', word, form: form.replace('[OPTIONS]', flagForm(flag)) };
  }
  return { is: 'surplus', word: surplus, form };
}

/** The line could be read, so only the error can tell which of its words is wrong. */
function namedByError(resolved: ResolvedCommand<Command>, { args, options }: Reading, message: string): Misfit | null {
  const form = usageLine(resolved);
  const [error = ''] = message.replace(/^rpc error: .*? desc = /, '').split('\n');
  const named = new Set(error.split(/[\s"'(),]+/).map((word) => word.replace(/[.:]$/, '')));
  const wanted = resolved.command.flags.find(({ name }) => named.has(`--${name}`));
  if (wanted && /^specify/i.test(error))
    return { is: 'missing', word: '', form: form.replace('[OPTIONS]', flagForm(wanted)) };
  // The errors of a file can mention any name.
  if (!ABOUT_FORM.test(error) || /^docker (compose|stack (deploy|config)|(image )?build)/.test(resolved.path))
    return null;
  // A short word may be part of the error's own sentence.
  const isCited = (word: string): boolean =>
    named.has(word) && (!/^[a-z]{0,3}$/.test(word) || new RegExp(`["']${word}["']| ${word}(:|$)`).test(error));
  const valued = options.filter(({ flag }) => flag.noValueText === undefined);
  const isAboutImage = /reference format|repository\/tag/.test(error);
  const option = isAboutImage
    ? valued.find(({ flag }) => flag.name === 'image')
    : (only(valued.filter(({ text = '' }) => isCited(text))) ??
      only(valued.filter(({ flag }) => named.has(baseName(flag)))));
  if (option) return wrongValue(option);
  const [first = ''] = args;
  if (isAboutImage && /\] IMAGE/.test(form)) {
    // An option with a typographic dash is read as the image.
    const flag = resolved.command.flags.find(({ name }) => name === first.replace(/^\p{Pd}+/u, ''));
    return flag
      ? { is: 'option', word: first, form: flagForm(flag), isSimilar: true }
      : { is: 'image', word: first, form: '[REGISTRY/]NAME[:TAG]' };
  }
  const word = args.find((one) => isCited(one.replace(/.*=/, '')) || isCited(one));
  return word ? { is: 'argument', word, form } : null;
}

/** Reports are shared with a session. Beyond Docker's own error, they keep nothing that may be a credential or a part of one. */
function withoutPrivate({ is, word }: Misfit, path: string, words: readonly string[], message: string): string {
  const isKnown = is === 'option' || word.split('=').every((part) => message.includes(part));
  const isSensitive = /secret|login|unlock|pass|token|key| -e | --env/i.test([path, ...words].join(' '));
  const shown = isKnown
    ? word
    : isSensitive
      ? '…'
      : word.replace(/(?<=^(?!node\.)[^=]*=|^SWM...-|:\/\/)(?!\d{1,3}$).+/s, '…');
  return shown.length > MAX_WORD ? '…' : shown;
}
