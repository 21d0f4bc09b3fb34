/**
 * Parses POSIX basic and extended regular expressions, with GNU's extensions (`\|`, `\+`, `\?`, `\w`, `\b`, `\<`) and
 * error messages.
 * Source: POSIX.1-2024 chapter 9, grep(1).
 */

import { controlCharacters } from '../text/escapes.ts';
import {
  alternatives,
  boundsOf,
  type CharacterSet,
  characterClasses,
  literal,
  MAX_DEPTH,
  MAX_REPEAT,
  type RegexNode,
  type RegexParse,
  RegexSyntaxError,
  sequence,
} from './syntax-tree.ts';

export interface PosixOptions {
  extended: boolean;
  /** `^` and `$` also match at line feeds (`sed`'s M). */
  multiline?: boolean;
  /** True if escapes such as `\n` and `\t` stand for characters, even inside brackets (sed, awk). */
  escapes?: boolean;
}

/** Throws a `RegexSyntaxError`. */
export function parsePosix(pattern: string, options: PosixOptions): RegexParse {
  const reader = new PosixReader(pattern, options);
  return { node: reader.whole(), groups: reader.groups };
}

const escapeChars = controlCharacters('afnrtv');

class PosixReader {
  groups = 0;
  readonly #chars: string[];
  readonly #extended: boolean;
  readonly #options: PosixOptions;
  #at = 0;
  #depth = 0;
  readonly #closed = new Set<number>();

  constructor(pattern: string, options: PosixOptions) {
    this.#chars = [...pattern];
    this.#extended = options.extended;
    this.#options = options;
  }

  whole(): RegexNode {
    const node = this.#alternatives();
    if (this.#at < this.#chars.length) throw new RegexSyntaxError('Unmatched ) or \\)');
    return node;
  }

  /** Returns the operator at the current position (`(`, `|`, `*` ...), or null. */
  #special(): string | null {
    const char = this.#chars[this.#at];
    if (char === undefined) return null;
    if (char === '\\') {
      const next = this.#chars[this.#at + 1];
      return !this.#extended && next !== undefined && '(){}|+?'.includes(next) ? next : null;
    }
    if ('(){}|+?'.includes(char)) return this.#extended ? char : null;
    return '*.[^$'.includes(char) ? char : null;
  }

