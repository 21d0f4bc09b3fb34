/** Tools that count, cut and join lines: `wc`, `cut`, `uniq`, `nl`, `tac`, `rev`, `paste`, `column`. */

import { posixPattern } from '../regex/compile.ts';
import { byteLength } from '../text/bytes.ts';
import type { ParsedOptions } from '../text/getopt.ts';
import { INTERRUPTED, type Steps, splitLines, standardInput, type ToolProcess, wait } from './tool.ts';

// --- wc -----------------------------------------------------------------------------------------------------------------

export function* wc(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'lwcmL',
    long: { lines: 'l', words: 'w', bytes: 'c', chars: 'm', 'max-line-length': 'L' },
  });
  const { operands } = options;
  // A file redirected to stdin is read ahead, because its size decides the column width.
  const isRedirected = process.stdin.isFile && (operands.length === 0 || operands.includes('-'));
  const stdinContent = isRedirected ? yield* wait(standardInput(process).text()) : null;
  const totals = countText('', options);
  const width = wcWidth(process, operands.length > 0 ? operands : ['-'], stdinContent, totals.length);
  const print = (counts: readonly number[], name: string): void => {
    const numbers = counts.map((count) => String(count).padStart(width)).join(' ');
    process.stdout.write(`${numbers}${name === '' ? '' : ` ${name}`}\n`);
  };
  const inputs = process.open(operands, (name, reason) => {
    process.complain(`${name}: ${reason}`);
    if (reason === 'Is a directory') print(countText('', options), name);
  });
  for (const input of inputs) {
    const counts = countText((input.name === '-' ? stdinContent : null) ?? (yield* wait(input.text())), options);
    if (process.signal.aborted) return INTERRUPTED;
    for (const [index, count] of counts.entries()) {
      const isLongest = options.has('L') && index === counts.length - 1;
      totals[index] = isLongest ? Math.max(totals[index]!, count) : totals[index]! + count;
    }
    print(counts, input.name === '-' && operands.length === 0 ? '' : input.name);
  }
  if (operands.length > 1) print(totals, 'total');
  return process.status;
}

/**
 * A single count is not padded. Several counts are as wide as the total size of the files, and at least 7 if an input
 * is not a file.
 */
function wcWidth(process: ToolProcess, names: readonly string[], stdinContent: string | null, columns: number): number {
  if (names.length === 1 && columns === 1) return 0;
  if (process.isBusybox) return columns === 1 ? 0 : 9;
  const isStream = (name: string): boolean => (name === '-' ? stdinContent === null : process.files.isDirectory(name));
  const sizes = names.map((name) => byteLength(name === '-' ? (stdinContent ?? '') : (process.files.read(name) ?? '')));
  const total = sizes.reduce((sum, size) => sum + size, 0);
  return Math.max(String(total).length, names.some(isStream) ? 7 : 0);
}

function countText(text: string, options: ParsedOptions): number[] {
  const all = !['l', 'w', 'c', 'm', 'L'].some((letter) => options.has(letter));
  const counts: number[] = [];
  if (all || options.has('l')) counts.push(text.split('\n').length - 1);
  if (all || options.has('w')) counts.push(text.match(/\S+/g)?.length ?? 0);
  if (options.has('m')) counts.push([...text].length);
  if (all || options.has('c')) counts.push(byteLength(text));
  if (options.has('L')) counts.push(Math.max(0, ...splitLines(text).map((line) => line.length)));
  return counts;
}

// --- cut ----------------------------------------------------------------------------------------------------------------

/** `1,3-5,7-`: ranges, both ends included. */
function parseRanges(text: string): [number, number][] | null {
  const ranges: [number, number][] = [];
  for (const part of text.split(',')) {
    const match = /^(\d*)(-?)(\d*)$/.exec(part);
    if (!match || (match[1] === '' && match[3] === '')) return null;
    const from = match[1] === '' ? 1 : Number(match[1]);
    ranges.push([from, match[2] === '' ? from : match[3] === '' ? Number.POSITIVE_INFINITY : Number(match[3])]);
  }
  return ranges;
}

