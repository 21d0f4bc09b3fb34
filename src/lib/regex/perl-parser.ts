/**
 * Parses a Perl-style regular expression into a syntax tree, for `grep -P` (PCRE).
 * Simplified: no recursion, conditionals, callouts or Unicode properties beyond letters, digits, punctuation and blanks.
 */
import { ownValue } from '../go-template/own-value.ts';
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

export interface PerlOptions {
  /** `.` matches line feeds (`s`). */
  dotAll?: boolean;
  /** Whitespace and comments in the pattern are ignored (`x`). */
  extended?: boolean;
  /** `^` and `$` match at every line: Perl's `m`, and always in Oniguruma's Ruby syntax. */
  multiline?: boolean;
}

/** Throws a `RegexSyntaxError`. */
export function parsePerl(pattern: string, options: PerlOptions = {}): RegexParse {
  const reader = new PerlReader(pattern, options);

  const node = reader.whole();
  if (reader.highestReference > reader.groups) throw new RegexSyntaxError('reference to non-existent subpattern');
  return { node, groups: reader.groups, names: reader.names };
}

const escapeChars = controlCharacters('aefnrt');

const classes: Readonly<Record<string, [number, number][]>> = {
  d: characterClasses.digit!,
  w: characterClasses.word!,
  s: characterClasses.space!,
  h: characterClasses.blank!,
  v: [[10, 13]],
};

const properties: Readonly<Record<string, [number, number][]>> = {
  L: characterClasses.alpha!,
  Ll: characterClasses.lower!,
  Lu: characterClasses.upper!,
  N: characterClasses.digit!,
  Nd: characterClasses.digit!,
  P: characterClasses.punct!,
  Alpha: characterClasses.alpha!,
  Digit: characterClasses.digit!,
  Space: characterClasses.space!,
};

class PerlReader {
  groups = 0;
  highestReference = 0;
  readonly names = new Map<string, number>();
  readonly #chars: string[];
  #options: PerlOptions;
  #at = 0;
  #depth = 0;

  constructor(pattern: string, options: PerlOptions) {
    this.#chars = [...pattern];
    this.#options = options;
  }

  whole(): RegexNode {
    const node = this.#alternatives();
    if (this.#at < this.#chars.length) throw new RegexSyntaxError('unmatched closing parenthesis');
    return node;
  }

  /** Returns the next characters without consuming them. Callers ask for as many as their construct can have. */
  #peek(length: number): string {
    return this.#chars.slice(this.#at, this.#at + length).join('');
  }

  #take(text: string): boolean {
    if (this.#peek(text.length) !== text) return false;
    this.#at += text.length;
    return true;
  }

