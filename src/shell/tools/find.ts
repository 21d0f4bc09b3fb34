/**
 * `find` walks a directory and applies an expression of tests and actions. Source: find(1).
 * Simplified: files have no owners, permissions or access times, so those tests are missing.
 */

import { posixPattern } from '../../lib/regex/compile.ts';
import { globPattern } from '../../lib/regex/glob.ts';
import { byteLength } from '../../lib/text/bytes.ts';
import { quoteForReading } from '../../lib/text/quoting.ts';
import { nameOf, parentOf, resolvePath } from '../os/paths.ts';
import { TextInput } from '../os/streams.ts';
import { type HostTool, type HostToolProcess, INTERRUPTED } from './tool-input.ts';

interface Entry {
  /** The path as it is printed. `path` is the absolute one. */
  shown: string;
  path: string;
  /** The starting point under which it was found. */
  start: string;
  depth: number;
  isDirectory: boolean;
}

type Test = (entry: Entry) => boolean | Promise<boolean>;

/** The state of a search, which the expression can read and change. */
interface Search {
  process: HostToolProcess;
  /** `-mindepth` and `-maxdepth`. */
  least: number;
  most: number;
  depthFirst: boolean;
  /** True if the expression has an action, which turns off the default `-print`. */
  hasAction: boolean;
  /** Set by `-quit`. */
  isOver: boolean;
  pruned: boolean;
  /** The commands of `-exec ... +` with their collected arguments. */
  batches: { words: string[]; names: string[] }[];
}

