/** Tools that compare two files: `diff`, `cmp`, `comm`, `join`. Source: their GNU manuals. */

import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { splitLines } from '../../lib/text-tools/tool.ts';
import { exists } from '../os/memory-files.ts';
import { resolvePath } from '../os/paths.ts';
import { type Change, changesBetween } from './line-changes.ts';
import { type HostTool, type HostToolProcess, note } from './tool-input.ts';

/** Reads an operand, or reports the error and returns null. */
async function textOf(process: HostToolProcess, name: string): Promise<string | null> {
  const [input] = process.inputs([name]);
  return input ? input.text() : null;
}

export const diff: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'qsuU:iwbBrNay',
    long: {
      brief: 'q',
      'report-identical-files': 's',
      unified: 'u',
      'ignore-case': 'i',
      'ignore-all-space': 'w',
      'ignore-space-change': 'b',
      'ignore-blank-lines': 'B',
      recursive: 'r',
      'new-file': 'N',
    },
    errorStatus: 2,
  });
  const [left, right] = options.operands;
  if (left === undefined || right === undefined)
    return process.complain(
      `missing operand after '${left ?? 'diff'}'\ndiff: Try 'diff --help' for more information.`,
      2,
    );
  if (process.files.isDirectory(left) !== process.files.isDirectory(right))
    return note(process, 'diff compares two files or two directories here.', 2);
  for (const letter of ['N', 'y'].filter(options.has))
    note(process, `diff -${letter} is not simulated, and is ignored.`);
  return comparePaths({ process, options }, left, right, false);
};

interface DiffRun {
  process: HostToolProcess;
  options: ParsedOptions;
}

/** Removes from a line what `-w`, `-b` and `-i` ignore. */
function normalized(line: string, { has }: ParsedOptions): string {
  const spaced = has('w') ? line.replace(/\s+/g, '') : has('b') ? line.replace(/\s+/g, ' ').trimEnd() : line;
  return has('i') ? spaced.toLowerCase() : spaced;
}

/** Returns the command as it is repeated above each file of a directory. */
function headingOf({ has }: ParsedOptions): string {
  const shown = [...'qsuiwbBrN'].filter(has).join('');
  return shown === '' ? 'diff' : `diff -${shown}`;
}

async function comparePaths(run: DiffRun, left: string, right: string, isInDirectory: boolean): Promise<number> {
  const { process, options } = run;
  const { files } = process.host;
  const [a, b] = [resolvePath(process.cwd, left), resolvePath(process.cwd, right)];
  if (!files.isDirectory(a) || !files.isDirectory(b)) return compareFiles(run, left, right, isInDirectory);
  const names = [...new Set([...(files.list(a) ?? []), ...(files.list(b) ?? [])])].sort();
  let worst = 0;
  for (const name of names) {
    const inA = exists(files, `${a}/${name}`);
    const inB = exists(files, `${b}/${name}`);
    if (!inA || !inB) {
      process.stdout.write(`Only in ${inA ? left : right}: ${name}\n`);
      worst = Math.max(worst, 1);
    } else if (files.isDirectory(`${a}/${name}`) && !options.has('r'))
      process.stdout.write(`Common subdirectories: ${left}/${name} and ${right}/${name}\n`);
    else worst = Math.max(worst, await comparePaths(run, `${left}/${name}`, `${right}/${name}`, true));
  }
  return worst;
}

async function compareFiles(run: DiffRun, left: string, right: string, isInDirectory: boolean): Promise<number> {
  const { process, options } = run;
  const texts = [await textOf(process, left), await textOf(process, right)];
  const [first, second] = texts;
  if (first === null || first === undefined || second === null || second === undefined) return 2;
  const lines = [splitLines(first), splitLines(second)] as const;
  // A missing newline at the end is a difference, too.
  const keys = lines.map((list, side) =>
    list.map(
      (line, index) =>
        normalized(line, options) + (index === list.length - 1 && !texts[side]!.endsWith('\n') ? '\0' : ''),
    ),
  );
  let changes = changesBetween(keys[0]!, keys[1]!);
  if (options.has('B'))
    changes = changes.filter(({ from, to, otherFrom, otherTo }) =>
      [...lines[0].slice(from, to), ...lines[1].slice(otherFrom, otherTo)].some((line) => line !== ''),
    );
  if (changes.length === 0) {
    if (options.has('s')) process.stdout.write(`Files ${left} and ${right} are identical\n`);
    return 0;
  }
  if (options.has('q')) process.stdout.write(`Files ${left} and ${right} differ\n`);
  else {
    if (isInDirectory) process.stdout.write(`${headingOf(options)} ${left} ${right}\n`);
    const ends = texts.map((text) => text!.endsWith('\n'));
    const print = (sign: string, side: 0 | 1, index: number): string =>
      `${sign}${lines[side][index]}\n${index === lines[side].length - 1 && !ends[side] ? '\\ No newline at end of file\n' : ''}`;
    const context = options.value('U') ?? (options.has('u') ? '3' : null);
    process.stdout.write(
      context === null ? normal(changes, print) : unified(changes, lines, Number(context), print, left, right),
    );
  }
  return 1;
}

