/** Statistics that make no assumption about a distribution. A sample may contain `Infinity`. */

const ascending = (a: number, b: number): number => (a === b ? 0 : a < b ? -1 : 1);

/** Returns the index of the median. Of two middle values it takes the greater, so that the median has really occurred. */
export function medianIndex(sample: readonly number[]): number {
  const indexes = sample.map((_, index) => index).sort((a, b) => ascending(sample[a]!, sample[b]!));
  return indexes[Math.floor(indexes.length / 2)] ?? -1;
}

export const median = (sample: readonly number[]): number => sample[medianIndex(sample)] ?? Number.NaN;

/**
 * The Mann-Whitney U test, in the normal approximation with corrections for ties and continuity. Returns the z score,
 * which is positive if the second sample tends to be greater.
 */
export function rankScore(first: readonly number[], second: readonly number[]): number {
  const all = [...first, ...second].sort(ascending);
  const ranks = new Map<number, number>();
  let ties = 0;
  for (let from = 0; from < all.length;) {
    const count = all.lastIndexOf(all[from]!) + 1 - from;
    ranks.set(all[from]!, from + (count + 1) / 2);
    ties += count ** 3 - count;
    from += count;
  }
  const [m, n, total] = [first.length, second.length, all.length];
  const excess = second.reduce((sum, value) => sum + ranks.get(value)!, 0) - (n * (total + 1)) / 2;
  const variance = ((m * n) / 12) * (total + 1 - ties / (total * (total - 1)));
  return variance > 0 ? (Math.sign(excess) * Math.max(0, Math.abs(excess) - 0.5)) / Math.sqrt(variance) : 0;
}
