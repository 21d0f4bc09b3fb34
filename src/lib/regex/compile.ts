/**
 * Compiles the patterns that tools accept: POSIX, Perl and fixed strings, with the anchors of `grep -w` and `grep -x`.
 */
import { createPattern, type Match, type Pattern, type PatternResult } from './pattern.ts';
import { type PerlOptions, parsePerl } from './perl-parser.ts';
import { type PosixOptions, parsePosix } from './posix-parser.ts';
import { type AssertionKind, literal, type RegexParse, RegexSyntaxError, sequence } from './syntax-tree.ts';

/** The boundaries that a match must have. */
export type Edges = 'word' | 'line' | null;

const edgeAssertions: Readonly<Record<'word' | 'line', [AssertionKind, AssertionKind]>> = {
  word: ['no-word-before', 'no-word-after'],
  line: ['text-start', 'text-end'],
};

interface MatchOptions {
  ignoreCase?: boolean;
  edges?: Edges;
}

function compiled(
  parse: () => RegexParse,
  { ignoreCase = false, edges }: MatchOptions,
  longest = false,
): PatternResult {
  try {
    const parsed = parse();
    if (edges) {
      const [before, after] = edgeAssertions[edges];
      parsed.node = sequence([{ type: 'assertion', kind: before }, parsed.node, { type: 'assertion', kind: after }]);
    }
    return createPattern(parsed, { ignoreCase, longest });
  } catch (error) {
    if (!(error instanceof RegexSyntaxError)) throw error;
    return { ok: false, error: { kind: 'regex', message: error.message } };
  }
}

/** Compiles a POSIX expression, which prefers the longest match at a position. */
export function posixPattern(source: string, options: PosixOptions & MatchOptions): PatternResult {
  return compiled(() => parsePosix(source, options), options, true);
}

/** A Perl expression. */
export function perlPattern(source: string, options: PerlOptions & MatchOptions = {}): PatternResult {
  const ignoreCase = options.ignoreCase || /^\(\?[a-z]*i[a-z]*\)/.test(source);
  return compiled(() => parsePerl(source, options), { ...options, ignoreCase });
}

/** Compiles a fixed string. */
export function literalPattern(text: string, options: MatchOptions = {}): PatternResult {
  return compiled(() => ({ node: sequence([...text].map(literal)), groups: 0 }), options);
}

/** Replaces up to `limit` matches. */
export function replaceMatches(
  text: string,
  pattern: Pattern,
  limit: number,
  written: (match: Match) => string,
): { text: string; count: number } {
  let result = '';
  let from = 0;
  let count = 0;
  for (const match of pattern.all(text)) {
    if (count >= limit) break;
    count++;
    result += text.slice(from, match.index) + written(match);
    from = match.end;
  }
  return { text: count === 0 ? text : result + text.slice(from), count };
}
