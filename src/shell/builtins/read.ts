/**
 * `read`, `mapfile` and `getopts`, which store input or arguments in variables.
 * Source: bash(1), SHELL BUILTIN COMMANDS.
 */

import { assignTo } from '../interpreter/assignments.ts';
import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { descriptorOf } from '../interpreter/io.ts';
import { CancelSource } from '../os/cancel.ts';
import { LineReader, readAll, silently } from '../os/line-reader.ts';
import type { ShellInput } from '../os/streams.ts';
import type { InputStream } from '../process.ts';
import { builtinOptions, reportError } from './builtin-support.ts';

/** The exit status when `-t` times out, which must be above 128. */
const TIMED_OUT = 142;

interface ReadOptions {
  raw: boolean;
  delimiter: string;
  /** The maximum number of characters for `-n`, or the exact number for `-N`. */
  count: number | null;
  exact: boolean;
}

export const read: Builtin = async (call) => {
  const given = builtinOptions(
    call,
    'ersa:d:i:n:N:p:t:u:',
    'read [-ers] [-a array] [-d delim] [-i text] [-n nchars] [-N nchars] [-p prompt] [-t timeout] [-u fd] [name ...]',
  );
  if (!given) return 2;
  const args = given.operands;
  const bad = args.find((name) => !/^[A-Za-z_]\w*(\[.+\])?$/.test(name));
  if (bad !== undefined) return reportError(call, `\`${bad}': not a valid identifier`);
  const input = inputFor(call, given.value('u'));
  if (!input) return reportError(call, `${given.value('u')}: invalid file descriptor: Bad file descriptor`);
  const prompt = given.value('p');
  if (prompt && input.isTerminal) call.io.stderr.write(prompt);
  const exact = given.value('N');
  const count = exact ?? given.value('n');
  const delimiter = given.value('d');
  const options: ReadOptions = {
    raw: given.has('r'),
    delimiter: exact !== null ? '' : delimiter === null ? '\n' : delimiter.slice(0, 1) || '\0',
    count: count === null ? null : Number(count),
    exact: exact !== null,
  };
  const timeout = given.value('t');
  const seconds = timeout === null ? null : Number(timeout);
  if (seconds !== null && !(seconds >= 0)) return reportError(call, `${timeout}: invalid timeout specification`);
  const readInTime = () => withTimeout(call, seconds, (signal) => readRecord(input, options, signal));
  const { text, isWhole, timedOut } = await (given.has('s') ? silently(input, readInTime) : readInTime());
  if (call.io.signal.aborted) return 130;
  await store(call, given.value('a'), args, text, options);
  return timedOut ? TIMED_OUT : isWhole ? 0 : 1;
};

function inputFor(call: BuiltinCall, number: string | null): InputStream | undefined {
  return number === null ? call.io.stdin : descriptorOf(call.io, Number(number))?.input;
}

interface Reading {
  text: string;
  /** False if the input ended before the delimiter or the character count was reached. */
  isWhole: boolean;
}

async function withTimeout(
  call: BuiltinCall,
  seconds: number | null,
  run: (signal: CancelSource['signal']) => Promise<Reading>,
): Promise<Reading & { timedOut: boolean }> {
  if (seconds === null) return { ...(await run(call.io.signal)), timedOut: false };
  const alarm = new CancelSource(call.io.signal);
  const done = new CancelSource();
  let timedOut = false;
  const ringing = call.shell.services.host.clock.sleep(seconds * 1000, done.signal).then(() => {
    timedOut = !done.signal.aborted;
    alarm.abort();
  });
  const reading = await run(alarm.signal);
  done.abort();
  alarm.release();
  await ringing;
  return { ...reading, timedOut: timedOut && !reading.isWhole };
}

/** Reads up to the delimiter without interpreting backslashes. */
async function readRecord(input: InputStream, options: ReadOptions, signal: CancelSource['signal']): Promise<Reading> {
  if (options.delimiter === '\n' && options.count === null) return readLine(input, options, signal);
  let text = '';
  for (;;) {
    const end = options.delimiter === '' ? -1 : text.indexOf(options.delimiter);
    const limit =
      options.count !== null && [...text].length >= options.count
        ? [...text].slice(0, options.count).join('').length
        : -1;
    if (end >= 0 && (limit < 0 || end <= limit)) return finishRecord(input, text, end, end + 1);
    if (limit >= 0) return finishRecord(input, text, limit, limit);
    const piece = await input.read(signal);
    if (piece === null) return { text, isWhole: false };
    text += piece;
  }
}

