/**
 * `sed`: the commands of GNU sed but `e` and `F`, addresses and ranges, in-place editing, files to read and write.
 * Source: GNU sed manual.
 */

import { replaceMatches } from '../regex/compile.ts';
import { TooCostlyError } from '../regex/pattern.ts';
import { bytesOf } from '../text/bytes.ts';
import { controlEscapes } from '../text/escapes.ts';
import type { ParsedOptions } from '../text/getopt.ts';
import { compileSed, ScriptError, type SedAddress, type SedCommand } from './sed-script.ts';
import {
  INTERRUPTED,
  type Line,
  recordsOf,
  type Steps,
  splitLines,
  type ToolInput,
  type ToolProcess,
  wait,
} from './tool.ts';

/** A line and whether it is the last one, which `$` asks for. */
interface SedLine extends Line {
  last: boolean;
}

type Source = () => Steps<Line | null>;
type SedInput = () => Steps<SedLine | null>;

export function* sed(process: ToolProcess): Steps<number> {
  try {
    return yield* runSed(process);
  } catch (error) {
    if (error instanceof ScriptError) return process.complain(error.message);
    if (error instanceof SedMemoryError || error instanceof TooCostlyError)
      return process.complain('couldn’t allocate memory', 4);
    throw error;
  }
}

const VERSION = 'sed (GNU sed) 4.9\n';

function* runSed(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'nEri::e:sf:zul:V',
    unsimulated: '--posix --debug --sandbox --follow-symlinks',
    long: {
      quiet: 'n',
      silent: 'n',
      'regexp-extended': 'E',
      expression: 'e',
      'in-place': 'i',
      file: 'f',
      separate: 's',
      'null-data': 'z',
      'zero-terminated': 'z',
      unbuffered: 'u',
      'line-length': 'l',
      version: 'V',
    },
  });
  if (options.has('V')) {
    process.stdout.write(VERSION);
    return 0;
  }
  const operands = [...options.operands];
  const commands = compileSed(scriptOf(process, options, operands), options.has('E') || options.has('r'));
  for (const name of filesWritten(commands)) process.files.write(name, '');
  if (options.has('i')) return yield* editInPlace(process, commands, operands, options);
  const inputs = process.open(operands, (name, reason) => cannotRead(process, name, reason));
  const run = (group: Iterable<ToolInput>): Steps<number | null> => {
    const machine = new SedMachine(process, commands, options, (text) => process.stdout.write(text));
    return machine.run(linesOf(sourcesOf(group, options.has('z'))));
  };
  let code: number | null = null;
  if (!options.has('s')) code = yield* run(inputs);
  else
    for (const input of inputs) {
      code = yield* run([input]);
      if (code !== null || process.signal.aborted) break;
    }
  return process.signal.aborted ? INTERRUPTED : code || process.status;
}

function cannotRead(process: ToolProcess, name: string, reason: string): number {
  if (process.isBusybox) return process.complain(`${name}: ${reason}`);
  return process.complain(`${reason === 'Is a directory' ? 'read error on' : "can't read"} ${name}: ${reason}`, 2);
}

function* sourcesOf(inputs: Iterable<ToolInput>, isZeroSeparated: boolean): Generator<Source> {
  for (const input of inputs) yield recordsOf(input, isZeroSeparated);
}

/** Returns the joined scripts, or else takes the first operand. */
function scriptOf(process: ToolProcess, options: ParsedOptions, operands: string[]): string {
  const scripts = [...options.values('e')];
  for (const name of options.values('f')) {
    const text = process.files.read(name);
    if (text === null) process.giveUp(`couldn't open file ${name}: No such file or directory`);
    scripts.push(text.replace(/\n$/, ''));
  }
  if (scripts.length > 0) return scripts.join('\n');
  const script = operands.shift();
  if (script !== undefined) return script;
  process.stderr.write('Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n');
  return process.exit(1);
}