/** Formats line `index` of the first (0) or second (1) file behind a sign such as `< ` or `+`. */
type Print = (sign: string, side: 0 | 1, index: number) => string;

function normal(changes: readonly Change[], print: Print): string {
  const range = (from: number, to: number): string =>
    to - from <= 1 ? String(from === to ? from : from + 1) : `${from + 1},${to}`;
  return changes
    .map(({ from, to, otherFrom, otherTo }) => {
      const kind = from === to ? 'a' : otherFrom === otherTo ? 'd' : 'c';
      const removed = Array.from({ length: to - from }, (_, i) => print('< ', 0, from + i));
      const added = Array.from({ length: otherTo - otherFrom }, (_, i) => print('> ', 1, otherFrom + i));
      return `${range(from, to)}${kind}${range(otherFrom, otherTo)}\n${removed.join('')}${kind === 'c' ? '---\n' : ''}${added.join('')}`;
    })
    .join('');
}

/** Changes near each other share a hunk. Simplified: the headings carry no times. */
function unified(
  changes: readonly Change[],
  lines: readonly [string[], string[]],
  context: number,
  print: Print,
  left: string,
  right: string,
): string {
  const hunks: Change[][] = [];
  for (const change of changes) {
    const last = hunks.at(-1);
    if (last && change.from - last.at(-1)!.to <= context * 2) last.push(change);
    else hunks.push([change]);
  }
  const range = (from: number, length: number): string =>
    length === 1 ? String(from + 1) : `${length === 0 ? from : from + 1},${length}`;
  const body = hunks.map((hunk) => {
    const start = Math.max(0, hunk[0]!.from - context);
    const otherStart = hunk[0]!.otherFrom - (hunk[0]!.from - start);
    const end = Math.min(lines[0].length, hunk.at(-1)!.to + context);
    const otherEnd = hunk.at(-1)!.otherTo + (end - hunk.at(-1)!.to);
    let text = `@@ -${range(start, end - start)} +${range(otherStart, otherEnd - otherStart)} @@\n`;
    let at = start;
    for (const { from, to, otherFrom, otherTo } of hunk) {
      for (; at < from; at++) text += print(' ', 0, at);
      for (; at < to; at++) text += print('-', 0, at);
      for (let other = otherFrom; other < otherTo; other++) text += print('+', 1, other);
    }
    for (; at < end; at++) text += print(' ', 0, at);
    return text;
  });
  return `--- ${left}\n+++ ${right}\n${body.join('')}`;
}

export const cmp: HostTool = async (process) => {
  const names = process.args.filter((argument) => !argument.startsWith('-'));
  const [left = '-', right = '-', skip] = names;
  if (skip !== undefined) return note(process, 'cmp cannot skip bytes here.', 2);
  const [a, b] = [await textOf(process, left), await textOf(process, right)];
  if (a === null || b === null) return 2;
  if (a === b) return 0;
  let at = 0;
  while (at < a.length && at < b.length && a[at] === b[at]) at++;
  if (process.args.includes('-s')) return 1;
  if (at === a.length || at === b.length) {
    process.stderr.write(
      `cmp: EOF on ${at === a.length ? left : right} after byte ${at}, line ${a.slice(0, at).split('\n').length - 1}\n`,
    );
    return 1;
  }
  process.stdout.write(`${left} ${right} differ: byte ${at + 1}, line ${a.slice(0, at).split('\n').length}\n`);
  return 1;
};

/** Reads two operands, or reports the first missing one and returns null. */
async function bothTexts(process: HostToolProcess, left: string, right: string): Promise<[string, string] | null> {
  const first = await textOf(process, left);
  const second = first === null ? null : await textOf(process, right);
  return first === null || second === null ? null : [first, second];
}

