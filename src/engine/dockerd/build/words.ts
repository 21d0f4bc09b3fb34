/**
 * Splits an instruction's arguments, and applies their quotes, escapes and variables.
 * Source: Dockerfile reference, "Environment replacement"; `moby/buildkit: frontend/dockerfile/shell`.
 */

import { ownValue } from '../../../lib/go-template/own-value.ts';
import { ParseError } from '../../../lib/go-template/parse-result.ts';

export type Variables = Readonly<Record<string, string>>;
export type Escape = '\\' | '`';

const WORD: Readonly<Record<Escape, RegExp>> = {
  '\\': /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\$\{[^}]*\}|\S)+/g,
  '`': /(?:"(?:`.|[^"`])*"|'[^']*'|`.|\$\{[^}]*\}|\S)+/g,
};

/** Splits at unquoted whitespace. The words keep their quotes. */
export const splitWords = (text: string, mark: Escape): string[] => text.match(WORD[mark]) ?? [];

/** Throws `ParseError`. */
export function expandWord(word: string, variables: Variables, mark: Escape): string {
  return new Expansion(word, variables, mark).word();
}

/** Expands a here-document, in which quotes are plain characters. Throws `ParseError`. */
export function expandDocument(text: string, variables: Variables): string {
  return new Expansion(text, variables, '\\').quoted('');
}

class Expansion {
  private readonly text: string;
  private readonly variables: Variables;
  private readonly mark: Escape;
  private at = 0;

  constructor(text: string, variables: Variables, mark: Escape) {
    this.text = text;
    this.variables = variables;
    this.mark = mark;
  }

  /** Reads past the character `end`, or without one to the end of the text. */
  word(end = ''): string {
    let result = '';
    for (let next = this.take(); next !== end; next = this.take()) {
      if (next === '') this.fail(`missing '${end}'`);
      if (next === this.mark) result += this.take();
      else if (next === '$') result += this.variable();
      else if (next === '"') result += this.quoted('"');
      else if (next === "'") result += this.match(/^[^']*'/)?.slice(0, -1) ?? this.unclosed('single');
      else result += next;
    }
    return result;
  }

  /** Reads text in which only variables count, and the escapes of `$`, the escape character and `end`. */
  quoted(end: string): string {
    let result = '';
    for (let next = this.take(); next !== end; next = this.take()) {
      if (next === '') this.unclosed('double');
      if (next === this.mark && ['$', this.mark, end].includes(this.text[this.at]!)) result += this.take();
      else result += next === '$' ? this.variable() : next;
    }
    return result;
  }

  private variable(): string {
    const isBraced = this.match(/^\{/) !== null;
    const name = this.match(/^(\d+|\w+)/);
    if (name === null) return isBraced ? this.fail('syntax error: bad substitution') : '$';
    const value = ownValue(this.variables, name);
    if (!isBraced || this.match(/^\}/)) return value ?? '';
    const operator = this.match(/^(:?[-+?]|##?|%%?|\/\/?)/);
    if (operator === null) {
      const next = this.take();
      this.fail(next === '' ? "syntax error: missing '}'" : `unsupported modifier (${next}) in substitution`);
    }
    if (operator.startsWith('/')) {
      const [pattern, replacement] = [this.word('/'), this.word('}')];
      return (value ?? '').replace(new RegExp(sourceOf(pattern), operator === '//' ? 'gs' : 's'), () => replacement);
    }
    const operand = this.word('}');
    if (/[#%]/.test(operator)) return trimmed(value ?? '', operator, operand);
    const isSet = value !== undefined && !(operator.startsWith(':') && value === '');
    if (operator.endsWith('+')) return isSet ? operand : '';
    if (isSet) return value;
    return operator.endsWith('-') ? operand : this.fail(`${name}: ${operand || 'is not allowed to be unset'}`);
  }

  private take(): string {
    return this.text[this.at++] ?? '';
  }

  private match(pattern: RegExp): string | null {
    const found = pattern.exec(this.text.slice(this.at))?.[0] ?? null;
    this.at += found?.length ?? 0;
    return found;
  }

  private unclosed(kind: string): never {
    return this.fail(`unexpected end of statement while looking for matching ${kind}-quote`);
  }

  private fail(why: string): never {
    throw new ParseError(`failed to process ${JSON.stringify(this.text)}: ${why}`);
  }
}

/** Converts a pattern with `*` and `?` to a regular expression. */
const sourceOf = (pattern: string): string =>
  pattern.replace(/\*+|\W/g, (piece) => (piece === '?' ? '.' : piece.startsWith('*') ? '.*' : `\\${piece}`));

/** `#` removes the shortest matching prefix, and `%` the shortest suffix. Doubled, they remove the longest. */
function trimmed(value: string, operator: string, pattern: string): string {
  const whole = new RegExp(`^${sourceOf(pattern)}$`, 's');
  for (let step = 0; step <= value.length; step++) {
    const length = operator.length === 1 ? step : value.length - step;
    const cut = operator.startsWith('#') ? length : value.length - length;
    const [head, tail] = [value.slice(0, cut), value.slice(cut)];
    const [removed, kept] = operator.startsWith('#') ? [head, tail] : [tail, head];
    if (whole.test(removed)) return kept;
  }
  return value;
}