export const find: HostTool = async (process) => {
  const { args } = process;
  const first = args.findIndex((word) => /^[-!(]/.test(word));
  const starts = args.slice(0, first < 0 ? args.length : first);
  const search: Search = {
    process,
    least: 0,
    most: Number.POSITIVE_INFINITY,
    depthFirst: false,
    hasAction: false,
    isOver: false,
    pruned: false,
    batches: [],
  };
  const test = new ExpressionReader(first < 0 ? [] : args.slice(first), search).whole();
  for (const start of starts.length > 0 ? starts : ['.']) {
    const path = resolvePath(process.cwd, start);
    const isDirectory = process.host.files.isDirectory(path);
    if (isDirectory || process.host.files.read(path) !== null)
      await walk(search, test, { shown: start, path, start, depth: 0, isDirectory });
    else process.complain(`‘${start}’: No such file or directory`);
  }
  for (const { words, names } of search.batches)
    if (names.length > 0 && (await execute(process, [...words, ...names])) !== 0) process.status = 1;
  return process.signal.aborted ? INTERRUPTED : process.status;
};

async function walk(search: Search, test: Test, entry: Entry): Promise<void> {
  const { process } = search;
  await process.pace();
  if (search.isOver || process.signal.aborted || process.stdout.closed) return;
  search.pruned = false;
  const visit = async (): Promise<void> => {
    if (entry.depth < search.least || !(await test(entry)) || search.hasAction) return;
    process.stdout.write(`${entry.shown}\n`);
  };
  if (!search.depthFirst) await visit();
  if (entry.isDirectory && entry.depth < search.most && !search.pruned && !search.isOver)
    for (const name of process.host.files.list(entry.path) ?? []) {
      const path = resolvePath(entry.path, name);
      const shown = `${entry.shown.replace(/\/$/, '')}/${name}`;
      const isDirectory = process.host.files.isDirectory(path);
      await walk(search, test, { shown, path, start: entry.start, depth: entry.depth + 1, isDirectory });
    }
  if (search.depthFirst) await visit();
}

/** Runs a command as the shell would with these words. */
async function execute(process: HostToolProcess, words: readonly string[]): Promise<number> {
  const { stdout, stderr, signal } = process;
  return process.run
    ? process.run(words.map(quoteForReading).join(' '), { stdin: new TextInput(''), stdout, stderr, signal })
    : 127;
}

/** The other options, tests and actions of GNU find. */
const UNSIMULATED =
  /^-([HLPD]|O\d|-?help|-?version|[ac](min|time|newer)|newer..|(no)?(user|group)|[ug]id|perm|readable|writable|executable|f?ls|fprint[0f]?|execdir|ok(dir)?|i?lname|iwholename|inum|links|samefile|used|xtype|fstype|regextype|daystart|noleaf|(no)?warn|context|files0-from|(no)?ignore_readdir_race)$/;

const MAX_DEPTH = 100;

/** Compiles an expression such as `! -name x -o ( ... )` to one `Test`. Options like `-maxdepth` go into the search. */
class ExpressionReader {
  readonly #words: readonly string[];
  readonly #search: Search;
  #at = 0;
  #depth = 0;

  constructor(words: readonly string[], search: Search) {
    this.#words = words;
    this.#search = search;
  }

  whole(): Test {
    const test = this.#words.length === 0 ? () => true : this.#or();
    if (this.#at < this.#words.length) this.#giveUp("you have too many ')'");
    return test;
  }

  #or(): Test {
    if (++this.#depth > MAX_DEPTH) this.#giveUp('the expression is too deeply nested');
    let left = this.#and();
    while (this.#take('-o', '-or')) {
      const [before, after] = [left, this.#and()];
      left = async (entry) => (await before(entry)) || after(entry);
    }
    this.#depth--;
    return left;
  }

  #and(): Test {
    let left = this.#not();
    for (;;) {
      const word = this.#words[this.#at];
      if (word === undefined || word === ')' || word === '-o' || word === '-or') return left;
      this.#take('-a', '-and');
      const [before, after] = [left, this.#not()];
      left = async (entry) => (await before(entry)) && after(entry);
    }
  }

  #not(): Test {
    let isNegated = false;
    while (this.#take('!', '-not')) isNegated = !isNegated;
    const test = this.#primary();
    return isNegated ? async (entry) => !(await test(entry)) : test;
  }

  #giveUp(message: string): never {
    return this.#search.process.giveUp(message);
  }

  #take(...words: string[]): boolean {
    const word = this.#words[this.#at];
    if (word === undefined || !words.includes(word)) return false;
    this.#at++;
    return true;
  }

  #value(word: string): string {
    const value = this.#words[this.#at++];
    if (value === undefined) this.#giveUp(`missing argument to \`${word}'`);
    return value;
  }

  #primary(): Test {
    const word = this.#words[this.#at++];
    const { process } = this.#search;
    const { files } = process.host;
    switch (word) {
      case undefined:
        return this.#giveUp('expected an expression');
      case '(': {
        const test = this.#or();
        if (!this.#take(')'))
          this.#giveUp("invalid expression; I was expecting to find a ')' somewhere but did not see one.");
        return test;
      }
      case '-true':
        return () => true;
      case '-false':
        return () => false;
      case '-name':
      case '-iname': {
        const glob = globPattern(this.#value(word), word === '-iname');
        return ({ shown }) => glob.matches(nameOf(shown));
      }
      case '-path':
      case '-ipath':
      case '-wholename': {
        const glob = globPattern(this.#value(word), word === '-ipath');
        return ({ shown }) => glob.matches(shown);
      }
      case '-regex':
      case '-iregex': {
        const compiled = posixPattern(this.#value(word), {
          extended: false,
          ignoreCase: word === '-iregex',
          edges: 'line',
        });
        if (!compiled.ok) this.#giveUp(compiled.error.message);
        return ({ shown }) => compiled.pattern.test(shown);
      }
      case '-type': {
        const kinds = this.#value(word);
        if (!/^[bcdpflsD](,[bcdpflsD])*$/.test(kinds)) this.#giveUp(`Unknown argument to -type: ${kinds[0]}`);
        return ({ isDirectory }) => kinds.includes(isDirectory ? 'd' : 'f');
      }
      case '-empty':
        return ({ path, isDirectory }) => (isDirectory ? files.list(path)?.length === 0 : files.read(path) === '');
      case '-size':
        return this.#size(this.#value(word));
      case '-newer': {
        const name = this.#value(word);
        const other = files.modifiedAt?.(resolvePath(process.cwd, name)) ?? null;
        if (other === null) this.#giveUp(`‘${name}’: No such file or directory`);
        return ({ path }) => (files.modifiedAt?.(path) ?? 0) > other;
      }
      case '-mmin':
      case '-mtime': {
        const given = /^([-+]?)(\d+)$/.exec(this.#value(word));
        if (!given) this.#giveUp(`invalid argument to \`${word}'`);
        const unitMs = word === '-mmin' ? 60_000 : 86_400_000;
        return ({ path }) =>
          compares(
            Math.floor((process.host.clock.now() - (files.modifiedAt?.(path) ?? 0)) / unitMs),
            given[1]!,
            Number(given[2]),
          );
      }
      case '-maxdepth':
        this.#search.most = this.#levels(word);
        return () => true;
      case '-mindepth':
        this.#search.least = this.#levels(word);
        return () => true;
      case '-depth':
        this.#search.depthFirst = true;
        return () => true;
      case '-xdev':
      case '-mount':
      case '-follow':
        return () => true;
      default:
        return this.#action(word);
    }
  }

  #levels(word: string): number {
    const text = this.#value(word);
    if (/^\d+$/.test(text)) return Number(text);
    return this.#giveUp(`Expected a positive decimal integer argument to ${word}, but got ‘${text}’`);
  }

  #size(text: string): Test {
    const given = /^([-+]?)(\d+)([cwbkMG]?)$/.exec(text);
    if (!given) this.#giveUp(`invalid -size type \`${/[^-+\d]/.exec(text)?.[0] ?? ''}'`);
    const unit = { c: 1, w: 2, b: 512, '': 512, k: 1024, M: 1024 ** 2, G: 1024 ** 3 }[given[3]!]!;
    const { files } = this.#search.process.host;
    return ({ path, isDirectory }) =>
      compares(
        Math.ceil((isDirectory ? 4096 : byteLength(files.read(path) ?? '')) / unit),
        given[1]!,
        Number(given[2]),
      );
  }

  #action(word: string): Test {
    const search = this.#search;
    const { stdout, host } = search.process;
    const print = (text: (entry: Entry) => string): Test => {
      search.hasAction = true;
      return (entry) => {
        stdout.write(text(entry));
        return true;
      };
    };
    switch (word) {
      case '-print':
        return print(({ shown }) => `${shown}\n`);
      case '-print0':
        return print(({ shown }) => `${shown}\0`);
      case '-printf': {
        const format = this.#value(word);
        const other = format.match(/%[^a-zA-Z%]*./g)?.find((one) => !/^%[pfhPHdysmug%]$/.test(one));
        if (other !== undefined) this.#giveUp(`swarmscope: ${other} is not simulated in find -printf.`);
        return print((entry) => formatted(format, entry, search.process));
      }
      case '-prune':
        return () => {
          search.pruned = true;
          return true;
        };
      case '-quit':
        search.hasAction = true;
        return () => {
          search.isOver = true;
          return true;
        };
      case '-delete':
        search.hasAction = true;
        search.depthFirst = true;
        return ({ path, isDirectory }) => !(isDirectory && host.files.list(path)?.length) && host.files.remove(path);
      case '-exec':
        search.hasAction = true;
        return this.#exec(word);
      default:
        if (UNSIMULATED.test(word)) this.#giveUp(`swarmscope: ${word} is not simulated in find.`);
        return this.#giveUp(
          word.startsWith('-') ? `unknown predicate \`${word}'` : `paths must precede expression: \`${word}'`,
        );
    }
  }

  #exec(action: string): Test {
    const words: string[] = [];
    for (;;) {
      const word = this.#value(action);
      if (word === ';') break;
      if (word === '+' && words.at(-1) === '{}') {
        const batch = { words: words.slice(0, -1), names: [] as string[] };
        this.#search.batches.push(batch);
        return ({ shown }) => batch.names.push(shown) > 0;
      }
      words.push(word);
    }
    return async ({ shown }) =>
      (await execute(
        this.#search.process,
        words.map((word) => word.replaceAll('{}', () => shown)),
      )) === 0;
  }
}

function compares(value: number, sign: string, wanted: number): boolean {
  if (sign === '+') return value > wanted;
  return sign === '-' ? value < wanted : value === wanted;
}

function formatted(
  format: string,
  { shown, path, start, depth, isDirectory }: Entry,
  { host: { files } }: HostToolProcess,
): string {
  const values: Readonly<Record<string, string>> = {
    p: shown,
    f: nameOf(shown),
    h: shown.includes('/') ? parentOf(shown) : '.',
    P: shown.slice(start.length).replace(/^\//, ''),
    H: start,
    d: String(depth),
    y: isDirectory ? 'd' : 'f',
    s: String(isDirectory ? 4096 : byteLength(files.read(path) ?? '')),
    m: isDirectory ? '755' : '644',
    u: 'docker',
    g: 'docker',
    '%': '%',
  };
  return format.replace(/%([a-zA-Z%])|\\([nt0\\])/g, (all, letter: string | undefined, escaped: string | undefined) =>
    letter !== undefined ? (values[letter] ?? all) : ({ n: '\n', t: '\t', '0': '\0' }[escaped!] ?? '\\'),
  );
}
