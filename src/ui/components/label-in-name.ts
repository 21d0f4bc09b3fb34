/** Keeps a control's visible words in its accessible name, so that voice control finds it (WCAG 2.5.3, Label in Name). */

const wordsOf = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join(' ');

/** Returns `name`, followed by the `shown` texts unless it already has their words in one run. */
export function withShownWords(name: string, ...shown: readonly (string | false | null | undefined)[]): string {
  const label = shown.filter(Boolean).join(' ').replace(/\s+/g, ' ');
  const words = wordsOf(label);
  return words === '' || ` ${wordsOf(name)} `.includes(` ${words} `) ? name : `${name}; ${label}`;
}
