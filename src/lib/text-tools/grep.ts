/**
 * `grep` prints the lines that match basic, extended, Perl or fixed patterns, as they arrive. Source: GNU grep manual.
 */

import { literalPattern, perlPattern, posixPattern } from '../regex/compile.ts';
import { globPattern } from '../regex/glob.ts';
import { type Pattern, TooCostlyError } from '../regex/pattern.ts';
import { byteLength } from '../text/bytes.ts';
import { type OptionSpec, type ParsedOptions, parseOptions } from '../text/getopt.ts';
import { GrepPrinter } from './grep-printer.ts';
import { INTERRUPTED, recordsOf, type Steps, splitLines, type ToolInput, type ToolProcess } from './tool.ts';

const spec: OptionSpec = {
  // K, S, X, D, N and M are this file's own keys for the long options below.
  short: 'EFGiyvcnowxqlLhHsm:e:f:A:B:C:rRaPbzUuIK::S:X:D:N:M',
  unsimulated:
    '-T --initial-tab -Z --null -d= --directories= --devices= --label= --binary-files= --exclude-from= -V --version',
  long: {
    'extended-regexp': 'E',
    'fixed-strings': 'F',
    'basic-regexp': 'G',
    'perl-regexp': 'P',
    'ignore-case': 'i',
    'invert-match': 'v',
    count: 'c',
    'line-number': 'n',
    'byte-offset': 'b',
    'only-matching': 'o',
    'word-regexp': 'w',
    'line-regexp': 'x',
    quiet: 'q',
    silent: 'q',
    'files-with-matches': 'l',
    'files-without-match': 'L',
    'no-filename': 'h',
    'with-filename': 'H',
    'no-messages': 's',
    'max-count': 'm',
    regexp: 'e',
    file: 'f',
    'after-context': 'A',
    'before-context': 'B',
    context: 'C',
    text: 'a',
    recursive: 'r',
    'dereference-recursive': 'R',
    'null-data': 'z',
    'line-buffered': 'u',
    color: 'K',
    colour: 'K',
    include: 'S',
    exclude: 'X',
    'exclude-dir': 'D',
    'group-separator': 'N',
    'no-group-separator': 'M',
  },
};

const USAGE = 'Usage: grep [OPTION]... PATTERNS [FILE]...';

/** A usage error. */
class GrepError extends Error {
  override name = 'GrepError';
}

export function* grep(process: ToolProcess): Steps<number> {
  // `-3` is an old way to write `-C 3`.
  const words = process.args.map((word) => (/^-\d+$/.test(word) ? `-C${word.slice(1)}` : word));
  const parsed = parseOptions('grep', words, spec, process.leniency);
  if (!parsed.ok) {
    const [first, hint] = parsed.error.message.split('\n');
    process.stderr.write(`grep: ${first}\n${USAGE}\n${hint}\n`);
    return 2;
  }
  const { options } = parsed;
  try {
    const operands = [...options.operands];
    const sources = patternsOf(process, options, operands);
    if (sources === null) {
      process.stderr.write(`${USAGE}\nTry 'grep --help' for more information.\n`);
      return 2;
    }
    return yield* search(
      process,
      sources.map((source) => compile(source, options)),
      operands,
      options,
    );
  } catch (error) {
    const isCostly = error instanceof TooCostlyError;
    if (!isCostly && !(error instanceof GrepError)) throw error;
    const problem = options.has('P') ? "exceeded PCRE's backtracking limit" : 'memory exhausted';
    process.stderr.write(`grep: ${isCostly ? problem : error.message}\n`);
    return 2;
  }
}

/** Returns one pattern per line of the arguments and pattern files, or null if there are none. */
function patternsOf(process: ToolProcess, options: ParsedOptions, operands: string[]): string[] | null {
  const sources = options.values('e').flatMap((text) => text.split('\n'));
  for (const name of options.values('f')) {
    const text = process.files.read(name);
    if (text === null) throw new GrepError(`${name}: No such file or directory`);
    sources.push(...splitLines(text));
  }
  if (options.has('e') || options.has('f')) return sources;
  return operands.shift()?.split('\n') ?? null;
}

function compile(source: string, options: ParsedOptions): Pattern {
  const ignoreCase = options.has('i') || options.has('y');
  const edges = options.has('x') ? 'line' : options.has('w') ? 'word' : null;
  const compiled = options.has('P')
    ? perlPattern(source, { ignoreCase, edges })
    : options.has('F')
      ? literalPattern(source, { ignoreCase, edges })
      : posixPattern(source, { extended: options.has('E'), ignoreCase, edges });
  if (!compiled.ok) throw new GrepError(compiled.error.message);
  return compiled.pattern;
}

