/**
 * Suggests corrections for a mistyped word: the candidates within one or two edits. A transposition counts as one edit.
 */

/** Nearest first; none if the word is too short to tell, or nothing is near. */
export function suggestSpellings(word: string, candidates: readonly string[]): string[] {
  if (word.length < 3) return [];
  const most = word.length < 6 ? 1 : 2;
  const distances = candidates.map((candidate) => ({ candidate, distance: distanceBetween(word, candidate, most) }));
  const least = Math.min(...distances.map(({ distance }) => distance));
  if (least > most) return [];
  return [...new Set(distances.filter(({ distance }) => distance === least).map(({ candidate }) => candidate))].sort();
}

export function isOneEditApart(a: string, b: string): boolean {
  // One edit cannot change both ends of a word of three letters or more.
  if (a.length > 2 && a[0] !== b[0] && a.at(-1) !== b.at(-1)) return false;
  return distanceBetween(a, b, 1) === 1;
}

/** Returns the Damerau-Levenshtein distance, computed only up to `most`. */
export function distanceBetween(a: string, b: string, most: number): number {
  if (Math.abs(a.length - b.length) > most) return most + 1;
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const change = a[i - 1] === b[j - 1] ? 0 : 1;
      let cost = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + change);
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) cost = Math.min(cost, before[j - 2]! + 1);
      next.push(cost);
    }
    [before, row] = [row, next];
  }
  return row[b.length]!;
}
