/**
 * Splits `haproxy.cfg` into words, and applies its variables and `.if` blocks. Source: its manual, chapter 2.
 *
 * Only the conditions `defined`, `streq` and `strneq` are modelled. With any other, the whole block is left out, and errors in
 * the file are then reported as notes.
 */
import { notModelled } from '../messages.ts';
import type { HaproxyConfig, Line } from './config.ts';

export type Environment = Map<string, string>;

/** `done` is a block of which no further branch applies. */
type Branch = 'taken' | 'waiting' | 'done';

/** Returns the lines that apply. `setenv` and its relatives change `environment`, also for later files. */
export function preprocess(config: HaproxyConfig, environment: Environment, path: string, text: string): Line[] {
  const open: Branch[] = [];
  const lines = text.split('\n').flatMap((row, index): Line[] => {
    const place = `[${path}:${index + 1}]`;
    environment.set('.FILE', path).set('.LINE', String(index + 1));
    const words = wordsOf(environment, row);
    const [keyword = '', ...rest] = words;
    const [name = '', value = ''] = rest;
    const enter = (): Branch => {
      const isMet = holds(environment, rest.join(' '));
      if (isMet !== null) return isMet ? 'taken' : 'waiting';
      config.warnings.push(notModelled(`the whole block of '${words.join(' ')}' in ${place}`));
      config.skipped.push('.if');
      return 'done';
    };
    const isActive = open.every((branch) => branch === 'taken');
    if (keyword === '.if') open.push(isActive ? enter() : 'done');
    else if (/^\.(elif|else|endif)$/.test(keyword)) {
      const before = open.pop();
      if (!before) config.errors.push(`parsing ${place}: lone '${keyword}' with no matching '.if'.`);
      else if (keyword !== '.endif') open.push(before !== 'waiting' ? 'done' : keyword === '.else' ? 'taken' : enter());
    } else if (!isActive || words.length === 0) return [];
    else if (keyword === '.alert') config.errors.push(`parsing ${place}: '${name}'.`);
    else if (keyword.startsWith('.')) config.warnings.push(notModelled(`'${keyword}' in ${place}`));
    else if (keyword === 'setenv') environment.set(name, value);
    else if (keyword === 'presetenv') environment.set(name, environment.get(name) ?? value);
    else if (keyword === 'unsetenv' || keyword === 'resetenv') {
      for (const key of environment.keys())
        if (rest.includes(key) === (keyword === 'unsetenv')) environment.delete(key);
    } else return [{ words: withPlainAddress(environment, words), place }];
    return [];
  });
  if (open.length > 0) config.errors.push(`parsing [${path}]: non-terminated '.if' block.`);
  return lines;
}

/** Evaluates the condition of an `.if`. Returns null if it is not modelled. */
function holds(environment: Environment, condition: string): boolean | null {
  const term = (text: string): boolean | null => {
    if (text.startsWith('!')) return term(text.slice(1).trim()) === null ? null : !term(text.slice(1).trim());
    if (/^\d*$/.test(text)) return Number(text) !== 0;
    const [, name, first = '', second = ''] = /^(\w+)\(([^,()]*),?([^,()]*)\)$/.exec(text) ?? [];
    if (name === 'defined') return environment.has(first);
    return name === 'streq' || name === 'strneq' ? (first === second) === (name === 'streq') : null;
  };
  const alternatives = condition.split('||').map((all) => all.split('&&').map((text) => term(text.trim())));
  return alternatives.flat().includes(null) ? null : alternatives.some((terms) => terms.every(Boolean));
}

/** Marks where `${NAME[*]}` splits a word. No row contains it. */
const BREAK = '\r';

function expanded(environment: Environment, text: string): string {
  return text.replace(/\$\{(\.?\w+)(\[\*\])?(?:-([^}]*))?\}|\$(\w+)/g, (_, braced, splits, fallback, bare) => {
    const value: string = environment.get(braced ?? bare) ?? fallback ?? '';
    return splits ? value.trim().replace(/\s+/g, BREAK) : value;
  });
}

function wordsOf(environment: Environment, row: string): string[] {
  const words = row.match(/#.*|(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s#])+/g) ?? [];
  const weakly = (text: string): string =>
    expanded(environment, text)
      .replaceAll('\\n', '\n')
      .replace(/\\(["\\])/g, '$1');
  return words
    .filter((word) => !word.startsWith('#'))
    .flatMap((word) =>
      word
        .replace(
          /"((?:\\.|[^"\\])*)"|'([^']*)'|\\([ #\\])/g,
          (_, weak, strong, escaped) => strong ?? escaped ?? weakly(weak),
        )
        .split(BREAK),
    );
}

/** The position of the address in each kind of line that has one. */
export const ADDRESS_AT = new Map(Object.entries({ bind: 1, server: 2, 'server-template': 3 }));

/** Variables in an address need no quotes, and prefixes for TCP over IPv4 change nothing. An empty word ends the line. */
function withPlainAddress(environment: Environment, words: string[]): string[] {
  const at = ADDRESS_AT.get(words[0]!);
  if (at === undefined || words[at] === undefined) return words;
  const address = expanded(environment, words[at]).replace(/(?<=^|,)((stream\+)?ipv4|tcp4?)@/g, '');
  const end = words.indexOf('', at + 1);
  return [...words.slice(0, at), address, ...words.slice(at + 1, end < 0 ? undefined : end)];
}
