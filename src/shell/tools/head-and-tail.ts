/** `head` and `tail`: the beginning or the end of files, in lines or bytes. Source: GNU coreutils manual, "Output of parts of files". */

import type { Line } from '../os/line-reader.ts';
import { resolvePath } from '../os/paths.ts';
import type { Process, Program } from '../process.ts';
import { byteLength, bytesOf, textOf } from '../text/bytes.ts';
import { type ParsedOptions, parseOptions } from '../text/getopt.ts';
import { createPacer } from './pacer.ts';
import { fail, INTERRUPTED, openInputs, recordsOf, type ToolInput } from './tool-input.ts';

type Tool = 'head' | 'tail';

/** `-5` is an old way to write `-n 5`, and `+5` one for `tail -n +5`. */
function modernise([first = '', ...rest]: readonly string[], tool: Tool): string[] {
  if (/^-\d+$/.test(first)) return ['-n', first.slice(1), ...rest];
  if (tool === 'tail' && /^\+\d+$/.test(first)) return ['-n', first, ...rest];
  return first === '' && rest.length === 0 ? [] : [first, ...rest];
}

const units: Readonly<Record<string, number>> = {
  '': 1,
  b: 512,
  ...{ kB: 1e3, K: 2 ** 10, KiB: 2 ** 10, MB: 1e6, M: 2 ** 20, MiB: 2 ** 20, GB: 1e9, G: 2 ** 30, GiB: 2 ** 30 },
};

interface Count {
  sign: string;
  count: number;
}

/** Parses the count of `-n` or `-c`. A string result is the error. */
function countFrom(options: ParsedOptions): Count | string {
  const given = options.value('c') ?? options.value('n') ?? '10';
  const [, sign = '', digits = '', unit = ''] = /^([-+]?)(\d+)([A-Za-z]*)$/.exec(given) ?? [];
  const factor = Object.hasOwn(units, unit) ? units[unit] : undefined;
  if (digits === '' || factor === undefined)
    return `invalid number of ${options.has('c') ? 'bytes' : 'lines'}: ‘${given}’`;
  return { sign, count: Number(digits) * factor };
}

function partTool(
  tool: Tool,
  print: (process: Process, input: ToolInput, count: Count, options: ParsedOptions) => Promise<void>,
): Program {
  return async (process) => {
    const parsed = parseOptions(tool, modernise(process.args, tool), {
      short: tool === 'head' ? 'n:c:qvz' : 'n:c:qvzfFs:',
      long: {
        lines: 'n',
        bytes: 'c',
        quiet: 'q',
        silent: 'q',
        verbose: 'v',
        'zero-terminated': 'z',
        ...(tool === 'tail' ? { follow: 'f', 'sleep-interval': 's' } : {}),
      },
    });
    if (!parsed.ok) return fail(process, tool, parsed.error.message);
    const { options } = parsed;
    const count = countFrom(options);
    if (typeof count === 'string') return fail(process, tool, count);
    let status = 0;
    const inputs = openInputs(process, options.operands, (name, reason) => {
      const isFolder = reason === 'Is a directory';
      const problem = isFolder ? `error reading '${name}'` : `cannot open '${name}' for reading`;
      status = fail(process, tool, `${problem}: ${reason}`);
    });
    const hasHeadings = (options.operands.length > 1 || options.has('v')) && !options.has('q');
    const shown: ToolInput[] = [];
    for (const input of inputs) {
      const name = input.name === '-' ? 'standard input' : input.name;
      if (hasHeadings) process.stdout.write(`${shown.length > 0 ? '\n' : ''}==> ${name} <==\n`);
      await print(process, input, count, options);
      shown.push(input);
    }
    if (options.has('f') || options.has('F')) await follow(process, shown);
    return process.signal.aborted ? INTERRUPTED : status;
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

export const head = partTool('head', async (process, input, { sign, count }, options) => {
  if (options.has('c') && sign === '-') {
    const text = await input.text();
    process.stdout.write(sliceBytes(text, 0, Math.max(0, byteLength(text) - count)));
  } else if (options.has('c')) await headBytes(process, input, count);
  else await headLines(process, input, sign === '-' ? -count : count, options);
});

async function headBytes(process: Process, input: ToolInput, count: number): Promise<void> {
  const pace = createPacer(process);
  for (let left = count; left > 0 && !process.stdout.closed; ) {
    await pace();
    const piece = await input.lines.piece();
    if (piece === null) return;
    process.stdout.write(sliceBytes(piece.slice(0, left + 1), 0, left));
    left -= byteLength(piece);
  }
}

/** A negative count leaves that many lines out at the end. */
async function headLines(process: Process, input: ToolInput, count: number, options: ParsedOptions): Promise<void> {
  const next = recordsOf(input, options.has('z'));
  if (count < 0) {
    const held: Line[] = [];
    for (let line = await next(); line; line = await next()) {
      held.push(line);
      if (held.length > -count) process.stdout.write(show(held.shift()!, options));
    }
    return;
  }
  for (let left = count; left > 0; left--) {
    const line = await next();
    if (!line) return;
    process.stdout.write(show(line, options));
  }
  input.lines.giveBack();
}

// --- tail -----------------------------------------------------------------------------------------------------------------

export const tail = partTool('tail', async (process, input, { sign, count }, options) => {
  if (options.has('c')) {
    const text = await input.text();
    const from = sign === '+' ? Math.max(0, count - 1) : Math.max(0, byteLength(text) - count);
    process.stdout.write(sliceBytes(text, from));
    return;
  }
  const next = recordsOf(input, options.has('z'));
  const held: Line[] = [];
  let number = 0;
  for (let line = await next(); line; line = await next()) {
    number++;
    if (sign !== '+') {
      held.push(line);
      if (held.length > count) held.shift();
    } else if (number >= count) process.stdout.write(show(line, options));
  }
  process.stdout.write(held.map((line) => show(line, options)).join(''));
});

const FOLLOW_MS = 1000;

/** `tail -f` prints appended data until Ctrl-C. */
async function follow(process: Process, inputs: readonly ToolInput[]): Promise<void> {
  const { files, clock } = process.host;
  const paths = inputs.filter(({ name }) => name !== '-').map(({ name }) => resolvePath(process.cwd, name));
  const lengths = paths.map((path) => files.read(path)?.length ?? 0);
  while (paths.length > 0 && !process.signal.aborted && !process.stdout.closed) {
    await clock.sleep(FOLLOW_MS, process.signal);
    paths.forEach((path, index) => {
      const text = files.read(path) ?? '';
      if (text.length < lengths[index]!) process.stderr.write(`tail: ${inputs[index]!.name}: file truncated\n`);
      process.stdout.write(text.slice(text.length < lengths[index]! ? 0 : lengths[index]));
      lengths[index] = text.length;
    });
  }
}