/** A number that an option was given; null without the option. */
function countOf(options: ParsedOptions, letter: string): number | null {
  const text = options.value(letter);
  if (text === null) return null;
  if (/^\d+$/.test(text)) return Number(text);
  throw new GrepError(letter === 'm' ? 'invalid max count' : `${text}: invalid context length argument`);
}

function* search(process: ToolProcess, patterns: Pattern[], operands: string[], options: ParsedOptions): Steps<number> {
  const isRecursive = options.has('r') || options.has('R');
  const around = countOf(options, 'C') ?? 0;
  const hasContext = ['A', 'B', 'C'].some((letter) => options.has(letter));
  const [before, after] = [countOf(options, 'B') ?? around, countOf(options, 'A') ?? around];
  const limit = countOf(options, 'm') ?? Number.POSITIVE_INFINITY;
  const isTree = isRecursive && process.files.isDirectory(operands[0] ?? '.');
  const isNamed = options.has('H') || ((operands.length > 1 || isTree) && !options.has('h'));
  const names = isRecursive
    ? (operands.length > 0 ? operands : ['']).flatMap((name) => filesIn(process, name, options, true))
    : operands.filter((name) => isWanted(name, options));
  if (names.length === 0 && (isRecursive || operands.length > 0)) return 1;
  let hasFailed = false;
  const inputs = process.open(names, (name, reason) => {
    hasFailed = true;
    if (!options.has('s')) process.stderr.write(`grep: ${name}: ${reason}\n`);
  });
  const printer = new GrepPrinter(process.stdout, patterns, options, { isNamed, hasContext, before, after });
  let hasMatched = false;
  for (const input of inputs) {
    const count = yield* searchInput(input, { process, patterns, options, printer, limit });
    if (process.signal.aborted) return INTERRUPTED;
    hasMatched ||= options.has('L') ? count === 0 : count > 0;
    if (hasMatched && options.has('q')) return 0;
  }
  return hasFailed ? 2 : hasMatched ? 0 : 1;
}

/** Returns true if the name passes `--include` and `--exclude`. */
function isWanted(name: string, options: ParsedOptions): boolean {
  return !isNamedBy(options, 'X', name) && (!options.has('S') || isNamedBy(options, 'S', name));
}

/** Returns true if the path's last part matches one of the globs that were given to the option `letter`. */
function isNamedBy(options: ParsedOptions, letter: string, path: string): boolean {
  return options
    .values(letter)
    .some((pattern) => globPattern(pattern).matches(path.split('/').findLast(Boolean) ?? ''));
}

/** The files below a folder, or the file itself. */
function filesIn(process: ToolProcess, name: string, options: ParsedOptions, isOperand: boolean): string[] {
  const path = name || '.';
  if (!process.files.isDirectory(path)) return isWanted(name, options) ? [name] : [];
  if (isNamedBy(options, 'D', name) && !isOperand) return [];
  return (process.files.list(path) ?? []).flatMap((each) =>
    filesIn(process, name === '' ? each : `${name.replace(/\/$/, '')}/${each}`, options, false),
  );
}

interface Search {
  process: ToolProcess;
  patterns: Pattern[];
  options: ParsedOptions;
  printer: GrepPrinter;
  limit: number;
}

/** Searches one input and prints its results. Returns the number of selected lines, of which `limit` is the most. */
function* searchInput(input: ToolInput, { process, patterns, options, printer, limit }: Search): Steps<number> {
  const label = input.name === '-' ? '(standard input)' : input.name;
  const isSilent = ['q', 'l', 'L', 'c'].some((letter) => options.has(letter));
  const next = recordsOf(input, options.has('z'));
  let [count, number, offset] = [0, 0, 0];
  let trailingContextLeft = printer.after;
  for (let line = yield* next(); line && (count < limit || trailingContextLeft > 0); line = yield* next()) {
    number++;
    const isSelected = count < limit && patterns.some((pattern) => pattern.test(line!.text)) !== options.has('v');
    if (isSelected) count++;
    else if (count >= limit) trailingContextLeft--;
    if (!isSilent) printer.line({ label, number, offset, text: line.text }, isSelected);
    if (options.has('b')) offset += byteLength(line.text) + 1;
    if (isSelected && (options.has('q') || options.has('l')) && !options.has('c')) break;
    if (process.stdout.closed || (count >= limit && (isSilent || trailingContextLeft === 0))) break;
  }
  printer.endInput();
  if (options.has('q')) return count;
  if (options.has('c')) printer.count(label, count);
  else if (options.has('l') ? count > 0 : options.has('L') && count === 0) printer.name(label);
  return count;
}
