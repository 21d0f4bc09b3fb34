/** Turns what the caption says about a refused command into edits of its line. */
import { suggestSpellings } from '../../../lib/spelling-suggestions.ts';
import type { Misfit } from '../../../protocol/command-report.ts';
import type { FindingOf, Refusal } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import type { ProgramMismatch } from '../../../protocol/mismatch.ts';
import { after, movingBeforeImage, placesOf, replacing, withText, wordsAfter, wordsOf } from '../line-edits.ts';
import { counterpartOf } from './misplaced-options.ts';

/** The name in these errors is a wrong word, even if no other name resembles it. */
const ABOUT_A_WORD =
  /^(no-(service|node|machine|stack|network|secret|config|container|volume|image|file)|(unknown|local)-network|empty-stack|(service|container|network|file|machine)-name|(service|host)-port)$/;

export function corrections({ figures }: FindingOf<'command-refused'>, line: string): Correction[] {
  const { command, reason, names, similar, misfit, mismatch } = figures;
  const [name = ''] = names;
  // The finding outlasts other commands, such as `cat`.
  if (command !== '' && !line.includes('docker')) return [];
  if (misfit) return ofMisfit(misfit, command, line);
  if (reason === 'misplaced-option') return ofCounterpart(name, command, line);
  if (reason === 'option-after-image') return freeingName(movingBeforeImage(line, name), command, line);
  if (mismatch?.of === 'program') return freeingName(ofProgram(mismatch, line), command, line);
  if (mismatch?.of === 'scope' && (mismatch.is === 'service' || mismatch.is === 'stack'))
    return ofKind(command, name, mismatch, line);
  return ABOUT_A_WORD.test(reason) ? ofName(reason, name, similar, line) : [];
}

function ofName(reason: Refusal, name: string, similar: string | undefined, line: string): Correction[] {
  // Docker adds the default tag to an image's name.
  const typed = reason === 'no-image' && !line.includes(name) ? name.replace(/:latest$/, '') : name;
  return replacing(line, typed, similar);
}

/** A container that could not start keeps its name. */
function freeingName(corrections: Correction[], command: string, line: string): Correction[] {
  const name = command.endsWith(' run') && /--name[ =]([\w.-]+)/.exec(line.slice(0, corrections[0]?.from))?.[1];
  return name ? after(`docker rm ${name}`, corrections) : corrections;
}

