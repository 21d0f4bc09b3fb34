/**
 * Tab completion. It finds the word being typed and its command, then asks that command's completer (such as
 * `docker`'s) or completes file names.
 */

import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { HelpedWord, WordHelp } from '../../protocol/word-help.ts';
import { fileNames } from '../os/complete-file-name.ts';
import type { Completer, HostContext } from '../process.ts';
import type { Shell } from '../shell.ts';

/** The word being typed. */
export interface CompletionContext {
  /** Words of the command so far, without quotes; the last one is being typed. */
  words: string[];
  /** Index of the character at which the raw last word begins. */
  start: number;
  /** The quote that is open in the last word, or ''. */
  quote: string;
  /** The last word is the target of a redirection. */
  isRedirection: boolean;
}

export interface Completions {
  context: CompletionContext;
  /** Whole words. */
  candidates: string[];
  /** The help for each of several candidates. Null unless all have some. */
  help: WordHelp[] | null;
}

/** Splits the text before the cursor into words. */
function completionContext(text: string): CompletionContext {
  let words: string[] = [];
  let word = '';
  let start = 0;
  let quote = '';
  let inWord = false;
  let isRedirection = false;
  const chars = [...text];
  const endWord = (next: number): void => {
    if (inWord) {
      words.push(word);
      isRedirection = false;
    }
    word = '';
    inWord = false;
    start = next;
  };
  for (let i = 0; i < chars.length; i++) {
    const char = chars[i]!;
    if (quote !== '') {
      if (char === quote) quote = '';
      else if (char === '\\' && quote === '"' && i + 1 < chars.length) word += chars[++i];
      else word += char;
    } else if (char === '"' || char === "'") {
      quote = char;
      inWord = true;
    } else if (char === '\\' && chars[i + 1] === '\n') {
      i++;
      if (!inWord) start = i + 1;
    } else if (char === '\\') {
      word += chars[++i] ?? '';
      inWord = true;
    } else if (/\s/.test(char) && char !== '\n') endWord(i + 1);
    else if (/[|;&()`\n]/.test(char)) {
      endWord(i + 1);
      words = [];
    } else if (/[<>]/.test(char)) {
      endWord(i + 1);
      isRedirection = true;
    } else {
      word += char;
      inWord = true;
    }
  }
  const assignments = words.findIndex((each) => !/^[A-Za-z_]\w*=/.test(each));
  words = words.slice(assignments < 0 ? words.length : assignments);
  return { words: [...words, word], start, quote, isRedirection };
}

/** Returns all candidates for the word at the cursor. */
export async function completeLine(
  text: string,
  shell: Shell,
  completers: ReadonlyMap<string, Completer>,
): Promise<Completions> {
  const context = completionContext(text);
  const candidates = await candidatesFor(context, shell, completers);
  const describe = (word: string) => helpFor(context.words.with(-1, word), shell.host, completers);
  const help = candidates.length > 1 ? await Promise.all(candidates.map(describe)) : [];
  return { context, candidates, help: help.every(({ length }) => length > 0) ? help.flat() : null };
}

/** Longer lines hold files, and are not searched to their end. */
const MAX_DESCRIBED = 2000;

/** Returns the subcommands and flags of a line, with their help. */
export async function describeLine(
  line: string,
  host: HostContext,
  completers: ReadonlyMap<string, Completer>,
): Promise<HelpedWord[]> {
  const words = [...line.slice(0, MAX_DESCRIBED).matchAll(/[^\s|;&()<>`]+/g)].map(async ({ 0: word, index: from }) => {
    const to = from + word.length;
    return { from, to, help: await helpFor(completionContext(line.slice(0, to)).words, host, completers) };
  });
  return (await Promise.all(words)).filter(({ help }) => help.length > 0);
}

async function helpFor(
  words: readonly string[],
  host: HostContext,
  completers: ReadonlyMap<string, Completer>,
): Promise<WordHelp[]> {
  const inner = innerCommand(words);
  if (inner > 0) return helpFor(words.slice(inner), host, completers);
  return (words.length > 1 && (await completers.get(words[0]!)?.describe?.(words, host))) || [];
}

