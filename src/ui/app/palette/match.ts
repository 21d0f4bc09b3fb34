/** Scores a text against a query. Every word must occur; word beginnings and shorter texts score higher. */

/** Returns a score: higher is better, and 0 means no match. */
export function matchScore(text: string, query: string): number {
  const wanted = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (wanted.length === 0) return 1;
  const found = text.toLowerCase();
  let score = 0;
  for (const word of wanted) {
    const at = found.indexOf(word);
    if (at < 0) return 0;
    score += at === 0 ? 8 : isWordStart(found, at) || isWordStart(found, found.indexOf(` ${word}`) + 1) ? 5 : 1;
  }
  return score / wanted.length + 1 / (1 + text.length / 20);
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