function filesWritten(commands: readonly SedCommand[]): string[] {
  return commands
    .map(({ name, text, substitution }) => (/[wW]/.test(name) ? text : substitution?.flags.file))
    .filter((name) => typeof name === 'string')
    .filter((name) => !name.startsWith('/dev/std'));
}

/** Edits each file separately. A suffix keeps a backup, and an asterisk in it stands for the file's name. */
function* editInPlace(
  process: ToolProcess,
  commands: SedCommand[],
  names: string[],
  options: ParsedOptions,
): Steps<number> {
  const { files } = process;
  for (const name of names) {
    const text = files.read(name);
    if (text === null) {
      if (files.isDirectory(name)) process.complain(`couldn't edit ${name}: not a regular file`, 4);
      else cannotRead(process, name, 'No such file or directory');
      continue;
    }
    let output = '';
    const lines = splitLines(text).map((line) => ({ text: line, terminated: true }));
    if (lines.length > 0) lines.at(-1)!.terminated = text.endsWith('\n');
    const machine = new SedMachine(process, commands, options, (piece) => {
      output += piece;
    });
    const code = yield* machine.run(linesOf([() => wait(lines.shift() ?? null)]));
    const suffix = options.value('i') ?? '';
    const backup = name.replace(/[^/]*$/, (fileName) =>
      suffix.includes('*') ? suffix.replaceAll('*', fileName) : fileName + suffix,
    );
    if (suffix !== '') files.write(backup, text);
    files.write(name, output);
    if (code !== null) return code;
  }
  return process.status;
}

/** The pattern space holds no more than this. */
const MAX_SPACE = 8 * 1024 * 1024;

class SedMemoryError extends Error {}

/** Reads one line ahead to detect the last line. */
function linesOf(sources: Iterable<Source>): SedInput {
  const sourceIterator = sources[Symbol.iterator]();
  let source = sourceIterator.next();
  let ahead: Line | null = null;
  function* read(): Steps<Line | null> {
    for (; !source.done; source = sourceIterator.next()) {
      const line = yield* source.value();
      if (line) return line;
    }
    return null;
  }
  return function* () {
    const line = ahead ?? (yield* read());
    ahead = line && (yield* read());
    return line && { ...line, last: ahead === null };
  };
}

/** Pattern space, hold space and the program that works on them. */
class SedMachine {
  #commands: SedCommand[];
  #quiet: boolean;
  #write: (text: string) => void;
  #input: SedInput | null = null;
  #pattern = '';
  #hold = '';
  #line: SedLine = { text: '', terminated: true, last: false };
  #number = 0;
  /** Output queued to follow the current line: the text of `a`, and file contents. */
  #appended: string[] = [];
  /** Lines that `R` has not given yet, by file. */
  readonly #unread = new Map<string, string[]>();
  /** True if an `s` has replaced something since the last line was read or the last conditional jump. */
  #substituted = false;
  /** The commands whose address range has begun, each with its last line, or infinity if that is not known yet. */
  #activeRanges = new Map<SedCommand, number>();
  #exit: number | null = null;
  #isOver = false;
  /** True if the last line printed had no terminator, which further output must then add. */
  #lacksEnd = false;

  readonly #process: ToolProcess;
  readonly #isAborted: () => boolean;
  readonly #end: string;
  readonly #width: number;

  constructor(process: ToolProcess, commands: SedCommand[], options: ParsedOptions, write: (text: string) => void) {
    this.#process = process;
    this.#end = options.has('z') ? '\0' : '\n';
    this.#width = Number(options.value('l') ?? DEFAULT_WIDTH);
    // A range from line 0 on has begun before the first line.
    for (const command of commands)
      if (command.from?.kind === 'line' && command.from.number === 0)
        this.#activeRanges.set(command, Number.POSITIVE_INFINITY);
    this.#isAborted = () => process.signal.aborted || process.stdout.closed;
    this.#commands = commands;
    this.#quiet = options.has('n');
    // More output may follow a last line that has no newline.
    this.#write = (text) => {
      if (text === '') return;
      write(this.#lacksEnd ? this.#end + text : text);
      this.#lacksEnd = false;
    };
  }