function lacksOperand(process: HostToolProcess, first: string | undefined): number {
  return process.usageError(`missing operand${first === undefined ? '' : ` after ‘${first}’`}`);
}

export const comm: HostTool = async (process) => {
  const options = process.parseOptions({
    short: '123o:t',
    long: { 'output-delimiter': 'o', total: 't' },
  });
  const [left, right] = options.operands;
  if (left === undefined || right === undefined) return lacksOperand(process, left);
  const texts = await bothTexts(process, left, right);
  if (!texts) return 1;
  const [a, b] = [splitLines(texts[0]), splitLines(texts[1])];
  const tabs = (column: number): string =>
    (options.value('o') ?? '\t').repeat([1, 2].filter((each) => each < column && !options.has(String(each))).length);
  const pieces: string[] = [];
  const totals = [0, 0, 0];
  const print = (column: number, line: string): void => {
    totals[column - 1]!++;
    if (!options.has(String(column))) pieces.push(`${tabs(column)}${line}\n`);
  };
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (j >= b.length || (i < a.length && a[i]! < b[j]!)) print(1, a[i++]!);
    else if (i >= a.length || b[j]! < a[i]!) print(2, b[j++]!);
    else {
      print(3, a[i++]!);
      j++;
    }
  }
  const hasUnpairedLines = totals[0]! + totals[1]! > 0;
  const unsorted = [a, b].findIndex((lines) => lines.some((line, index) => index > 0 && lines[index - 1]! > line));
  if (options.has('t')) pieces.push(`${[...totals, 'total'].join(options.value('o') ?? '\t')}\n`);
  process.stdout.write(pieces.join(''));
  if (!hasUnpairedLines || unsorted < 0) return 0;
  return process.complain(`file ${unsorted + 1} is not in sorted order\ncomm: input is not in sorted order`);
};

export const join: HostTool = async (process) => {
  const options = process.parseOptions({ short: 't:1:2:j:a:v:e:io:', long: { 'ignore-case': 'i' } });
  const [left, right] = options.operands;
  if (left === undefined || right === undefined) return lacksOperand(process, left);
  const texts = await bothTexts(process, left, right);
  if (!texts) return 1;
  const separator = options.value('t');
  const split = (line: string): string[] => (separator === null ? line.trim().split(/\s+/) : line.split(separator));
  const fields = [
    Number(options.value('1') ?? options.value('j') ?? 1) - 1,
    Number(options.value('2') ?? options.value('j') ?? 1) - 1,
  ] as const;
  const rows = texts.map((text) => splitLines(text).map(split));
  const glue = separator ?? ' ';
  const rest = (row: string[], field: number): string[] => row.filter((_, index) => index !== field);
  const key = (row: string[], side: 0 | 1): string => {
    const text = row[fields[side]] ?? '';
    return options.has('i') ? text.toLowerCase() : text;
  };
  const order = options.value('o')?.split(/[\s,]+/) ?? null;
  const filler = options.value('e') ?? '';
  const pieces: string[] = [];
  /** Adds one output line. A side without a match is null. */
  const add = (a: string[] | null, b: string[] | null): void => {
    const shared = a ? (a[fields[0]] ?? '') : (b![fields[1]] ?? '');
    const picked = (fieldSpec: string): string => {
      const [side, field] = fieldSpec.split('.');
      return (field === undefined ? shared : (side === '1' ? a : b)?.[Number(field) - 1]) || filler;
    };
    const cells = order?.map(picked) ?? [shared, ...(a ? rest(a, fields[0]) : []), ...(b ? rest(b, fields[1]) : [])];
    pieces.push(`${cells.join(glue)}\n`);
  };
  const addUnpaired = (side: 0 | 1, row: string[]): void => {
    const wanted = [...options.values('a'), ...options.values('v')].includes(String(side + 1));
    if (wanted) add(side === 0 ? row : null, side === 1 ? row : null);
  };
  const matched = new Set<string[]>();
  const byKey = Map.groupBy(rows[1]!, (row) => key(row, 1));
  for (const row of rows[0]!) {
    const partners = byKey.get(key(row, 0)) ?? [];
    for (const partner of partners) {
      matched.add(partner);
      if (options.value('v') === null) add(row, partner);
    }
    if (partners.length === 0) addUnpaired(0, row);
  }
  for (const row of rows[1]!) if (!matched.has(row)) addUnpaired(1, row);
  process.stdout.write(pieces.join(''));
  return 0;
};
