/** Corrects and completes the words of a search query, with the words of the passages as its dictionary. */
import SearchableMap from 'minisearch/SearchableMap';
import { IS_GERMAN, stemOf } from './words.ts';

const MAX_COMPLETIONS = 5;
const SHORTEST_PART = 3;

const lettersOf = (word: string): string => [...word].sort().join('');

/** Reads ae, oe and ue as umlauts, which the search compares without their dots. */
const foldUmlauts = (word: string): string => word.replace(/(a|o|(?<![aeq])u)e/g, '$1');

export class Spelling {
  private readonly counts = new SearchableMap<number>();
  private readonly stems = new Set<string>();

  constructor(words: readonly string[]) {
    const counts = new Map<string, number>();
    for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
    for (const [word, count] of counts) {
      this.counts.set(word, count);
      this.stems.add(stemOf(word));
    }
  }

  knows(word: string): boolean {
    return this.stems.has(stemOf(word));
  }

  /** The most frequent words that begin with these letters. */
  completions(start: string): string[] {
    const found = [...this.counts.atPrefix(start)].sort(([, a], [, b]) => b - a);
    return found.slice(0, MAX_COMPLETIONS).map(([word]) => word);
  }

  /** Returns the word that was probably meant, or the two that were run together. Names with digits are kept. */
  correct(word: string): string[] {
    if (word.length < 4 || /\d/.test(word) || this.knows(word)) return [word];
    const folded = IS_GERMAN ? foldUmlauts(word) : word;
    if (this.knows(folded)) return [folded];
    return (
      this.nearest(word, 1) ??
      this.split(word, (part) => this.counts.has(part)) ??
      this.splitCompound(folded) ??
      (word.length > 7 ? this.nearest(word, 2) : null) ?? [word]
    );
  }

  private nearest(word: string, maxTypos: number): [string] | null {
    const [best] = [...this.counts.fuzzyGet(word, 2)]
      // Two swapped letters are two edits, but one typo.
      .filter(([other, [, edits]]) => edits <= maxTypos || lettersOf(other) === lettersOf(word))
      .sort(([, [a]], [, [b]]) => b - a);
    return best ? [best[0]] : null;
  }

  /** The parts of a German compound may be inflected, or joined by an s. */
  private splitCompound(word: string): string[] | null {
    return IS_GERMAN ? this.split(word, (part) => part.length > SHORTEST_PART && this.knows(part)) : null;
  }

  private split(word: string, isWord: (part: string) => boolean): string[] | null {
    for (let at = word.length - SHORTEST_PART; at >= SHORTEST_PART; at--) {
      const parts = [word.slice(0, at), word.slice(at)];
      if (parts.every(isWord)) return parts;
    }
    return null;
  }
}
