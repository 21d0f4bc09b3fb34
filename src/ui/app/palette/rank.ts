/**
 * Matches the search palette's entries against a query and ranks them. `harmlessFirst` then makes sure that Enter,
 * pressed at once, never changes the cluster.
 */
import { t } from '@lingui/core/macro';
import type { Hit } from '../../../course/search/search.ts';

export interface Entry {
  group: string;
  text: string;
  /** Other words that find it. */
  keywords?: string;
  isCommand?: boolean;
  /** Running it changes or replaces the cluster. */
  changesCluster?: boolean;
  /** The entry to put before this one if it would otherwise come first. */
  harmlessAlternative?: Entry;
  /** The passage of documentation that is shown in place of `text`. */
  hit?: Hit;
  /** Running it does not close the search. */
  staysOpen?: boolean;
  run(): void;
}

const MAX_RESULTS = 40;
const WORD_SCORE = { atTextStart: 8, atWordStart: 5, insideWord: 1 } as const;
/** Words that a query may contain without meaning anything. */
const FILLERS = t`a an the to of my`.split(' ');

/** Returns the entries that match the query, best first. `exact` ones come from the query itself and lead. */
export function rank(exact: readonly Entry[], entries: readonly Entry[], query: string): Entry[] {
  const byText = bestMatches(entries, ({ group, text }) => `${text} ${group}`, query, MAX_RESULTS);
  const others = entries.filter((entry) => entry.keywords && !byText.includes(entry));
  const withoutFillers =
    query.replace(/\S+/g, (word) => (FILLERS.includes(word.toLowerCase()) ? '' : word)).trim() || query;
  const byKeywords = bestMatches(others, ({ text, keywords }) => `${text} ${keywords}`, withoutFillers, MAX_RESULTS);
  const matches = [...byText, ...byKeywords].slice(0, MAX_RESULTS);
  return [...exact, ...matches.filter(({ text }) => !exact.some((entry) => entry.text === text))];
}

/** Puts a harmless entry before a first one that changes the cluster. `fallback` must be harmless. */
export function harmlessFirst(found: Entry[], fallback: Entry): Entry[] {
  const [first] = found;
  return first?.changesCluster ? [first.harmlessAlternative ?? fallback, ...found] : found;
}

/** Returns true for a single docker command that only reads. */
export function isReadOnly(command: string): boolean {
  return /^docker +(?:(?:node|service|stack|network|volume|secret|config|container|image) +)?(?:ls|ps|inspect|logs|services|info|version|images)(?: +[\w.:=/-]+)*$/.test(
    command,
  );
}

/** Every word of the query must occur, or the score is 0. Word beginnings and shorter texts score higher. */
export function matchScore(text: string, query: string): number {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return 1;
  const lowerText = text.toLowerCase();
  let score = 0;
  for (const word of words) {
    const at = lowerText.indexOf(word);
    if (at < 0) return 0;
    if (at === 0) score += WORD_SCORE.atTextStart;
    else if (isWordStart(lowerText, at) || lowerText.includes(` ${word}`)) score += WORD_SCORE.atWordStart;
    else score += WORD_SCORE.insideWord;
  }
  const brevityBonus = 1 / (1 + text.length / 20);
  return score / words.length + brevityBonus;
}

const isWordStart = (text: string, at: number): boolean => at > 0 && /[\s.:/-]/.test(text[at - 1] ?? '');

/** Returns the best matches first. Entries with equal scores keep their order. */
export function bestMatches<Entry>(
  entries: readonly Entry[],
  textOf: (entry: Entry) => string,
  query: string,
  limit: number,
): Entry[] {
  return entries
    .map((entry, order) => ({ entry, order, score: matchScore(textOf(entry), query) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.order - b.order)
    .slice(0, limit)
    .map(({ entry }) => entry);
}