export function* cut(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'd:f:c:b:snO:C',
    unsimulated: '-z --zero-terminated',
    long: {
      delimiter: 'd',
      fields: 'f',
      characters: 'c',
      bytes: 'b',
      'only-delimited': 's',
      'output-delimiter': 'O',
      complement: 'C',
    },
  });
  const lists = ['f', 'c', 'b'].flatMap((letter) => options.values(letter));
  if (lists.length > 1) return process.usageError('only one list may be specified');
  const [list = null] = lists;
  if (list === null) return process.usageError('you must specify a list of bytes, characters, or fields');
  const ranges = parseRanges(list);
  if (!ranges) return process.usageError(`invalid field value ‘${list}’`);
  if (ranges.some(([from]) => from === 0)) return process.usageError('fields are numbered from 1');
  const delimiter = options.value('d') ?? '\t';
  if (delimiter.length > 1) return process.usageError('the delimiter must be a single character');
  const inputs = process.inputs(options.operands);
  const isChosen = (position: number): boolean =>
    ranges.some(([from, to]) => position >= from && position <= to) !== options.has('C');
  for (const input of inputs)
    for (
      let line = yield* wait(input.lines.next());
      line && !process.stdout.closed;
      line = yield* wait(input.lines.next())
    ) {
      const text = options.has('f')
        ? cutFields(line.text, delimiter, options, isChosen)
        : [...line.text].filter((_, i) => isChosen(i + 1)).join('');
      if (text !== null) process.stdout.write(`${text}\n`);
    }
  return process.signal.aborted ? INTERRUPTED : process.status;
}

function cutFields(
  text: string,
  delimiter: string,
  options: ParsedOptions,
  isChosen: (position: number) => boolean,
): string | null {
  if (!text.includes(delimiter)) return options.has('s') ? null : text;
  const fields = text.split(delimiter).filter((_, index) => isChosen(index + 1));
  return fields.join(options.value('O') ?? delimiter);
}

// --- uniq ---------------------------------------------------------------------------------------------------------------

export function* uniq(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'cduiD::f:s:w:g::',
    unsimulated: '-z --zero-terminated',
    long: {
      count: 'c',
      repeated: 'd',
      unique: 'u',
      'ignore-case': 'i',
      'skip-fields': 'f',
      'skip-chars': 's',
      'check-chars': 'w',
      'all-repeated': 'D',
      group: 'g',
    },
  });
  const inputs = process.inputs(options.operands.slice(0, 1));
  const target = options.operands[1];
  const pieces: string[] = [];
  const output = (piece: string): void => {
    if (target === undefined) process.stdout.write(piece);
    else pieces.push(piece);
  };
  let groups = 0;
  /** Prints a run of `count` equal lines, as `--group`, `-D`, `-d`, `-u` and `-c` ask. Null means no run yet. */
  const flush = (text: string | null, count: number): void => {
    if (text !== null && options.has('g')) {
      output((groups++ > 0 ? '\n' : '') + `${text}\n`.repeat(count));
      return;
    }
    if (text !== null && options.has('D') && count > 1) {
      const method = options.value('D');
      output(method === 'prepend' || (method === 'separate' && groups > 0) ? '\n' : '');
      groups++;
      output(`${text}\n`.repeat(count));
      return;
    }
    if (text === null || options.has('D') || (options.has('d') && count < 2) || (options.has('u') && count > 1)) return;
    output(`${options.has('c') ? `${String(count).padStart(7)} ` : ''}${text}\n`);
  };
  const [fields, skipped, compared] = ['f', 's', 'w'].map((letter) =>
    Number(options.value(letter) ?? (letter === 'w' ? Number.POSITIVE_INFINITY : 0)),
  );
  /** Returns the part of a line that is compared, after `-f`, `-s`, `-w` and `-i`. */
  const key = (text: string): string => {
    let part = text;
    for (let field = 0; field < fields! && part !== ''; field++) part = part.replace(/^[ \t]*[^ \t]*/, '');
    part = part.slice(skipped).slice(0, compared);
    return options.has('i') ? part.toLowerCase() : part;
  };
  for (const input of inputs) {
    let current: string | null = null;
    let count = 0;
    for (let line = yield* wait(input.lines.next()); line; line = yield* wait(input.lines.next())) {
      if (current !== null && key(current) === key(line.text)) count++;
      else {
        flush(current, count);
        current = line.text;
        count = 1;
      }
    }
    flush(current, count);
  }
  if (target !== undefined && process.status === 0) process.files.write(target, pieces.join(''));
  return process.signal.aborted ? INTERRUPTED : process.status;
}

