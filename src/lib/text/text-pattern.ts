/**
 * Finds parts of a page by a pattern in which `*` skips any text, and `{}` captures text within one line and one element.
 * All else stands for itself. The pieces between stars are found one after another, so no pattern can take long.
 */
import { memoized } from '../memoized.ts';

const CAPTURED = '[^<>\\n]{0,200}';

/** Returns the number of captures, or null if the pattern is empty or has two without a star between them. */
export function capturesIn(pattern: string): number | null {
  const isValid = /[^*]/.test(pattern) && pattern.split('*').every((piece) => piece.split('{}').length <= 2);
  return isValid ? pattern.split('{}').length - 1 : null;
}

const piecesOf = memoized((pattern) =>
  pattern.split('*').map((piece) => {
    const [before = '', after] = piece.split('{}').map((text) => text.replace(/[^\w\s]/g, '\\$&'));
    return new RegExp(after === undefined ? before : `${before}(${CAPTURED}${after && '?'})${after}`, 'g');
  }),
);

export interface PatternMatch {
  readonly captures: readonly string[];
  /** The position after the match. */
  readonly end: number;
}

export function findPattern(pattern: string, text: string, from = 0): PatternMatch | null {
  const captures: string[] = [];
  let end = from;
  for (const piece of piecesOf(pattern)) {
    piece.lastIndex = end;
    const match = piece.exec(text);
    if (!match) return null;
    if (match[1] !== undefined) captures.push(match[1].trim());
    end = piece.lastIndex;
  }
  return { captures, end };
}
