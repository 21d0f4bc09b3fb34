/**
 * Parses shell patterns: `*`, `?`, `[...]`, and extended forms such as `@(a|b)`. A backslash escapes the next
 * character.
 */
import {
  alternatives,
  boundsOf,
  type CharacterSet,
  characterClasses,
  literal,
  MAX_DEPTH,
  type RegexNode,
  sequence,
} from './syntax-tree.ts';

/** Parses a shell pattern. An unclosed bracket or group is literal. */
export function parseGlob(pattern: string): RegexNode {
  return new GlobReader(pattern).sequence(0, null);
}

const repeated = (node: RegexNode, sign: string): RegexNode => ({
  type: 'repeat',
  node,
  ...boundsOf(sign),
  lazy: false,
});

class GlobReader {
  readonly #chars: string[];
  #at = 0;

  constructor(pattern: string) {
    this.#chars = [...pattern];
  }

  /** Up to the end or, within `@(...)`, to a bar or the closing parenthesis. */
  sequence(depth: number, closer: string | null): RegexNode {
    const nodes: RegexNode[] = [];
    while (this.#at < this.#chars.length) {
      const char = this.#chars[this.#at]!;
      if (closer !== null && (char === '|' || char === ')')) break;
      const group =
        '?*+@!'.includes(char) && this.#chars[this.#at + 1] === '(' && depth < MAX_DEPTH
          ? this.#group(char, depth)
          : null;
      nodes.push(group ?? this.#single(char, nodes));
    }
    return sequence(nodes.filter((node) => node.type !== 'sequence' || node.nodes.length > 0));
  }

  #group(operator: string, depth: number): RegexNode | null {
    const start = this.#at;
    this.#at += 2;
    const nodes = [this.sequence(depth + 1, ')')];
    while (this.#chars[this.#at] === '|') {
      this.#at++;
      nodes.push(this.sequence(depth + 1, ')'));
    }
    if (this.#chars[this.#at] !== ')') {
      this.#at = start;
      return null;
    }
    this.#at++;
    const node = alternatives(nodes);
    if (operator === '@') return node;
    if (operator === '!') return { type: 'except', node };
    return repeated(node, operator);
  }

  #single(char: string, before: readonly RegexNode[]): RegexNode {
    if (char === '[') {
      const set = this.#bracket();
      if (set) return { type: 'set', set };
    }
    this.#at++;
    if (char === '?') return { type: 'any', newline: true };
    if (char === '*') {
      const last = before.at(-1);
      const star = repeated({ type: 'any', newline: true }, '*');
      // Two stars match what one matches.
      return last?.type === 'repeat' && last.node.type === 'any' ? { type: 'sequence', nodes: [] } : star;
    }
    const meant = char === '\\' && this.#at < this.#chars.length ? this.#chars[this.#at++]! : char;
    return literal(meant);
  }

  #bracket(): CharacterSet | null {
    const chars = this.#chars;
    let at = this.#at + 1;
    const negated = chars[at] === '!' || chars[at] === '^';
    if (negated) at++;
    const ranges: [number, number][] = [];
    for (let first = true; at < chars.length; first = false) {
      if (chars[at] === ']' && !first) {
        this.#at = at + 1;
        return { ranges, negated };
      }
      const named = chars[at] === '[' ? /^\[:([a-z]+):\]/.exec(chars.slice(at, at + 14).join('')) : null;
      if (named && Object.hasOwn(characterClasses, named[1]!)) {
        ranges.push(...characterClasses[named[1]!]!);
        at += named[0].length;
        continue;
      }
      const low = chars[at] === '\\' && at + 1 < chars.length ? chars[++at]! : chars[at]!;
      at++;
      if (chars[at] === '-' && chars[at + 1] !== undefined && chars[at + 1] !== ']') {
        at++;
        const high = chars[at] === '\\' && at + 1 < chars.length ? chars[++at]! : chars[at]!;
        at++;
        ranges.push([low.codePointAt(0)!, high.codePointAt(0)!]);
      } else ranges.push([low.codePointAt(0)!, low.codePointAt(0)!]);
    }
    return null;
  }
}
