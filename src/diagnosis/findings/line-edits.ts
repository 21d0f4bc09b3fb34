/** Finds and replaces words in a typed command line. Everything else in the line stays as it was typed. */
import type { Correction, TextRange } from '../../protocol/line-repair.ts';

/** A word as it was typed, with its quotes. */
export interface TypedWord extends TextRange {
  text: string;
}

const WORD = /(?:[^\s"'\\;&|<>()]|\\.|"(?:[^"\\]|\\.)*"|'[^']*')+/g;

export const wordsOf = (line: string): TypedWord[] =>
  [...line.matchAll(WORD)].map(({ 0: text, index }) => ({ text, from: index, to: index + text.length }));

/**
 * Returns where the line has these words, the last place first, because the object of a command follows its options.
 * If it has no such whole word, a part of one counts, as the `web` of `web=3`.
 */
export function placesOf(line: string, words: string): TextRange[] {
  if (words === '') return [];
  const between = (edge: string): TextRange[] =>
    [...line.matchAll(new RegExp(`(?<![^${edge}])${words.replace(/[^\w\s]/g, '\\$&')}(?![^${edge}])`, 'g'))]
      .map(({ index }) => ({ from: index, to: index + words.length }))
      .reverse();
  const whole = between(`\\s"';&|()`);
  return whole.length > 0 ? whole : between(`\\s"';&|()=,:/`);
}

export const withText = (line: string, { from, to }: TextRange, text: string): string =>
  line.slice(0, from) + text + line.slice(to);

/** Returns one correction for each place of `wrong`. Without `right`, they only mark it. */
export const replacing = (line: string, wrong: string, right?: string): Correction[] =>
  placesOf(line, wrong).map((place) => ({ ...place, ...(right && { repaired: withText(line, place, right) }) }));

/** Returns the words that follow a place, up to the end of its command. */
export function wordsAfter(line: string, { to }: TextRange): TypedWord[] {
  const words = wordsOf(line).filter(({ from }) => from >= to);
  const end = words.findIndex(({ from }, index) =>
    /[;&|<>()]|(?<!\\)\n/.test(line.slice(words[index - 1]?.to ?? to, from)),
  );
  return end < 0 ? words : words.slice(0, end);
}

/** Moves an option and the rest of its command before the preceding word, which is the image if the repair works. */
export function movingBeforeImage(line: string, option: string): Correction[] {
  return placesOf(line, option).flatMap((place) => {
    const words = wordsOf(line);
    const index = words.findIndex(({ to }) => to >= place.to);
    const [image, first] = [words[index - 1], words[index]];
    if (!image || !first) return [];
    const { to } = wordsAfter(line, first).at(-1) ?? first;
    return {
      ...place,
      repaired: withText(line, { from: image.from, to }, `${line.slice(first.from, to)} ${image.text}`),
    };
  });
}

/** Begins each repaired line with a command that removes what the wrong line has left behind. */
export const after = (command: string, corrections: readonly Correction[]): Correction[] =>
  corrections.map((one) => (one.repaired ? { ...one, repaired: `${command} && ${one.repaired}` } : one));
