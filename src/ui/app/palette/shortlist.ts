/** Picks the objects that a query may mean. A large cluster has too many to build entries for all of them. */

/** A list up to this length is not shortened. */
const MAX_UNFILTERED_ROWS = 200;
const SHORTLIST_LENGTH = 50;

/** Returns a function that gives the rows whose names contain most of a query, short names first. */
export function createShortlist<Row>(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
): (query: string) => readonly Row[] {
  if (rows.length <= MAX_UNFILTERED_ROWS) return () => rows;
  const named = rows.map((row) => ({ row, name: nameOf(row).toLowerCase() }));
  return (query) => {
    const words = query.toLowerCase().split(/\s+/).filter(Boolean);
    const best: { row: Row; score: number }[] = [];
    for (const { row, name } of named) {
      let score = 1 / name.length;
      for (const word of words) if (name.includes(word)) score += word.length;
      if (best.length === SHORTLIST_LENGTH && score <= best.at(-1)!.score) continue;
      best.splice(best.findLastIndex((other) => other.score >= score) + 1, 0, { row, score });
      if (best.length > SHORTLIST_LENGTH) best.pop();
    }
    return best.map(({ row }) => row);
  };
}