  #skipSpecial(): void {
    this.#at += this.#chars[this.#at] === '\\' ? 2 : 1;
  }

  #alternatives(): RegexNode {
    if (++this.#depth > MAX_DEPTH) throw new RegexSyntaxError('Regular expression too big');
    const nodes = [this.#sequence()];
    while (this.#special() === '|') {
      this.#skipSpecial();
      nodes.push(this.#sequence());
    }
    this.#depth--;
    return alternatives(nodes);
  }

  #sequence(): RegexNode {
    const nodes: RegexNode[] = [];
    for (;;) {
      const special = this.#special();
      if (this.#at >= this.#chars.length || special === '|') break;
      // Without a group to close, `)` is a character in an extended expression.
      if (special === ')' && (this.#depth > 1 || !this.#extended)) break;
      const isStart = nodes.length === 0;
      nodes.push(this.#repeated(this.#atom(isStart), isStart));
    }
    return sequence(nodes);
  }

  #repeated(atom: RegexNode, isStart: boolean): RegexNode {
    let node = atom;
    for (;;) {
      const special = this.#special();
      if (special === null || !'*+?{'.includes(special)) return node;
      // After a leading anchor, a star is literal in a basic expression. Otherwise it repeats the anchor, which has no
      // effect.
      if (atom.type === 'assertion' && isStart && !this.#extended && special === '*') return node;
      const bounds = this.#bounds(special);
      if (!bounds) return node;
      if (node.type === 'repeat' && node.min === 0 && node.max === Number.POSITIVE_INFINITY && bounds.min <= 1)
        continue;
      node = { type: 'repeat', node, ...bounds, lazy: false };
    }
  }

  #bounds(special: string): { min: number; max: number } | null {
    if (special !== '{') {
      this.#skipSpecial();
      return boundsOf(special);
    }
    const rest = this.#chars.slice(this.#at, this.#at + 20).join('');
    const found = (this.#extended ? /^\{(\d*)(,?)(\d*)\}/ : /^\\\{(\d*)(,?)(\d*)\\\}/).exec(rest);
    if (!found || (found[1] === '' && found[2] === '')) {
      if (this.#extended) return null;
      throw new RegexSyntaxError(rest.includes('\\}') ? 'Invalid content of \\{\\}' : 'Unmatched \\{');
    }
    const min = Number(found[1] || '0');
    const max = found[2] === '' ? min : found[3] === '' ? Number.POSITIVE_INFINITY : Number(found[3]);
    if (min > max) throw new RegexSyntaxError('Invalid content of \\{\\}');
    if (min > MAX_REPEAT || (max !== Number.POSITIVE_INFINITY && max > MAX_REPEAT))
      throw new RegexSyntaxError('Regular expression too big');
    this.#at += found[0].length;
    return { min, max };
  }

  #atom(isStart: boolean): RegexNode {
    const special = this.#special();
    const char = this.#chars[this.#at]!;
    switch (special) {
      case '(':
        return this.#group();
      case '[':
        return { type: 'set', set: this.#bracket() };
      case '.':
        this.#at++;
        return { type: 'any', newline: true };
      case '^':
        this.#at++;
        if (!this.#extended && !isStart) return literal('^');
        return { type: 'assertion', kind: this.#options.multiline ? 'line-start' : 'text-start' };
      case '$':
        this.#at++;
        if (!this.#extended && !this.#endsSequence()) return literal('$');
        return { type: 'assertion', kind: this.#options.multiline ? 'line-end' : 'text-end' };
      case '*':
      case '+':
      case '?':
        if (isStart) {
          this.#skipSpecial();
          // With nothing to repeat, the operator matches the empty string in an extended expression and is literal in a
          // basic one.
          return this.#extended ? sequence([]) : literal(special);
        }
        break;
      case '{': {
        if (!this.#extended && isStart) throw new RegexSyntaxError('Invalid preceding regular expression');
        break;
      }
      case ')':
        if (!this.#extended) throw new RegexSyntaxError('Unmatched ) or \\)');
        break;
    }
    if (char === '\\') return this.#escaped();
    this.#at++;
    return literal(char);
  }

  #endsSequence(): boolean {
    const special = this.#special();
    return this.#at >= this.#chars.length || special === ')' || special === '|';
  }

  #group(): RegexNode {
    this.#skipSpecial();
    const index = ++this.groups;
    const node = this.#alternatives();
    if (this.#special() !== ')') throw new RegexSyntaxError('Unmatched ( or \\(');
    this.#skipSpecial();
    this.#closed.add(index);
    return { type: 'group', node, index };
  }

  #escaped(): RegexNode {
    const char = this.#chars[this.#at + 1];
    if (char === undefined) throw new RegexSyntaxError('Trailing backslash');
    this.#at += 2;
    if (/[1-9]/.test(char)) {
      if (!this.#closed.has(Number(char))) throw new RegexSyntaxError('Invalid back reference');
      return { type: 'back-reference', index: Number(char) };
    }
    const kind = (
      {
        '<': 'word-start',
        '>': 'word-end',
        b: 'word-boundary',
        B: 'no-word-boundary',
        '`': 'text-start',
        "'": 'text-end',
      } as const
    )[char];
    if (kind) return { type: 'assertion', kind };
    const named = perlClass(char);
    if (named) return { type: 'set', set: named };
    if (this.#options.escapes && char in escapeChars) return literal(escapeChars[char]!);
    return literal(char);
  }

  /** Parses `[...]`, where a backslash is literal, except for escapes such as `\n` in sed and awk. */
  #bracket(): CharacterSet {
    let at = this.#at + 1;
    const chars = this.#chars;
    const negated = chars[at] === '^';
    if (negated) at++;
    const ranges: [number, number][] = [];
    for (let first = true; ; first = false) {
      const char = chars[at];
      if (char === undefined)
        throw new RegexSyntaxError(first ? 'Invalid regular expression' : 'Unmatched [, [^, [:, [., or [=');
      if (char === ']' && !first) break;
      const named = char === '[' ? /^\[([:.=])([a-z]*|.)\1\]/u.exec(chars.slice(at, at + 14).join('')) : null;
      if (named && named[1] === ':') {
        const found = characterClasses[named[2]!];
        if (!found || named[2] === 'word') throw new RegexSyntaxError('Invalid character class name');
        ranges.push(...found);
        at += named[0].length;
        continue;
      }
      const low = this.#member(at);
      at = low.next;
      if (chars[at] === '-' && chars[at + 1] !== undefined && chars[at + 1] !== ']') {
        const high = this.#member(at + 1);
        if (high.code < low.code) throw new RegexSyntaxError('Invalid range end');
        ranges.push([low.code, high.code]);
        at = high.next;
      } else ranges.push([low.code, low.code]);
    }
    this.#at = at + 1;
    return { ranges, negated };
  }

  #member(at: number): { code: number; next: number } {
    const chars = this.#chars;
    const char = chars[at]!;
    const next = chars[at + 1];
    if (char === '[' && (next === '.' || next === '=')) {
      const close = chars.indexOf(']', at + 2);
      if (close === at + 4 && chars[at + 3] === next) return { code: chars[at + 2]!.codePointAt(0)!, next: at + 5 };
    }
    if (char === '\\' && this.#options.escapes && next !== undefined) {
      if (next in escapeChars) return { code: escapeChars[next]!.charCodeAt(0), next: at + 2 };
      if (next === '\\' || next === ']' || next === '/') return { code: next.charCodeAt(0), next: at + 2 };
    }
    return { code: char.codePointAt(0)!, next: at + 1 };
  }
}

/** Returns the set for a class such as `\w` or `\d`. */
function perlClass(char: string): CharacterSet | null {
  const ranges = ({ w: 'word', s: 'space' } as const)[char.toLowerCase()];
  return ranges ? { ranges: characterClasses[ranges]!, negated: char !== char.toLowerCase() } : null;
}
