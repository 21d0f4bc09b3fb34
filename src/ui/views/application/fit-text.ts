/** Estimates the width of text without the DOM, so that the layout stays a pure function and does not wait for fonts. */

export interface Font {
  readonly size: number;
  readonly style?: 'bold' | 'mono';
}

const MONO_ADVANCE = 0.6;
const BOLD_FACTOR = 1.08;

function advanceOf(character: string): number {
  if (/[ ijl.,:;'|!]/.test(character)) return 0.28;
  if (/[frt\-/()1I]/.test(character)) return 0.39;
  if (/[mwMW@…]/.test(character)) return 0.86;
  return /[a-z_]/.test(character) ? 0.54 : 0.65;
}

/** Errs on the wide side. */
export function textWidth(text: string, { size, style }: Font): number {
  if (style === 'mono') return Math.ceil(text.length * MONO_ADVANCE * size);
  const ems = [...text].reduce((sum, character) => sum + advanceOf(character), 0);
  return Math.ceil(ems * size * (style === 'bold' ? BOLD_FACTOR : 1));
}

/** Shortens text with an ellipsis. `head` is the share of the remaining characters that come from its start. */
export function fitText(text: string, width: number, font: Font, head = 0.5): string {
  let fitted = text;
  for (let kept = text.length - 1; kept > 0 && textWidth(fitted, font) > width; kept--) {
    const start = Math.ceil(kept * head);
    fitted = `${text.slice(0, start)}…${text.slice(text.length - (kept - start))}`;
  }
  return fitted;
}

/** Breaks text into two lines after a separator or before a tag, as late as possible. Returns null if it cannot be done. */
export function onTwoLines(text: string, width: number, font: Font): [string, string] | null {
  const halves = [...text.matchAll(/[/_-]|.(?=:)/g)].map(({ index }): [string, string] => [
    text.slice(0, index + 1),
    text.slice(index + 1),
  ]);
  return halves.findLast((lines) => lines.every((line) => textWidth(line, font) <= width)) ?? null;
}

/** Returns the first of the choices that fits, or else the last one, shortened. */
export function firstThatFits(choices: readonly string[], width: number, font: Font, head?: number): string {
  return choices.find((text) => textWidth(text, font) <= width) ?? fitText(choices.at(-1) ?? '', width, font, head);
}
