/**
 * Shell patterns: `*`, `?`, `[...]`, and extended forms such as `@(a|b)`. A backslash escapes the next character. One
 * compiled form serves file names, `case`, `[[ == ]]` and `${x#pattern}`.
 */

import { memoized } from '../memoized.ts';
import { parseGlob } from './glob-parser.ts';
import { createPattern, type Match, type Pattern } from './pattern.ts';
import { type RegexNode, reversed } from './syntax-tree.ts';

/** Makes text match only itself inside a pattern. */
export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]()|]/g, '\\$&');
}

/** True if a pattern has an active wildcard. */
export function hasWildcard(pattern: string): boolean {
  return /(?<!\\)(?:\\\\)*(?:[*?[]|[+@!]\()/.test(pattern);
}

/** The pattern without its backslashes. */
export function unescapePattern(pattern: string): string {
  return pattern.includes('\\') ? pattern.replace(/\\(.)/gs, '$1') : pattern;
}

/** A compiled shell pattern. */
export class GlobPattern {
  readonly #node: RegexNode;
  readonly #ignoreCase: boolean;
  #whole: Pattern | null = null;
  #part: Pattern | null = null;
  #backwards: Pattern | null = null;

  constructor(pattern: string, ignoreCase: boolean) {
    this.#node = parseGlob(pattern);
    this.#ignoreCase = ignoreCase;
  }

  /** Returns true if the pattern matches the whole text. */
  matches(text: string): boolean {
    this.#whole ??= this.#compile({
      type: 'sequence',
      nodes: [{ type: 'assertion', kind: 'text-start' }, this.#node, { type: 'assertion', kind: 'text-end' }],
    });
    return this.#whole.test(text);
  }

  /** Returns the first, longest match at or after `from`. */
  find(text: string, from: number): Match | null {
    this.#part ??= this.#compile(this.#node);
    return this.#part.exec(text, from);
  }

  /** Returns the length of the shortest or longest matching prefix, or null. */
  prefix(text: string, length: 'shortest' | 'longest'): number | null {
    this.#part ??= this.#compile(this.#node);
    return this.#part.prefix(text, length);
  }

  /** Returns the length of the shortest or longest matching suffix, or null. */
  suffix(text: string, length: 'shortest' | 'longest'): number | null {
    this.#backwards ??= this.#compile(reversed(this.#node));
    return this.#backwards.prefix([...text].reverse().join(''), length);
  }

  /** Removes the shortest (`#`, `%`) or longest (`##`, `%%`) matching prefix or suffix. */
  trim(text: string, operator: string): string {
    const length = operator.length > 1 ? 'longest' : 'shortest';
    if (operator.startsWith('#')) return text.slice(this.prefix(text, length) ?? 0);
    return text.slice(0, text.length - (this.suffix(text, length) ?? 0));
  }

  #compile(node: RegexNode): Pattern {
    const result = createPattern({ node, groups: 0 }, { ignoreCase: this.#ignoreCase, longest: true });
    // A pattern that is too large to compile matches nothing.
    return result.ok ? result.pattern : this.#compile({ type: 'set', set: { ranges: [], negated: false } });
  }
}

const compiled = memoized((key) => new GlobPattern(key.slice(1), key[0] === 'i'));

/** Compiles a pattern, or takes the one compiled before. */
export function globPattern(pattern: string, ignoreCase = false): GlobPattern {
  return compiled(`${ignoreCase ? 'i' : ' '}${pattern}`);
}