/** Returns the text before `end`, and hands the text from `next` on back to the input for the next reader. */
function finishRecord(input: InputStream, text: string, end: number, next: number): Reading {
  if (next < text.length && 'unread' in input) (input as ShellInput).unread(text.slice(next));
  return { text: text.slice(0, end), isWhole: true };
}

/** A line; without `-r` a backslash at its end joins the next one to it. */
async function readLine(input: InputStream, { raw }: ReadOptions, signal: CancelSource['signal']): Promise<Reading> {
  const reader = new LineReader(input, signal);
  let text = '';
  for (;;) {
    const line = await reader.next();
    if (!line) return { text, isWhole: false };
    text += line.text;
    // An odd number of trailing backslashes continues the line.
    if (!raw && line.terminated && /(?<!\\)(?:\\\\)*\\$/.test(line.text)) {
      text = text.slice(0, -1);
      continue;
    }
    reader.giveBack();
    return { text, isWhole: line.terminated };
  }
}

async function store(
  call: BuiltinCall,
  array: string | null,
  names: readonly string[],
  text: string,
  { raw, exact }: ReadOptions,
): Promise<void> {
  const { state } = call.shell;
  const scope = call.shell.scope(call.io);
  const separators = state.get('IFS') ?? ' \t\n';
  const chars = raw ? [...text].map((char) => ({ char, isEscaped: false })) : unescaped(text);
  if (array !== null) {
    state.setArray(array, splitInto(chars, Number.POSITIVE_INFINITY, separators));
    return;
  }
  const values =
    names.length === 0 || exact ? [chars.map(({ char }) => char).join('')] : splitInto(chars, names.length, separators);
  for (const [index, name] of (names.length === 0 ? ['REPLY'] : names).entries())
    await assignTo(name, values[index] ?? '', scope);
}

interface ReadChar {
  char: string;
  /** True if the character was escaped, so that it is not a separator. */
  isEscaped: boolean;
}

function unescaped(text: string): ReadChar[] {
  const result: ReadChar[] = [];
  const chars = [...text];
  for (let i = 0; i < chars.length; i++) {
    if (chars[i] === '\\' && i + 1 < chars.length) result.push({ char: chars[++i]!, isEscaped: true });
    else if (chars[i] !== '\\') result.push({ char: chars[i]!, isEscaped: false });
  }
  return result;
}

/** At most `count` fields; the last one takes the rest of the line, without the separators at its end. */
function splitInto(chars: readonly ReadChar[], count: number, separators: string): string[] {
  const isBlank = ({ char, isEscaped }: ReadChar): boolean =>
    !isEscaped && separators.includes(char) && /[ \t\n]/.test(char);
  const isSeparator = ({ char, isEscaped }: ReadChar): boolean => !isEscaped && separators.includes(char);
  let end = chars.length;
  while (end > 0 && isBlank(chars[end - 1]!)) end--;
  let at = 0;
  while (at < end && isBlank(chars[at]!)) at++;
  const fields: string[] = [];
  while (at < end) {
    if (fields.length === count - 1) {
      fields.push(lastField(chars.slice(at, end), isSeparator));
      break;
    }
    let stop = at;
    while (stop < end && !isSeparator(chars[stop]!)) stop++;
    fields.push(text(chars.slice(at, stop)));
    at = stop;
    while (at < end && isBlank(chars[at]!)) at++;
    if (at < end && isSeparator(chars[at]!) && !isBlank(chars[at]!) && at >= stop) at++;
    while (at < end && isBlank(chars[at]!)) at++;
  }
  return fields;
}

function text(chars: readonly ReadChar[]): string {
  return chars.map(({ char }) => char).join('');
}