// --- small ones ---------------------------------------------------------------------------------------------------------

/** Prints lines (or records, with `-s`) in reverse order. Each keeps its terminator. */
export function* tac(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'bs:',
    unsimulated: '-r --regex',
    long: { separator: 's', before: 'b' },
  });
  const separator = options.value('s') || '\n';
  for (const input of process.inputs(options.operands, (name) => `failed to open '${name}' for reading`)) {
    const parts = (yield* wait(input.text())).split(separator);
    const pieces = options.has('b')
      ? parts.map((part, index) => (index === 0 ? part : separator + part))
      : parts.map((part, index) => (index === parts.length - 1 ? part : part + separator));
    process.stdout.write(pieces.reverse().join(''));
  }
  return process.signal.aborted ? INTERRUPTED : process.status;
}

/** Which lines are numbered, by `-b`: all, those with text, none, or those that a pattern finds. */
function numberedLines(style: string): ((text: string) => boolean) | null {
  if (style === 'a') return () => true;
  if (style === 't') return (text) => text !== '';
  if (style === 'n') return () => false;
  const compiled = style.startsWith('p') ? posixPattern(style.slice(1), { extended: false }) : null;
  return compiled?.ok ? (text) => compiled.pattern.test(text) : null;
}

export function* nl(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'b:w:s:v:i:n:p',
    unsimulated: '-l= -d= -f= -h=',
    long: {
      'body-numbering': 'b',
      'number-width': 'w',
      'number-separator': 's',
      'starting-line-number': 'v',
      'line-increment': 'i',
      'number-format': 'n',
    },
  });
  const isNumbered = numberedLines(options.value('b') ?? 't');
  if (!isNumbered) return process.complain(`invalid body numbering style: ‘${options.value('b')}’`);
  const [width, separator] = [Math.min(1000, Number(options.value('w') ?? 6)), options.value('s') ?? '\t'];
  const format = options.value('n') ?? 'rn';
  const label = (count: number): string =>
    format === 'ln' ? String(count).padEnd(width) : String(count).padStart(width, format === 'rz' ? '0' : ' ');
  let number = Number(options.value('v') ?? 1);
  for (const input of process.inputs(options.operands))
    for (let line = yield* wait(input.lines.next()); line; line = yield* wait(input.lines.next())) {
      const isCounted = isNumbered(line.text);
      const start = isCounted ? label(number) + separator : ' '.repeat(width + separator.length);
      process.stdout.write(`${start}${line.text}\n`);
      if (isCounted) number += Number(options.value('i') ?? 1);
    }
  return process.signal.aborted ? INTERRUPTED : process.status;
}