async function candidatesFor(
  context: CompletionContext,
  shell: Shell,
  completers: ReadonlyMap<string, Completer>,
): Promise<string[]> {
  const { words, isRedirection } = context;
  const last = words.at(-1)!;
  const variable = /^(.*)\$(\w*)$/.exec(last);
  if (variable && context.quote !== "'") return variableNames(variable[1]!, variable[2]!, shell);
  const filesHere = (): string[] => fileNames(last, shell.host.files, shell);
  if (isRedirection) return filesHere();
  if (words.length === 1 && !last.includes('/')) return startingWith(shell.commandNames(), last);
  const inner = innerCommand(words);
  if (inner > 0) return candidatesFor({ ...context, words: words.slice(inner) }, shell, completers);
  const command = words[0]!;
  const own = ofShell(words, shell);
  if (own) return startingWith(own, last);
  const completer = completers.get(command);
  if (!completer) return filesHere();
  const candidates = await completer(words, shell.host, shell);
  const fitting = startingWith(candidates, last);
  // If no candidate starts with the word, it is treated as a typo and the closest spellings are offered.
  return fitting.length > 0 ? fitting : suggestSpellings(last, candidates);
}

/** Words after which another command begins, and commands that run another one, with those of their options that take a value. */
const reserved = /^(do|then|else|elif|if|while|until|!|\{)$/;
const runners: Readonly<Record<string, RegExp>> = {
  watch: /^-(n|-interval)$/,
  time: /^-f$/,
  xargs: /^-(n|I|P|L|d|a|s)$/,
  env: /^-(u|C|S)$/,
  command: /^$/,
  sudo: /^-(u|g)$/,
};

/** Returns the index of a nested command (`watch -n 1 docker node ls`), or 0 if there is none. */
function innerCommand(words: readonly string[]): number {
  const [first = ''] = words;
  if (words.length < 2) return 0;
  if (reserved.test(first)) return 1;
  const takesValue = Object.hasOwn(runners, first) ? runners[first] : undefined;
  if (!takesValue) return 0;
  let at = 1;
  while (words[at]?.startsWith('-') || (first === 'env' && words[at]?.includes('=')))
    at += takesValue.test(words[at]!) ? 2 : 1;
  return at < words.length ? at : 0;
}

/** Completes the arguments of builtins. Null means to complete file names. */
function ofShell(words: readonly string[], shell: Shell): string[] | null {
  const last = words.at(-1)!;
  switch (words[0]) {
    case 'cd':
    case 'rmdir':
      return fileNames(last, shell.host.files, shell).filter((name) => name.endsWith('/'));
    case 'man':
    case 'which':
    case 'type':
      return shell.commandNames();
    case 'unset':
    case 'export':
    case 'readonly':
      return [...shell.state.variables.keys()];
    case 'fg':
    case 'bg':
    case 'wait':
      return shell.jobs.jobs.map(({ id }) => `%${id}`);
    case 'kill':
      return last.startsWith('%') ? shell.jobs.jobs.map(({ id }) => `%${id}`) : null;
    default:
      return null;
  }
}

function startingWith(candidates: string[], prefix: string): string[] {
  return [...new Set(candidates.filter((candidate) => candidate.startsWith(prefix)))].sort();
}

function variableNames(before: string, prefix: string, shell: Shell): string[] {
  return startingWith([...shell.state.variables.keys()], prefix).map((name) => `${before}$${name}`);
}

/** The longest text all candidates begin with. */
export function commonPrefix(candidates: readonly string[]): string {
  const [first = '', ...others] = candidates;
  let length = first.length;
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length--;
  return first.slice(0, length);
}

/** Quotes a word so that the shell reads it literally. A leading `~` and `$NAME` keep their meaning. */
export function writeWord(word: string, context: CompletionContext, isWhole: boolean): string {
  const { quote } = context;
  const ending = isWhole && !/[/=,:]$|labels\.$/.test(word) ? ' ' : '';
  if (quote !== '') return quote + word + (ending === '' ? '' : quote) + ending;
  return word.replace(/[\s"'\\|;&()<>`*?[\]#!]/g, '\\$&') + ending;
}

/** Returns the candidates as listed, with file names stripped of their directory. */
export function displayNames(candidates: readonly string[], word: string): string[] {
  const slash = word.lastIndexOf('/') + 1;
  return candidates.map((candidate) => candidate.slice(slash));
}
