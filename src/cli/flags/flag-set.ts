/**
 * Parses a command line against a command's flags, in GNU style exactly as pflag does: `--flag=value`, `--flag value`,
 * `-f value`, `-fvalue`, `-f=value`, `-abc`, `--`, and interspersed arguments. It stops at the first error, with
 * pflag's message.
 * Source: `spf13/pflag: flag.go` (`parseArgs`, `parseLongArg`, `parseSingleShortArg`).
 */

import { quote } from '../../lib/go-template/go-strconv.ts';
import { cut } from '../opts/cut.ts';
import { isNote } from '../opts/newer-options.ts';
import type { Flag } from './flag.ts';

/** The flags of one parsed command line. */
export interface ParsedFlags {
  /** The flag's value: given, or its default. */
  get<T>(flag: Flag<T>): T;
  /** Returns true if the flag was given. It takes the flag, or its name without dashes. */
  changed(flag: string | Flag<unknown>): boolean;
  /** How many different flags were given. */
  readonly count: number;
}

/** A command line read, or the error line. */
export type ParsedCommandLine = CommandLine | { ok: false; message: string };

export interface CommandLine {
  ok: true;
  /** `--help` was among the flags. */
  help: boolean;
  flags: ParsedFlags;
  args: string[];
  /** A deprecation notice to print first. */
  notice?: string;
}

export interface ParseOptions {
  /** False: everything from the first argument on is arguments, as after the image of `service create`. */
  interspersed?: boolean;
}

/** Reads `args`; `--help` is known to every command. */
export function parseCommandLine(
  flags: readonly Flag<unknown>[],
  args: readonly string[],
  options: ParseOptions = {},
): ParsedCommandLine {
  const reader = new CommandLineReader(flags, args, options.interspersed ?? true);
  const message = reader.read();
  if (message !== null) return { ok: false, message };
  return { ok: true, help: reader.help, flags: reader.values(), args: reader.args, notice: reader.notice };
}

/** How far a command line could be read. */
export interface Reading {
  args: readonly string[];
  /** The flags in the order given. `text` is undefined if the line ends before it. */
  options: readonly { flag: Flag<unknown>; text: string | undefined }[];
  /** The word that names no flag, if reading stopped at one. */
  unknown: string | null;
  isComplete: boolean;
}

/** Reads a command line again, to explain its failure. */
export function readingOf(flags: readonly Flag<unknown>[], words: readonly string[], interspersed = true): Reading {
  const reader = new CommandLineReader(flags, words, interspersed);
  const isComplete = reader.read() === null;
  return { args: reader.args, options: reader.options, unknown: reader.unknown, isComplete };
}

class CommandLineReader {
  readonly args: string[] = [];
  readonly options: Reading['options'][number][] = [];
  unknown: string | null = null;
  help = false;
  notice: string | undefined;
  readonly #flags: readonly Flag<unknown>[];
  readonly #rest: string[];
  readonly #interspersed: boolean;
  readonly #given = new Map<string, unknown>();

  constructor(flags: readonly Flag<unknown>[], args: readonly string[], interspersed: boolean) {
    this.#flags = flags;
    this.#rest = [...args];
    this.#interspersed = interspersed;
  }

  values(): ParsedFlags {
    const given = this.#given;
    return {
      // The map holds, under a flag's name, only what that flag's `accept` returned.
      get: <T>(flag: Flag<T>) => (given.has(flag.name) ? (given.get(flag.name) as T) : flag.default),
      changed: (flag) => given.has(typeof flag === 'string' ? flag : flag.name),
      count: given.size,
    };
  }

  /** Reads everything; returns the error line, or null. */
  read(): string | null {
    for (let word = this.#rest.shift(); word !== undefined; word = this.#rest.shift()) {
      if (word === '--') {
        this.args.push(...this.#rest);
        return null;
      }
      if (!word.startsWith('-') || word === '-') {
        this.args.push(word);
        if (this.#interspersed) continue;
        this.args.push(...this.#rest);
        return null;
      }
      const error = word.startsWith('--') ? this.#long(word) : this.#shorts(word.slice(1));
      if (error === null) continue;
      if (/^(unknown|bad flag)/.test(error)) this.unknown = word;
      return error;
    }
    return null;
  }

  #long(word: string): string | null {
    const body = word.slice(2);
    if (body.startsWith('-') || body.startsWith('=')) return `bad flag syntax: ${word}`;
    const { head: name, rest: attached } = cut(body, '=');
    if (name === 'help') {
      this.help = true;
      return null;
    }
    const flag = this.#flags.find((candidate) => candidate.name === name);
    if (!flag) return `unknown flag: --${name}`;
    const text = attached ?? flag.noValueText ?? this.#rest.shift();
    this.options.push({ flag, text });
    return text === undefined ? `flag needs an argument: --${name}` : this.#set(flag, text);
  }

  /** Letters behind one dash: switches one after another, the last may take a value. */
  #shorts(letters: string): string | null {
    for (let rest = letters; rest !== '';) {
      const letter = rest[0]!;
      const flag = this.#flags.find((candidate) => candidate.shorthand === letter);
      if (!flag) {
        if (letter !== 'h') return `unknown shorthand flag: '${letter}' in -${rest}`;
        this.help = true;
        this.notice = 'Flag shorthand -h has been deprecated, use --help';
        rest = rest.slice(1);
        continue;
      }
      const { text, after } = this.#shortValue(flag, rest);
      this.options.push({ flag, text });
      if (text === undefined) return `flag needs an argument: '${letter}' in -${rest}`;
      const error = this.#set(flag, text);
      if (error !== null) return error;
      rest = after;
    }
    return null;
  }

  #shortValue(flag: Flag<unknown>, rest: string): { text: string | undefined; after: string } {
    if (rest.length > 2 && rest[1] === '=') return { text: rest.slice(2), after: '' };
    if (flag.noValueText !== undefined) return { text: flag.noValueText, after: rest.slice(1) };
    if (rest.length > 1) return { text: rest.slice(1), after: '' };
    return { text: this.#rest.shift(), after: '' };
  }

  #set(flag: Flag<unknown>, text: string): string | null {
    const result = flag.accept(text, this.#given.get(flag.name));
    if (!result.ok) {
      if (isNote(result.message)) return result.message;
      const spelling = flag.shorthand ? `-${flag.shorthand}, --${flag.name}` : `--${flag.name}`;
      return `invalid argument ${quote(text)} for "${spelling}" flag: ${result.message}`;
    }
    this.#given.set(flag.name, result.value);
    return null;
  }
}
