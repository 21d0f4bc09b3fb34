/** Highlights the matching words of a passage for the list of search results. */
import { stemsOf, WORD } from './words.ts';

export interface ExcerptPiece {
  text: string;
  isCode: boolean;
  isMatch: boolean;
}

/** Splits a text into code, prose and the words that have one of the stems. */
export function highlightMatches(text: string, stems: ReadonlySet<string>): ExcerptPiece[] {
  const pieces: ExcerptPiece[] = [];
  for (const [index, part] of text.split('`').entries())
    for (const word of part.split(new RegExp(`(${WORD.source})`, 'u')).filter(Boolean)) {
      const [isCode, isMatch] = [index % 2 === 1, stemsOf(word).some((stem) => stems.has(stem))];
      const last = pieces.at(-1);
      if (last?.isCode === isCode && last.isMatch === isMatch) last.text += word;
      else pieces.push({ text: word, isCode, isMatch });
    }
  return pieces;
}