  /** Returns the status of `q`, or null at the end of input. */
  *run(input: SedInput): Steps<number | null> {
    this.#input = input;
    let keepsPatternSpace = false;
    while (
      this.#exit === null &&
      !this.#isOver &&
      !this.#isAborted() &&
      (keepsPatternSpace || (yield* this.#readNext()))
    ) {
      const outcome = yield* this.#cycle();
      keepsPatternSpace = outcome === 'restart';
      if (outcome === 'print' && !this.#quiet) this.#print(this.#pattern);
      this.#flushAppended();
    }
    return this.#exit;
  }

  *#readNext(): Steps<boolean> {
    const line = yield* this.#input!();
    if (!line) return false;
    this.#line = line;
    this.#pattern = line.text;
    this.#number++;
    this.#substituted = false;
    return true;
  }

  #print(text: string): void {
    this.#write(text + (this.#line.terminated ? this.#end : ''));
    this.#lacksEnd = !this.#line.terminated;
  }

  #flushAppended(): void {
    for (const text of this.#appended) this.#write(text);
    this.#appended = [];
  }

  /** Runs the script once over the pattern space. `restart` (from `D`) runs it again without reading a line. */
  *#cycle(): Steps<'print' | 'delete' | 'restart'> {
    for (let pc = 0; pc < this.#commands.length; pc++) {
      yield* wait(this.#process.pace());
      if (this.#isAborted()) return 'delete';
      if (this.#pattern.length + this.#hold.length > MAX_SPACE) throw new SedMemoryError();
      const command = this.#commands[pc]!;
      if (this.#inAddress(command) === command.negated) {
        if (command.name === '{') pc = command.target!;
        continue;
      }
      switch (command.name) {
        case 'd':
          return 'delete';
        case 'D':
          if (!this.#pattern.includes('\n')) return 'delete';
          this.#pattern = this.#pattern.slice(this.#pattern.indexOf('\n') + 1);
          return 'restart';
        case 'q':
        case 'Q':
          this.#exit = Number(command.text || 0);
          return command.name === 'q' ? 'print' : 'delete';
        case 'n':
        case 'N':
          if (!(yield* this.#takeNext(command.name))) {
            this.#isOver = true;
            return 'print';
          }
          break;
        case 'c':
          if (!command.to || !this.#activeRanges.has(command)) this.#write(`${command.text}\n`);
          return 'delete';
        case 'b':
          pc = command.target!;
          break;
        case 't':
        case 'T':
          if (this.#substituted === (command.name === 't')) pc = command.target!;
          this.#substituted = false;
          break;
        default:
          this.#apply(command);
      }
    }
    return 'print';
  }

  *#takeNext(name: 'n' | 'N'): Steps<boolean> {
    if (this.#line.last) return false;
    if (name === 'n' && !this.#quiet) this.#print(this.#pattern);
    const before = this.#pattern;
    if (!(yield* this.#readNext())) return false;
    if (name === 'N') this.#pattern = `${before}\n${this.#pattern}`;
    return true;
  }

  #apply(command: SedCommand): void {
    switch (command.name) {
      case 's':
        return this.#substitute(command);
      case 'p':
        return this.#print(this.#pattern);
      case 'P':
        return this.#print(this.#pattern.split('\n')[0]!);
      case '=':
        return this.#write(`${this.#number}\n`);
      case 'a':
        this.#appended.push(`${command.text}\n`);
        return;
      case 'r':
        this.#appended.push(this.#process.files.read(command.text!) ?? '');
        return;
      case 'R':
        return this.#appendLine(command.text!);
      case 'w':
        return this.#writeTo(command.text!, this.#pattern);
      case 'W':
        return this.#writeTo(command.text!, this.#pattern.split('\n')[0]!);
      case 'l':
        return this.#write(visible(this.#pattern, command.text ? Number(command.text) : this.#width));
      case 'z':
        this.#pattern = '';
        return;
      case 'i':
        return this.#write(`${command.text}\n`);
      case 'y':
        this.#pattern = [...this.#pattern].map((char) => command.map!.get(char) ?? char).join('');
        return;
      case 'g':
        this.#pattern = this.#hold;
        return;
      case 'G':
        this.#pattern += `\n${this.#hold}`;
        return;
      case 'h':
        this.#hold = this.#pattern;
        return;
      case 'H':
        this.#hold += `\n${this.#pattern}`;
        return;
      case 'x':
        [this.#pattern, this.#hold] = [this.#hold, this.#pattern];
        return;
    }
  }

  /** `R`: the next line of a file. */
  #appendLine(name: string): void {
    const lines = this.#unread.get(name) ?? splitLines(this.#process.files.read(name) ?? '');
    this.#unread.set(name, lines);
    const line = lines.shift();
    if (line !== undefined) this.#appended.push(`${line}\n`);
  }

  #writeTo(name: string, text: string): void {
    if (name === '/dev/stdout') return this.#write(`${text}\n`);
    this.#process.files.write(name, `${this.#process.files.read(name) ?? ''}${text}\n`);
  }

  #substitute(command: SedCommand): void {
    const { regex, replacement, flags } = command.substitution!;
    const wanted = flags.occurrence ?? 1;
    let count = 0;
    const limit = flags.global ? Number.POSITIVE_INFINITY : wanted;
    const { text: result } = replaceMatches(this.#pattern, regex, limit, (match) => {
      if (++count < wanted) return match.groups[0]!;
      return replacement(match.groups[0]!, match.groups.slice(1));
    });
    if (count === 0 || count < wanted) return;
    this.#pattern = result;
    this.#substituted = true;
    if (flags.print) this.#print(this.#pattern);
    if (flags.file !== null) this.#writeTo(flags.file, this.#pattern);
  }

  #inAddress(command: SedCommand): boolean {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.#matches(from);
    const end = this.#activeRanges.get(command);
    if (end === undefined) {
      if (!this.#matches(from)) return false;
      const last = this.#endOfRange(to);
      if (last > this.#number && !(to.kind === 'last' && this.#line.last)) this.#activeRanges.set(command, last);
      return true;
    }
    const ends = to.kind === 'regex' || to.kind === 'last' ? this.#matches(to) : this.#number >= end;
    if (ends) this.#activeRanges.delete(command);
    // A range whose last line was skipped (by `n`) matches only one more line.
    return to.kind !== 'line' || this.#number <= end;
  }

  /** The last line of a range that begins here, as far as its address tells without looking at lines. */
  #endOfRange(to: SedAddress): number {
    if (to.kind === 'line') return to.number;
    if (to.kind === 'offset') return this.#number + to.number;
    if (to.kind === 'multiple') return to.number === 0 ? this.#number : Math.ceil(this.#number / to.number) * to.number;
    return Number.POSITIVE_INFINITY;
  }

  #matches(address: SedAddress): boolean {
    switch (address.kind) {
      case 'line':
      case 'offset':
      case 'multiple':
        return this.#number === address.number;
      case 'step':
        return address.step === 0
          ? this.#number === address.first
          : this.#number >= address.first && (this.#number - address.first) % address.step === 0;
      case 'last':
        return this.#line.last;
      case 'regex':
        return address.regex.test(this.#pattern);
    }
  }
}

const DEFAULT_WIDTH = 70;
const escapes: Readonly<Record<string, string>> = { ...controlEscapes('abfnrtv'), '\\': '\\\\' };

/** `l` escapes unprintable characters, folds long lines and appends a dollar sign. */
function visible(text: string, width: number): string {
  let result = '';
  let column = 0;
  const octal = (byte: number): string => `\\${byte.toString(8).padStart(3, '0')}`;
  for (const char of text) {
    const shown = escapes[char] ?? (char >= ' ' && char <= '~' ? char : bytesOf(char).map(octal).join(''));
    if (width > 1 && column + shown.length > width - 1) {
      result += '\\\n';
      column = 0;
    }
    result += shown;
    column += shown.length;
  }
  return `${result}$\n`;
}
