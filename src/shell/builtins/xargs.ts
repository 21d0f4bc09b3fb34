/** `xargs`: runs a command with what it reads as arguments. Source: findutils manual, "xargs options". */

import { type ParsedOptions, parseOptions } from '../../lib/text/getopt.ts';
import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { INTERRUPTED } from '../os/exit-status.ts';
import { readAll } from '../os/line-reader.ts';
import { resolvePath } from '../os/paths.ts';
import { TextInput } from '../os/streams.ts';
import { isKnown, printError } from './builtin-support.ts';

const spec = {
  short: '0a:d:E:e::I:i::L:n:P:rs:txo',
  long: {
    null: '0',
    'arg-file': 'a',
    delimiter: 'd',
    replace: 'i',
    'max-lines': 'L',
    'max-args': 'n',
    'max-procs': 'P',
    'no-run-if-empty': 'r',
    verbose: 't',
    exit: 'x',
  },
  stopAtOperand: true,
};

export const xargs: Builtin = async (call) => {
  const parsed = parseOptions('xargs', call.args, spec);
  if (!parsed.ok) return printError(call, parsed.error.message, 1);
  const { options } = parsed;
  for (const letter of ['n', 'L', 'P']) {
    const given = options.value(letter);
    if (given !== null && !/^\d+$/.test(given))
      return printError(call, `invalid number "${given}" for -${letter} option`, 1);
  }
  const file = options.value('a');
  const text =
    file === null
      ? await readAll(call.io.stdin, call.io.signal)
      : call.shell.services.host.files.read(resolvePath(call.shell.state.cwd, file));
  if (text === null) return printError(call, `Cannot open input file '${file}': No such file or directory`, 1);
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  const placeholder = options.value('I') ?? (options.has('i') ? options.value('i') || '{}' : null);
  const groups = argumentGroups(text, options, placeholder !== null);
  if (groups.length === 0 && placeholder === null && !options.has('r')) groups.push([]);
  const batches = groups.map((items) =>
    placeholder === null
      ? [...command, ...items]
      : command.map((word) => word.replaceAll(placeholder, () => items[0]!)),
  );
  return runBatches(call, batches, options.has('t'));
};

/** Splits the input into the arguments for each invocation. */
function argumentGroups(text: string, options: ParsedOptions, isOneByOne: boolean): string[][] {
  const separator = options.has('0') ? '\0' : separatorOf(options.value('d'));
  const end = options.value('E') ?? (options.value('e') || null);
  const untilEnd = (items: string[]): string[] => {
    const at = end === null || separator !== null ? -1 : items.indexOf(end);
    return at < 0 ? items : items.slice(0, at);
  };
  if (separator !== null) {
    const items = text.split(separator);
    if (items.at(-1) === '') items.pop();
    return inBatches(items, isOneByOne ? 1 : Number(options.value('n') ?? options.value('L') ?? 0));
  }
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  if (isOneByOne) return untilEnd(lines.map((line) => line.trimStart())).map((line) => [unquoted(line)]);
  const perRun = options.value('L');
  if (perRun !== null) return inBatches(lines, Number(perRun)).map((batch) => untilEnd(itemsIn(batch.join('\n'))));
  return inBatches(untilEnd(itemsIn(text)), Number(options.value('n') ?? 0));
}

/** The character that `-d` names; null without it. */
function separatorOf(given: string | null): string | null {
  if (given === null) return null;
  const escapes: Readonly<Record<string, string>> = { '\\n': '\n', '\\t': '\t', '\\0': '\0', '\\\\': '\\' };
  return escapes[given] ?? given.slice(0, 1);
}

function itemsIn(text: string): string[] {
  return (text.match(/(?:"[^"\n]*"|'[^'\n]*'|\\[\s\S]|[^\s"'\\])+/g) ?? []).map(unquoted);
}

function unquoted(item: string): string {
  return item.replace(
    /"([^"\n]*)"|'([^'\n]*)'|\\([\s\S])/g,
    (_all, double: string | undefined, single: string | undefined, escaped: string | undefined) =>
      double ?? single ?? escaped ?? '',
  );
}

function inBatches(items: string[], size: number): string[][] {
  if (size <= 0) return items.length > 0 ? [items] : [];
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));
}

async function runBatches(call: BuiltinCall, batches: string[][], isTraced: boolean): Promise<number> {
  let result = 0;
  const io = { ...call.io, stdin: new TextInput('') };
  for (const argv of batches) {
    if (isTraced) call.io.stderr.write(`${argv.join(' ')}\n`);
    if (!isKnown(call, argv[0]!)) return printError(call, `${argv[0]}: No such file or directory`, 127);
    const status = await call.shell.fork().runArguments(argv, io, true);
    if (call.io.signal.aborted) return INTERRUPTED;
    if (status === 255) return printError(call, `${argv[0]}: exited with status 255; aborting`, 124);
    if (status !== 0) result = 123;
  }
  return result;
}
