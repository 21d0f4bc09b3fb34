/** Picks the text that fits a width in pixels. `wordings` are alternative texts, longest first. */
import type { Measure } from './geometry.ts';

/** Returns the width of a text in one size and weight. */
export type Ruler = (text: string) => number;

export const rulerOf =
  (measure: Measure, size: number, weight: number): Ruler =>
  (text) =>
    measure(text, size, weight);

/** Returns the first wording that fits, if any does. */
export const firstThatFits = (wordings: readonly string[], width: number, ruler: Ruler): string | undefined =>
  wordings.find((text) => ruler(text) <= width);

/** Like `firstThatFits`, but falls back to truncating the last wording. `kept` is the end that survives. */
export function fitOrTruncate(wordings: readonly string[], width: number, ruler: Ruler, kept: 'start' | 'end'): string {
  const last = wordings.at(-1) ?? '';
  let text = firstThatFits(wordings, width, ruler);
  for (let length = last.length - 1; text === undefined && length > 0; length--)
    text = firstThatFits(
      [kept === 'end' ? `…${last.slice(-length)}` : `${last.slice(0, length).trim()}…`],
      width,
      ruler,
    );
  return text ?? '';
}
