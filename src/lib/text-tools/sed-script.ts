/** Parses a sed script into the list of commands that `sed.ts` runs. Errors have GNU sed's wording. */
import { posixPattern } from '../regex/compile.ts';
import type { Pattern } from '../regex/pattern.ts';

export type SedAddress =
  /** `multiple` runs to the next line whose number is a multiple of `number`. */
  | { kind: 'line' | 'offset' | 'multiple'; number: number }
  | { kind: 'step'; first: number; step: number }
  | { kind: 'last' }
  | { kind: 'regex'; regex: Pattern };

export interface SedSubstitution {
  regex: Pattern;
  replacement: (match: string, groups: (string | undefined)[]) => string;
  flags: { global: boolean; print: boolean; occurrence: number | null; file: string | null };
}

export interface SedCommand {
  name: string;
  from: SedAddress | null;
  to: SedAddress | null;
  negated: boolean;
  /** Text of `a i c`, label of `b t T :`, exit code of `q`, file of `r R w W`, width of `l`. */
  text?: string;
  substitution?: SedSubstitution;
  /** `y/abc/xyz/`. */
  map?: Map<string, string>;
  /** The jump target of `b`, `t` and an unselected `{`: the index of the command before it. */
  target?: number;
}

export class ScriptError extends Error {}

/** Throws a `ScriptError`. */
export function compileSed(source: string, extended: boolean): SedCommand[] {
  return new SedParser(source, extended).parse();
}

const WITHOUT_ARGUMENTS = [...'}dDpPnNgGhHxz='];

class SedParser {
  #source: string;
  #extended: boolean;
  #at = 0;
  #lastRegex: Pattern | null = null;

  constructor(source: string, extended: boolean) {
    this.#source = source;
    this.#extended = extended;
  }

  parse(): SedCommand[] {
    const commands: SedCommand[] = [];
    const open: number[] = [];
    for (;;) {
      this.#skip(/[\s;]*/y);
      if (this.#at >= this.#source.length) break;
      if (this.#skip(/#[^\n]*/y)) continue;
      const command = this.#command();
      if (command.name === '{') open.push(commands.length);
      if (command.name === '}') {
        const start = open.pop();
        if (start === undefined) this.#fail("unexpected `}'");
        else commands[start]!.target = commands.length;
      }
      commands.push(command);
    }
    if (open.length > 0) throw new ScriptError("-e expression #1, char 0: unmatched `{'");
    this.#resolveLabels(commands);
    return commands;
  }

  #resolveLabels(commands: SedCommand[]): void {
    for (const command of commands) {
      if (!/[btT]/.test(command.name)) continue;
      const index = commands.findIndex((other) => other.name === ':' && other.text === command.text);
      if (index < 0 && command.text !== '') throw new ScriptError(`can't find label for jump to \`${command.text}'`);
      command.target = index < 0 ? commands.length : index;
    }
  }

  #fail(message: string): never {
    throw new ScriptError(`-e expression #1, char ${this.#at}: ${message}`);
  }