/** Quotes have made one word of a program and its arguments. */
function ofProgram({ first, needsShell }: ProgramMismatch, line: string): Correction[] {
  return wordsOf(line)
    .filter(({ text }) => /^["']/.test(text) && text.startsWith(`${first} `, 1))
    .map((word) => ({
      ...word,
      repaired: withText(line, word, needsShell ? `sh -c ${word.text}` : word.text.slice(1, -1)),
    }));
}

/** The command is for another kind of object than the one that it names, as in `docker logs web`. */
function ofKind(command: string, typed: string, meant: { is: string; name: string }, line: string): Correction[] {
  const right = `docker ${meant.is} ${command.split(' ').at(-1)}`;
  return placesOf(line, typed).map((place) => ({
    ...place,
    repaired: withText(line, place, meant.name).replace(command, right),
  }));
}

/** An option of `docker run` was given to a service. */
function ofCounterpart(option: string, command: string, line: string): Correction[] {
  const [flag] = counterpartOf(command, option)?.option?.split(' ') ?? [];
  return placesOf(line, option).map((place) => {
    const [value] = wordsAfter(line, place);
    if (!flag || !value) return place;
    const repaired = withText(line, { from: place.from, to: value.to }, `${flag} ${serviceValue(flag, value.text)}`);
    return { ...place, repaired };
  });
}

const RESTART_CONDITIONS: Readonly<Record<string, string>> = { always: 'any', 'unless-stopped': 'any', no: 'none' };

function serviceValue(flag: string, value: string): string {
  if (flag === '--restart-condition') return RESTART_CONDITIONS[value] ?? value;
  const [source = '', target, mode] = value.split(':');
  if (!flag.startsWith('--mount') || !target) return value;
  const type = /^[\w-]/.test(source) ? 'volume' : 'bind';
  return `type=${type},source=${source},target=${target}${mode === 'ro' ? ',readonly' : ''}`;
}

function ofMisfit({ is, word, form, isSimilar }: Misfit, command: string, line: string): Correction[] {
  const ownForm = form.startsWith(`${command} `) ? form.slice(command.length + 1) : form;
  switch (is) {
    case 'command':
      // Another program was meant, as in `docker machine ls`.
      if (isSimilar && command !== '' && ownForm === form) return ofProgramName(command, word, form, line);
      return isSimilar ? ofCommand(word, ownForm, line) : replacing(line, word);
    case 'option':
      return replacing(line, word, isSimilar && rightOption(word, ownForm));
    case 'value':
      return ofValue(word, form, line);
    case 'image':
      return replacing(line, word, word.toLowerCase());
    case 'bare':
      return form.includes('"COMMAND"') ? quotingRest(word, line) : replacing(line, word, withOption(word, form));
    case 'argument':
      return form.includes('=') ? joiningNext(word, line) : replacing(line, word);
    case 'surplus':
      return replacing(line, word);
    default:
      return [];
  }
}

function ofProgramName(command: string, word: string, program: string, line: string): Correction[] {
  const words = wordsOf(line);
  return words.flatMap(({ text, from }, index) => {
    const next = words[index + 1];
    if (text !== command || next?.text !== word) return [];
    return { from, to: next.to, repaired: withText(line, { from, to: next.to }, program) };
  });
}

/** In `docker ls service`, the right words include the next one. */
function ofCommand(word: string, right: string, line: string): Correction[] {
  return placesOf(line, word)
    .reverse()
    .map((place) => {
      const [next] = wordsAfter(line, place);
      const to = next && right.startsWith(`${next.text} `) ? next.to : place.to;
      return { ...place, repaired: withText(line, { from: place.from, to }, right) };
    });
}

/** `--global` is one of the values in `--mode replicated|global`. */
function rightOption(word: string, form: string): string {
  const [flag = '', values = ''] = form.split(' ');
  const name = word.replace(/^-+/, '');
  return values.split('|').includes(name) ? `${flag} ${name}` : flag;
}

/** The word is the value of the form's option, or that option without its dashes. */
function withOption(word: string, form: string): string | undefined {
  const flag = /--[\w-]+/.exec(form)?.[0];
  const undashed = `--${word.replace(/^\p{Pd}+/u, '')}`;
  return flag && (undashed.split('=')[0] === flag ? undashed : `${flag} ${word}`);
}

function ofValue(word: string, form: string, line: string): Correction[] {
  const [flag = '', values = ''] = form.split(' ');
  // A report hides the end of a value that may be private.
  const typed = /.…$/.test(word) ? wordsOf(line).find(({ text }) => text.startsWith(word.slice(0, -1)))?.text : word;
  if (!typed) return [];
  const all = replacing(line, typed, rightValue(typed, values));
  const afterFlag = all.filter(({ from }) =>
    line
      .slice(0, from)
      .replace(/[\s='"]+$/, '')
      .endsWith(flag),
  );
  return afterFlag.length > 0 ? afterFlag : all;
}

function rightValue(value: string, form: string): string | undefined {
  if (form === 'KEY==VALUE') return /^[^=!]+=[^=]+$/.test(value) ? value.replace('=', '==') : undefined;
  if (form.includes('(ms|s')) return /^\d+$/.test(value) ? `${value}s` : undefined;
  const choices = /^[a-z|-]+$/.test(form) ? form.split('|') : [];
  const lower = value.toLowerCase();
  const begun = choices.filter((choice) => lower.startsWith(choice) || choice.startsWith(lower));
  const [meant, another] = begun.length > 0 ? begun : suggestSpellings(lower, choices);
  return another === undefined ? meant : undefined;
}

/** `web 3` stands for `web=3`. */
function joiningNext(word: string, line: string): Correction[] {
  return placesOf(line, word).map((place) => {
    const [next] = wordsAfter(line, place);
    return next ? { ...place, repaired: withText(line, { from: place.to, to: next.from }, '=') } : place;
  });
}

/** An update takes a program and its arguments as the one value of `--args`. */
function quotingRest(word: string, line: string): Correction[] {
  return placesOf(line, word).map((place) => {
    const rest = { from: place.from, to: (wordsAfter(line, place).at(-1) ?? place).to };
    const text = line.slice(rest.from, rest.to);
    const quote = text.includes('"') ? "'" : '"';
    return text.includes(quote)
      ? place
      : { ...place, repaired: withText(line, rest, `--args ${quote}${text}${quote}`) };
  });
}
