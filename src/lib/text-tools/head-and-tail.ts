/** `head` and `tail`: the beginning or the end of files, in lines or bytes. Source: GNU coreutils manual, "Output of parts of files". */

import { byteLength, bytesOf, textOf } from '../text/bytes.ts';
import type { ParsedOptions } from '../text/getopt.ts';
import {
  INTERRUPTED,
  type Line,
  recordsOf,
  type Steps,
  type Tool,
  type ToolInput,
  type ToolProcess,
  wait,
} from './tool.ts';

type Part = 'head' | 'tail';

/** `-5` is an old way to write `-n 5`, and `+5` one for `tail -n +5`. */
function modernise([first = '', ...rest]: readonly string[], tool: Part): string[] {
  if (/^-\d+$/.test(first)) return ['-n', first.slice(1), ...rest];
  if (tool === 'tail' && /^\+\d+$/.test(first)) return ['-n', first, ...rest];
  return first === '' && rest.length === 0 ? [] : [first, ...rest];
}

const units: Readonly<Record<string, number>> = {
  '': 1,
  b: 512,
  ...{ kB: 1e3, K: 2 ** 10, KiB: 2 ** 10, MB: 1e6, M: 2 ** 20, MiB: 2 ** 20, GB: 1e9, G: 2 ** 30, GiB: 2 ** 30 },
};

/** A count with its sign: `head -n -3` leaves out the last three lines, and `tail -n +3` starts at the third. */
interface Count {
  sign: string;
  count: number;
}

/** Parses the count of `-n` or `-c`. */
function countFrom(process: ToolProcess, options: ParsedOptions): Count {
  const given = options.value('c') ?? options.value('n') ?? '10';
  const [, sign = '', digits = '', unit = ''] = /^([-+]?)(\d+)([A-Za-z]*)$/.exec(given) ?? [];
  const factor = Object.hasOwn(units, unit) ? units[unit] : undefined;
  if (digits === '' || factor === undefined)
    process.giveUp(`invalid number of ${options.has('c') ? 'bytes' : 'lines'}: ‘${given}’`);
  return { sign, count: Number(digits) * factor };
}

function cannotOpen(process: ToolProcess, name: string, reason: string): void {
  const busybox = process.name === 'head' ? name : `can't open '${name}'`;
  const gnu = reason === 'Is a directory' ? `error reading '${name}'` : `cannot open '${name}' for reading`;
  process.complain(`${process.isBusybox ? busybox : gnu}: ${reason}`);
}

/** Creates `head` or `tail`. It handles options, headings and `-f`, and calls `print` for each input. */
function partTool(
  tool: Part,
  print: (process: ToolProcess, input: ToolInput, count: Count, options: ParsedOptions) => Steps<void>,
): Tool {
  return function* (process) {
    const options = process.parseOptions(
      {
        short: tool === 'head' ? 'n:c:qvz' : 'n:c:qvzfFs:',
        unsimulated: tool === 'tail' ? '--pid= --retry' : '',
        long: {
          lines: 'n',
          bytes: 'c',
          quiet: 'q',
          silent: 'q',
          verbose: 'v',
          'zero-terminated': 'z',
          ...(tool === 'tail' ? { follow: 'f', 'sleep-interval': 's' } : {}),
        },
      },
      modernise(process.args, tool),
    );
    const count = countFrom(process, options);
    const inputs = process.open(options.operands, (name, reason) => cannotOpen(process, name, reason));
    const hasHeadings = (options.operands.length > 1 || options.has('v')) && !options.has('q');
    const shown: ToolInput[] = [];
    for (const input of inputs) {
      const name = input.name === '-' ? 'standard input' : input.name;
      if (hasHeadings) process.stdout.write(`${shown.length > 0 ? '\n' : ''}==> ${name} <==\n`);
      yield* print(process, input, count, options);
      shown.push(input);
    }
    if (options.has('f') || options.has('F'))
      yield* wait(
        process.follow(
          (options.has('F') ? options.operands : shown.map(({ name }) => name)).filter((name) => name !== '-'),
        ),
      );
    return process.signal.aborted ? INTERRUPTED : process.status;
  };
}

function show(line: Line, options: ParsedOptions): string {
  return line.text + (line.terminated ? (options.has('z') ? '\0' : '\n') : '');
}

/** Slices a string by bytes. Only non-ASCII text needs to be encoded first. */
function sliceBytes(text: string, from: number, to?: number): string {
  return byteLength(text) === text.length ? text.slice(from, to) : textOf(bytesOf(text).slice(from, to));
}

// --- head -----------------------------------------------------------------------------------------------------------------

export const head = partTool('head', function* (process, input, { sign, count }, options) {
  if (options.has('c') && sign === '-') {
    const text = yield* wait(input.text());
    process.stdout.write(sliceBytes(text, 0, Math.max(0, byteLength(text) - count)));
  } else if (options.has('c')) yield* headBytes(process, input, count);
  else yield* headLines(process, input, { sign, count }, options);
});

function* headBytes(process: ToolProcess, input: ToolInput, count: number): Steps<void> {
  for (let left = count; left > 0 && !process.stdout.closed;) {
    yield* wait(process.pace());
    const piece = yield* wait(input.lines.piece());
    if (piece === null) return;
    process.stdout.write(sliceBytes(piece.slice(0, left + 1), 0, left));
    left -= byteLength(piece);
  }
}

/** Prints the first `count` lines or, with the sign `-`, all but the last `count`. */
function* headLines(
  process: ToolProcess,
  input: ToolInput,
  { sign, count }: Count,
  options: ParsedOptions,
): Steps<void> {
  const next = recordsOf(input, options.has('z'));
  if (sign === '-') {
    const held: Line[] = [];
    for (let line = yield* next(); line; line = yield* next()) {
      held.push(line);
      if (held.length > count) process.stdout.write(show(held.shift()!, options));
    }
    return;
  }
  for (let left = count; left > 0; left--) {
    const line = yield* next();
    if (!line) return;
    process.stdout.write(show(line, options));
  }
  input.lines.giveBack();
}

// --- tail -----------------------------------------------------------------------------------------------------------------

export const tail = partTool('tail', function* (process, input, { sign, count }, options) {
  if (options.has('c')) {
    const text = yield* wait(input.text());
    const from = sign === '+' ? Math.max(0, count - 1) : Math.max(0, byteLength(text) - count);
    process.stdout.write(sliceBytes(text, from));
    return;
  }
  const next = recordsOf(input, options.has('z'));
  const held: Line[] = [];
  let number = 0;
  for (let line = yield* next(); line; line = yield* next()) {
    number++;
    if (sign !== '+') {
      held.push(line);
      if (held.length > count) held.shift();
    } else if (number >= count) process.stdout.write(show(line, options));
  }
  process.stdout.write(held.map((line) => show(line, options)).join(''));
});