  #peek(): string | undefined {
    return this.#source[this.#at];
  }

  /** Consumes and returns the text that the pattern matches here, or '' if it does not match. */
  #skip(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const text = pattern.exec(this.#source)?.[0] ?? '';
    this.#at += text.length;
    return text;
  }

  #command(): SedCommand {
    const from = this.#address(false);
    let to: SedAddress | null = null;
    this.#skip(/\s*/y);
    if (from && this.#skip(/,\s*/y)) {
      to = this.#address(true);
      if (!to) this.#fail("unexpected `,'");
    }
    if (from?.kind === 'line' && from.number === 0 && to?.kind !== 'regex')
      this.#fail('invalid usage of line address 0');
    this.#skip(/\s*/y);
    const negated = this.#skip(/!\s*/y) !== '';
    const name = this.#skip(/./sy) || this.#fail('missing command');
    const command: SedCommand = { name, from, to, negated };
    this.#arguments(command);
    return command;
  }

  #arguments(command: SedCommand): void {
    switch (command.name) {
      case 's':
        command.substitution = this.#substitution();
        return this.#endOfCommand();
      case 'y':
        command.map = this.#transliteration();
        return this.#endOfCommand();
      case 'a':
      case 'i':
      case 'c':
        command.text = this.#text();
        return;
      case 'r':
      case 'R':
      case 'w':
      case 'W':
        command.text = this.#fileName();
        return;
      case 'b':
      case 't':
      case 'T':
      case ':':
        command.text = this.#skip(/[ \t]*[^\s;}]*/y).trim();
        return;
      case 'q':
      case 'Q':
      case 'l':
        command.text = this.#skip(/\s*\d*/y).trim();
        return this.#endOfCommand();
      case '{':
        return;

      default:
        if (WITHOUT_ARGUMENTS.includes(command.name)) return this.#endOfCommand();
        return this.#fail(`unknown command: \`${command.name}'`);
    }
  }

  /** The text of `a`, `i` or `c`, up to the first newline that is not escaped. */
  #text(): string {
    const isOnNextLine = this.#skip(/[ \t]*(\\\n?)?/y).endsWith('\n');
    const text = this.#skip(/(\\.?|[^\\\n]+)*/sy);
    if (text === '' && !isOnNextLine) this.#fail("expected \\ after `a', `c' or `i'");
    return text.replace(/\\(.?)/gs, (_, char: string) => ({ n: '\n', t: '\t' })[char] ?? char);
  }

  /** The rest of the line. */
  #fileName(): string {
    const name = this.#skip(/[^\n]*/y).trim();
    return name === '' ? this.#fail('missing filename in r/R/w/W commands') : name;
  }

  #endOfCommand(): void {
    this.#skip(/[ \t]*/y);
    if (this.#skip(/[^;\n}#]/y)) this.#fail('extra characters after command');
  }

  #address(isRangeEnd: boolean): SedAddress | null {
    const number = this.#skip(/\d+/y);
    if (number !== '') {
      const step = this.#skip(/~\d+/y).slice(1);
      return step
        ? { kind: 'step', first: Number(number), step: Number(step) }
        : { kind: 'line', number: Number(number) };
    }
    const char = this.#peek();
    if (this.#skip(/\$/y)) return { kind: 'last' };
    if (isRangeEnd && (char === '+' || char === '~')) {
      this.#at++;
      return { kind: char === '+' ? 'offset' : 'multiple', number: Number(this.#skip(/\d+/y)) };
    }
    if (char !== '/' && char !== '\\') return null;
    this.#at += char === '\\' ? 2 : 1;
    const pattern = this.#until(this.#source[this.#at - 1]!, 'unterminated address regex');
    return { kind: 'regex', regex: this.#regex(pattern, this.#skip(/[IM]+/y)) };
  }

  /** Text up to an unescaped delimiter; an escaped delimiter loses its backslash. */
  #until(delimiter: string, problem: string): string {
    let text = '';
    let inBrackets = false;
    for (; this.#at < this.#source.length; this.#at++) {
      const char = this.#source[this.#at]!;
      if (char === delimiter && !inBrackets) {
        this.#at++;
        return text;
      }
      if (char === '\\' && this.#at + 1 < this.#source.length && !inBrackets) {
        const next = this.#source[++this.#at]!;
        text += next === delimiter && delimiter !== '\\' ? next : `\\${next}`;
        continue;
      }
      if (char === '[' && !inBrackets) inBrackets = /^\[\^?\]?[^\]]*\]/.test(this.#source.slice(this.#at));
      else if (char === ']' && inBrackets && !/\[\^?$/.test(text)) inBrackets = false;
      text += char;
    }
    this.#at = this.#source.length;
    return this.#fail(problem);
  }

  #regex(pattern: string, letters: string): Pattern {
    if (pattern === '') return this.#lastRegex ?? this.#fail('no previous regular expression');
    const result = posixPattern(pattern, {
      extended: this.#extended,
      ignoreCase: /i/i.test(letters),
      multiline: /m/i.test(letters),
      escapes: true,
    });
    if (!result.ok) return this.#fail(result.error.message);
    this.#lastRegex = result.pattern;
    return result.pattern;
  }

  #substitution(): SedSubstitution {
    const delimiter = this.#source[this.#at++];
    if (delimiter === undefined || delimiter === '\n') return this.#fail("unterminated `s' command");
    const pattern = this.#until(delimiter, "unterminated `s' command");
    const replacement = this.#replacementText(delimiter);
    const letters = this.#skip(/[gpiImM\d]*/y);
    const file = this.#skip(/w/y) === '' ? null : this.#fileName();
    if (this.#skip(/[a-zA-Z]/y)) this.#fail("unknown option to `s'");

    const occurrence = /\d+/.exec(letters)?.[0];
    if (occurrence === '0') this.#fail("number option to `s' command may not be zero");
    return {
      regex: this.#regex(pattern, letters),
      replacement: compileReplacement(replacement),
      flags: {
        global: letters.includes('g'),
        print: letters.includes('p'),
        occurrence: occurrence ? Number(occurrence) : null,
        file,
      },
    };
  }

  #replacementText(delimiter: string): string {
    let text = '';
    for (; this.#at < this.#source.length; this.#at++) {
      const char = this.#source[this.#at]!;
      if (char === delimiter) {
        this.#at++;
        return text;
      }
      if (char === '\\') {
        const next = this.#source[++this.#at] ?? '';
        text += next === delimiter && !/[&\d]/.test(next) ? next : `\\${next}`;
      } else text += char;
    }
    return this.#fail("unterminated `s' command");
  }

  #transliteration(): Map<string, string> {
    const delimiter = this.#source[this.#at++] ?? '';
    const plain = (text: string): string[] => [...text.replace(/\\(.)/g, (_, c: string) => (c === 'n' ? '\n' : c))];
    const from = plain(this.#until(delimiter, "unterminated `y' command"));
    const to = plain(this.#until(delimiter, "unterminated `y' command"));
    if (from.length !== to.length) this.#fail("strings for `y' command are different lengths");
    return new Map(from.map((char, index) => [char, to[index]!]));
  }
}

