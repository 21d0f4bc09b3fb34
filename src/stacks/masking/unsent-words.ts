/** Finds the values among the words of a command that sends no request, such as `echo` or `grep`. */
import type { Word, WordPart } from 'unbash';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import { type Edit, respelled } from './place.ts';

/** Says whether a word of a line is known to be no value. */
export type IsKnown = (word: string) => boolean;

type Literal = Pick<Word, 'pos' | 'end' | 'text' | 'value'>;

function literalsOf(part: WordPart): Literal[] {
  if (part.type === 'DoubleQuoted' || part.type === 'LocaleString') return part.parts.flatMap(literalsOf);
  if (part.type === 'BraceExpansion') return [{ pos: part.pos, end: part.end, text: part.text, value: part.text }];
  return 'value' in part ? [part] : [];
}

/** Each text between two expansions is a value, unless it is known. Plain words in a row are one text. */
export function unsentEdits(words: readonly Word[], isKnown: IsKnown, rewrite: (text: string) => string): Edit[] {
  const runs: Literal[][] = [];
  for (const [index, word] of words.entries()) {
    const previous = words[index - 1];
    if (word.parts) runs.push(...word.parts.flatMap(literalsOf).map((literal) => [literal]));
    else if (previous && !previous.parts && !previous.value.startsWith('-')) runs.at(-1)!.push(word);
    else runs.push([word]);
  }
  const isPlain = (text: string): boolean => !/[\p{L}\p{N}]/u.test(text) || isKnown(text);
  // `web-$i`, `^web` and `{1..5}` consist of known words too.
  const isOwn = ({ value }: Literal): boolean =>
    !value.split(/[=,]/).every(isPlain) && !value.split(/[=,{}^$|]|\.\.|[-_.: ]+$/).every(isPlain);
  return runs.flatMap((run) => {
    if (!run.some(isOwn)) return [];
    const value = run.map((literal) => literal.value).join(' ');
    const masked = rewrite(value);
    const text = respelled(run.map((literal) => literal.text).join(' '), value, masked, quoteForTrace);
    return masked === value ? [] : { from: run[0]!.pos, to: run.at(-1)!.end, text };
  });
}