/** `a:` as the last field is `a`: one separator at the end belongs to it. */
function lastField(chars: readonly ReadChar[], isSeparator: (char: ReadChar) => boolean): string {
  const last = chars.at(-1);
  const inner = last && isSeparator(last) && !chars.slice(0, -1).some(isSeparator) ? chars.slice(0, -1) : chars;
  return text(inner);
}

// --- mapfile ----------------------------------------------------------------------------------------------------------

export const mapfile: Builtin = async (call) => {
  const given = builtinOptions(
    call,
    'td:n:O:s:u:C:c:',
    'mapfile [-d delim] [-n count] [-O origin] [-s count] [-t] [-u fd] [-C callback] [-c quantum] [array]',
  );
  if (!given) return 2;
  const args = given.operands;
  const input = inputFor(call, given.value('u'));
  if (!input) return reportError(call, `${given.value('u')}: invalid file descriptor: Bad file descriptor`);
  const delimiter = given.has('d') ? given.value('d')!.slice(0, 1) || '\0' : '\n';
  const whole = await readAll(input, call.io.signal);
  const lines = whole
    .split(delimiter)
    .map((line, index, all) => (index < all.length - 1 && !given.has('t') ? line + delimiter : line));
  if (lines.at(-1) === '') lines.pop();
  const skipped = Number(given.value('s') ?? '0');
  const count = Number(given.value('n') ?? '0');
  const kept = lines.slice(skipped, count > 0 ? skipped + count : undefined);
  const name = args[0] ?? 'MAPFILE';
  if (!given.has('O')) call.shell.state.setArray(name, kept);
  else
    for (const [index, line] of kept.entries())
      call.shell.state.setElement(name, String(index + Number(given.value('O'))), line);
  return 0;
};

// --- getopts ----------------------------------------------------------------------------------------------------------

/** Parses one option per call. `OPTIND` is the current word, and `getoptsOffset` the letter within it (`-abc`). */
export const getopts: Builtin = (call) => {
  const [spec, name, ...given] = call.args;
  if (spec === undefined || name === undefined) {
    call.io.stderr.write('getopts: usage: getopts optstring name [arg ...]\n');
    return 2;
  }
  const { state } = call.shell;
  const words = call.args.length > 2 ? given : state.parameters;
  let index = Number(state.get('OPTIND') ?? '1') || 1;
  // Assigning `OPTIND` restarts option parsing.
  if (state.get('OPTIND') !== state.getoptsIndex) state.getoptsOffset = 1;
  const isSilent = spec.startsWith(':');
  const word = words[index - 1];
  const finish = (letter: string, argument: string | undefined, status: number): number => {
    state.set('OPTIND', String(index));
    state.getoptsIndex = String(index);
    state.set(name, letter);
    if (argument === undefined) state.variables.delete('OPTARG');
    else state.set('OPTARG', argument);
    return status;
  };
  if (word === undefined || !word.startsWith('-') || word === '-' || word === '--') {
    if (word === '--') index++;
    state.getoptsOffset = 1;
    return finish('?', undefined, 1);
  }
  const letter = word[state.getoptsOffset]!;
  const at = letter === ':' ? -1 : spec.indexOf(letter);
  const isLastLetter = state.getoptsOffset === word.length - 1;
  const rest = word.slice(state.getoptsOffset + 1);
  const step = (): void => {
    if (isLastLetter) index++;
    state.getoptsOffset = isLastLetter ? 1 : state.getoptsOffset + 1;
  };
  const report = (message: string): void => {
    if (!isSilent && state.get('OPTERR') !== '0') call.io.stderr.write(`${state.name}: ${message} -- ${letter}\n`);
  };
  if (at < 0) {
    step();
    report('illegal option');
    return finish('?', isSilent ? letter : undefined, 0);
  }
  if (spec[at + 1] !== ':') {
    step();
    return finish(letter, undefined, 0);
  }
  // The option takes a value: the rest of this word, or else the next word.
  state.getoptsOffset = 1;
  if (!isLastLetter) {
    index++;
    return finish(letter, rest, 0);
  }
  const value = words[index];
  index += 2;
  if (value !== undefined) return finish(letter, value, 0);
  index--;
  report('option requires an argument');
  return finish(isSilent ? ':' : '?', isSilent ? letter : undefined, 0);
};