/** Compiles the replacement of `s`, which may contain `&`, `\1`, `\n`, and GNU's case changes `\U \L \E \u \l`. */
function compileReplacement(text: string): SedSubstitution['replacement'] {
  const tokens = text.match(/\\[\s\S]|&|[^\\&]+|\\/g) ?? [];
  return (match, groups) => {
    let result = '';
    let mode = ''; // 'U' or 'L' sets the case of everything up to `\E`.
    let once = ''; // 'u' or 'l' sets the case of the next character only.
    const add = (piece: string): void => {
      if (piece === '') return;
      let changed = mode === 'U' ? piece.toUpperCase() : mode === 'L' ? piece.toLowerCase() : piece;
      if (once !== '')
        changed = (once === 'u' ? changed[0]!.toUpperCase() : changed[0]!.toLowerCase()) + changed.slice(1);
      once = '';
      result += changed;
    };
    for (const token of tokens) {
      const escaped = token.startsWith('\\') ? token[1] : undefined;
      if (token === '&') add(match);
      else if (escaped === undefined) add(token);
      else if (/\d/.test(escaped)) add(escaped === '0' ? match : (groups[Number(escaped) - 1] ?? ''));
      else if (escaped === 'n') add('\n');
      else if (escaped === 't') add('\t');
      else if (/[UL]/.test(escaped)) mode = escaped;
      else if (escaped === 'E') mode = '';
      else if (/[ul]/.test(escaped)) once = escaped;
      else add(escaped);
    }
    return result;
  };
}