  #alternatives(): RegexNode {
    if (++this.#depth > MAX_DEPTH) throw new RegexSyntaxError('parentheses are too deeply nested');
    const outer = this.#options;
    const nodes = [this.#sequence()];
    while (this.#take('|')) nodes.push(this.#sequence());
    this.#options = outer;
    this.#depth--;
    return alternatives(nodes);
  }

  #sequence(): RegexNode {
    const nodes: RegexNode[] = [];
    for (;;) {
      if (this.#options.extended) this.#skipBlanks();
      const char = this.#chars[this.#at];
      if (char === undefined || char === '|' || char === ')') return sequence(nodes);
      const atom = this.#atom();
      if (atom) nodes.push(this.#repeated(atom));
    }
  }

  #skipBlanks(): void {
    for (;;) {
      const char = this.#chars[this.#at];
      if (char === '#') while (this.#at < this.#chars.length && this.#chars[this.#at] !== '\n') this.#at++;
      else if (char !== undefined && /\s/.test(char)) this.#at++;
      else return;
    }
  }

  /** Applies the quantifier that follows, if any. A further `?` makes it lazy, and a `+` possessive. */
  #repeated(atom: RegexNode): RegexNode {
    if (this.#options.extended) this.#skipBlanks();
    const found = /^(?:([*+?])|\{(\d*)(,?)(\d*)\})([+?]?)/.exec(this.#peek(24));
    if (!found) return atom;
    const [, sign, low = '', comma, high = '', mode] = found;
    // `{}` and `{,}` have no bounds, and are plain text.
    if (!sign && !low && !(comma && high)) return atom;
    this.#at += found[0].length;
    const upper = comma && high === '' ? Number.POSITIVE_INFINITY : Number(high || low);
    const { min, max } = sign ? boundsOf(sign) : { min: Number(low), max: upper };
    if (min > MAX_REPEAT || (max !== Number.POSITIVE_INFINITY && max > MAX_REPEAT))
      throw new RegexSyntaxError('number too big in {} quantifier');
    if (max < min) throw new RegexSyntaxError('numbers out of order in {} quantifier');
    const node: RegexNode = { type: 'repeat', node: atom, min, max, lazy: mode === '?' };
    return mode === '+' ? { type: 'atomic', node } : node;
  }

  /** Returns null for constructs that consume nothing: `(?i)` and comments. */
  #atom(): RegexNode | null {
    const char = this.#chars[this.#at++]!;
    switch (char) {
      case '(':
        return this.#group();
      case '[':
        return { type: 'set', set: this.#bracket() };
      case '.':
        return { type: 'any', newline: this.#options.dotAll ?? false };
      case '^':
        return { type: 'assertion', kind: this.#options.multiline ? 'line-start' : 'text-start' };
      case '$':
        return { type: 'assertion', kind: this.#options.multiline ? 'line-end' : 'last-line-end' };
      case '\\':
        return this.#escaped();
      case '*':
      case '+':
      case '?':
        throw new RegexSyntaxError('quantifier does not follow a repeatable item');
      default:
        return literal(char);
    }
  }

  #group(): RegexNode | null {
    const look = /^\?(<?)([=!])/.exec(this.#peek(3));
    if (look) {
      this.#at += look[0].length;
      return { type: 'look', node: this.#groupBody(), behind: look[1] === '<', negative: look[2] === '!' };
    }
    if (this.#take('?:')) return this.#groupBody();
    if (this.#take('?>')) return { type: 'atomic', node: this.#groupBody() };
    if (this.#take('?#')) {
      while (this.#at < this.#chars.length && this.#chars[this.#at] !== ')') this.#at++;
      this.#at++;
      return null;
    }
    const named = /^\?P?(?:<(\w+)>|'(\w+)')/.exec(this.#peek(60));
    if (named) {
      this.#at += named[0].length;
      this.names.set(named[1] ?? named[2]!, this.groups + 1);
    } else if (this.#peek(1) === '?') return this.#inlineOptions();
    const index = ++this.groups;
    return { type: 'group', node: this.#groupBody(), index };
  }

  /**
   * Parses `(?x)`, which lasts to the end of the group, and `(?s:...)`. Simplified: an inline `i` is ignored, so only
   * the tools' own options control case.
   */
  #inlineOptions(): RegexNode | null {
    const found = /^\?([a-z]*)(?:-([a-z]*))?([:)])/.exec(this.#peek(20));
    if (!found) throw new RegexSyntaxError('unrecognized character after (? or (?-');
    this.#at += found[0].length;
    const outer = this.#options;
    const [on = '', off = ''] = [found[1], found[2]];
    const next: PerlOptions = { ...outer };
    if (on.includes('s')) next.dotAll = true;
    if (on.includes('x')) next.extended = true;
    if (on.includes('m')) next.multiline = true;
    if (off.includes('s')) next.dotAll = false;
    if (off.includes('m')) next.multiline = false;
    this.#options = next;
    if (found[3] === ')') return null;
    const node = this.#groupBody();
    this.#options = outer;
    return node;
  }

  #groupBody(): RegexNode {
    const node = this.#alternatives();
    if (!this.#take(')')) throw new RegexSyntaxError('missing closing parenthesis');
    return node;
  }

  #escaped(): RegexNode | null {
    const char = this.#chars[this.#at++];
    if (char === undefined) throw new RegexSyntaxError('\\ at end of pattern');
    if (/[1-9]/.test(char)) {
      const digits = /^\d*/.exec(this.#peek(2))![0];
      this.#at += digits.length;
      this.highestReference = Math.max(this.highestReference, Number(char + digits));
      return { type: 'back-reference', index: Number(char + digits) };
    }
    if (char === 'k') {
      const name = /^(?:<(\w+)>|'(\w+)'|\{(\w+)\})/.exec(this.#peek(60));
      const index = name && this.names.get(name[1] ?? name[2] ?? name[3]!);
      if (!name || index === undefined || index === null)
        throw new RegexSyntaxError('reference to non-existent subpattern');
      this.#at += name[0].length;
      return { type: 'back-reference', index };
    }
    if (char === 'Q') {
      const rest = this.#chars.slice(this.#at).join('');
      const text = rest.split('\\E')[0]!;
      this.#at += [...text].length + (rest.includes('\\E') ? 2 : 0);
      return sequence([...text].map(literal));
    }
    if (char === 'K') return { type: 'restart' };
    if (char === 'G') throw new RegexSyntaxError('\\G is not modelled here');
    if (char === 'R') return { type: 'set', set: { ranges: [[10, 13]], negated: false } };
    if (char === 'N') return { type: 'any', newline: false };
    const kind = (
      { b: 'word-boundary', B: 'no-word-boundary', A: 'text-start', z: 'text-end', Z: 'last-line-end' } as const
    )[char];
    if (kind) return { type: 'assertion', kind };
    const set = this.#classEscape(char);
    if (set) return { type: 'set', set };
    return { type: 'char', code: this.#codeEscape(char) };
  }

  /** Reads `\d`, `\p{L}` and their like, which a capital letter negates. Null for any other escape. */
  #classEscape(char: string): CharacterSet | null {
    const lower = char.toLowerCase();
    if (lower === 'p') {
      const found = /^(?:\{(\^?)(\w+)\}|(\w))/.exec(this.#peek(20));
      const ranges = found && ownValue(properties, found[2] ?? found[3]!);
      if (!found || !ranges) throw new RegexSyntaxError('unknown property name after \\P or \\p');
      this.#at += found[0].length;
      return { ranges, negated: (char === 'P') !== (found[1] === '^') };
    }
    const ranges = Object.hasOwn(classes, lower) ? classes[lower] : undefined;
    return ranges ? { ranges, negated: char !== lower } : null;
  }

  /** Returns the code point of `\n`, `\x41`, `\u0041` or `\012`. Any other character stands for itself. */
  #codeEscape(char: string): number {
    if (Object.hasOwn(escapeChars, char)) return escapeChars[char]!.charCodeAt(0);
    // A hex escape is `\x{263A}`, `\x` with up to two digits, or `\u` with four.
    const hex =
      char === 'x'
        ? /^(?:\{([0-9A-Fa-f]{1,6})\}|([0-9A-Fa-f]{0,2}))/.exec(this.#peek(8))
        : char === 'u'
          ? /^([0-9A-Fa-f]{4})/.exec(this.#peek(4))
          : null;
    if (hex) {
      this.#at += hex[0].length;
      return Math.min(0x10ffff, Number.parseInt(hex[1] ?? (hex[2] || '0'), 16));
    }
    if (char === '0') {
      const octal = /^[0-7]{0,2}/.exec(this.#peek(2))![0];
      this.#at += octal.length;
      return Number.parseInt(`0${octal}`, 8);
    }
    return char.codePointAt(0)!;
  }

  /** Reads a set such as `[^a-z\d[:space:]]`, after its `[`. A `]` that comes first is a member. */
  #bracket(): CharacterSet {
    const negated = this.#take('^');
    const ranges: [number, number][] = [];
    for (let first = true; ; first = false) {
      const char = this.#chars[this.#at];
      if (char === undefined) throw new RegexSyntaxError('missing terminating ] for character class');
      this.#at++;
      if (char === ']' && !first) return { ranges, negated };
      const posix = char === '[' ? /^:(\^?)([a-z]+):\]/.exec(this.#peek(14)) : null;
      if (posix) {
        const found = characterClasses[posix[2]!];
        if (!found) throw new RegexSyntaxError('unknown POSIX class name');
        this.#at += posix[0].length;
        ranges.push(...(posix[1] ? complement(found) : found));
        continue;
      }
      if (char === '\\') {
        const set = this.#classEscape(this.#chars[this.#at++] ?? '');
        if (set) {
          ranges.push(...(set.negated ? complement(set.ranges) : set.ranges));
          continue;
        }
        // Any other escape is one character, which is read below.
        this.#at--;
      }
      const low = this.#memberCode(char);
      if (
        this.#chars[this.#at] === '-' &&
        this.#chars[this.#at + 1] !== ']' &&
        this.#chars[this.#at + 1] !== undefined
      ) {
        this.#at++;
        const high = this.#memberCode(this.#chars[this.#at++]!);
        if (high < low) throw new RegexSyntaxError('range out of order in character class');
        ranges.push([low, high]);
      } else ranges.push([low, low]);
    }
  }

  /** Returns the code point of one member of a set. There, `\b` is a backspace (8). */
  #memberCode(char: string): number {
    if (char !== '\\') return char.codePointAt(0)!;
    const escaped = this.#chars[this.#at++];
    if (escaped === undefined) throw new RegexSyntaxError('\\ at end of pattern');
    return escaped === 'b' ? 8 : this.#codeEscape(escaped);
  }
}

function complement(ranges: readonly [number, number][]): [number, number][] {
  const result: [number, number][] = [];
  let next = 0;
  for (const [from, to] of [...ranges].sort((a, b) => a[0] - b[0])) {
    if (from > next) result.push([next, from - 1]);
    next = Math.max(next, to + 1);
  }
  if (next <= 0x10ffff) result.push([next, 0x10ffff]);
  return result;
}