/** `paste -s -d,`: lines into one line; without `-s`, lines of several inputs side by side. Each `-` takes the next line of the same input. */
export function* paste(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'sd:',
    unsimulated: '-z --zero-terminated',
    long: { serial: 's', delimiters: 'd' },
  });
  const inputs = process.inputs(options.operands);
  const delimiters = delimitersOf(options.value('d') ?? '\t');
  const stdinColumns = options.operands.filter((name) => name === '-' || name === '/dev/stdin').length || 1;
  const columns: string[][] = [];
  let stdinContent: string[] | null = null;
  let nextStdinColumn = 0;
  for (const input of inputs) {
    if (input.name !== '-' || options.has('s')) columns.push(splitLines(yield* wait(input.text())));
    else {
      stdinContent ??= splitLines(yield* wait(input.text()));
      const stdinColumn = nextStdinColumn++;
      columns.push(stdinContent.filter((_, index) => index % stdinColumns === stdinColumn));
    }
  }
  if (process.signal.aborted) return INTERRUPTED;
  const height = Math.max(0, ...columns.map((lines) => lines.length));
  const rows = options.has('s')
    ? columns
    : Array.from({ length: height }, (_, row) => columns.map((lines) => lines[row] ?? ''));
  const joined = (row: readonly string[]): string =>
    row.map((cell, index) => (index === 0 ? '' : delimiters[(index - 1) % delimiters.length]) + cell).join('');
  process.stdout.write(rows.map((row) => `${joined(row)}\n`).join(''));
  return process.status;
}

/** Parses the delimiters, which are used in rotation. `\0` means none. */
function delimitersOf(text: string): string[] {
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '0': '' };
  const found = [...text.matchAll(/\\(.)|./gsu)].map(([all, escaped]) =>
    escaped ? (escapes[escaped] ?? escaped) : all,
  );
  return found.length > 0 ? found : [''];
}

/** `column`: lines side by side, or with `-t` a table with columns as wide as their widest cell. */
export function* column(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'ts:o:c:',
    unsimulated: '-x --fillrows -N= --table-columns= -J --json -R= -H= -n= -e -L',
    long: { table: 't', separator: 's', 'output-separator': 'o', 'output-width': 'c' },
  });
  const [input] = process.inputs(options.operands.slice(0, 1), (name) => `cannot open ${name}`);
  if (!input) return 1;
  const lines = splitLines(yield* wait(input.text())).filter((line) => line.trim() !== '');
  const width = Number(options.value('c') ?? process.stdout.terminal?.columns ?? 80) || 80;
  process.stdout.write(
    options.has('t') ? table(lines, options.value('s'), options.value('o') ?? '  ') : sideBySide(lines, width),
  );
  return 0;
}

function table(lines: readonly string[], separator: string | null, gap: string): string {
  const rows = lines.map((line) => (separator === null ? line.trim().split(/\s+/) : line.split(separator)));
  const widths = rows.reduce<number[]>(
    (most, row) => row.map((cell, i) => Math.max(cell.length, most[i] ?? 0)).concat(most.slice(row.length)),
    [],
  );
  const padded = (row: readonly string[]): string[] =>
    row.map((cell, i) => (i < row.length - 1 ? cell.padEnd(widths[i]!) : cell));
  return rows.map((row) => `${padded(row).join(gap)}\n`).join('');
}

const TAB = 8;

/** Lays the lines out in columns, filled top to bottom. Each ends at the first tab stop after the longest line. */
function sideBySide(lines: readonly string[], width: number): string {
  const longest = Math.max(0, ...lines.map((line) => line.length));
  const cell = (Math.floor(longest / TAB) + 1) * TAB;
  const height = Math.ceil(lines.length / Math.max(1, Math.floor(width / cell)));
  return Array.from({ length: height }, (_, row) => {
    const cells = lines.filter((_line, index) => index % height === row);
    const shown = cells.map((text, index) =>
      index < cells.length - 1 ? text + '\t'.repeat(Math.ceil((cell - text.length) / TAB)) : text,
    );
    return `${shown.join('')}\n`;
  }).join('');
}

export function* rev(process: ToolProcess): Steps<number> {
  for (const input of process.inputs(process.args, (name) => `cannot open ${name}`))
    for (let line = yield* wait(input.lines.next()); line; line = yield* wait(input.lines.next()))
      process.stdout.write(`${[...line.text].reverse().join('')}${line.terminated ? '\n' : ''}`);
  return process.status;
}
