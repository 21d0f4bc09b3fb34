/** Turns what the caption says about a refused command into edits of its line. */
import { suggestSpellings } from '../../../lib/spelling-suggestions.ts';
import type { Misfit } from '../../../protocol/command-report.ts';
import type { FindingOf, Refusal } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import { after, movingBeforeImage, placesOf, replacing, withText, wordsAfter, wordsOf } from '../line-edits.ts';
import { counterpartOf } from './misplaced-options.ts';

/** The name in these errors is a wrong word, even if no other name resembles it. */
const ABOUT_A_WORD =
  /^(no-(service|node|stack|network|secret|config|container|volume|image|file)|(unknown|local)-network|empty-stack|(service|container|network|file)-name|(service|host)-port)$/;

export function corrections({ figures }: FindingOf<'command-refused'>, line: string): Correction[] {
  const { command, reason, names, similar, misfit, isService } = figures;
  const [name = ''] = names;
  // The finding outlasts other commands, such as `cat`.
  if (command !== '' && !line.includes('docker')) return [];
  if (misfit) return ofMisfit(misfit, command, line);
  if (reason === 'misplaced-option') return ofCounterpart(name, command, line);
  if (reason === 'option-after-image') return ofStrayOption(name, line);
  if (isService || reason === 'service-as-container') return asServiceCommand(command, name, line);
  return ABOUT_A_WORD.test(reason) ? ofName(reason, name, similar, line) : [];
}

function ofName(reason: Refusal, name: string, similar: string | undefined, line: string): Correction[] {
  // Docker adds the default tag to an image's name.
  const typed = reason === 'no-image' && !line.includes(name) ? name.replace(/:latest$/, '') : name;
  return replacing(line, typed, similar);
}

/** A container that could not start keeps its name. */
function ofStrayOption(option: string, line: string): Correction[] {
  const moved = movingBeforeImage(line, option);
  const name = /--name[ =]([\w.-]+)/.exec(line.slice(0, moved[0]?.from))?.[1];
  return name ? after(`docker rm ${name}`, moved) : moved;
}

/** `docker logs web` and `docker stack ps web` were given a service. */
function asServiceCommand(command: string, name: string, line: string): Correction[] {
  const [place] = placesOf(line, command);
  const verb = command.split(' ').at(-1);
  const repaired = place && withText(line, place, `docker service ${verb}`);
  return placesOf(line, name).map((wrong) => ({ ...wrong, repaired }));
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
      return isSimilar ? ofCommand(word, ownForm, line) : replacing(line, word);
    case 'option':
      return replacing(line, word, isSimilar && rightOption(word, ownForm));
    case 'value':
      return ofValue(word, form, line);
    case 'image':
      return replacing(line, word, word.toLowerCase());
    case 'bare':
      return replacing(line, word, withOption(word, form));
    case 'argument':
      return form.includes('=') ? joiningNext(word, line) : replacing(line, word);
    case 'surplus':
      return replacing(line, word);
    default:
      return [];
  }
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
