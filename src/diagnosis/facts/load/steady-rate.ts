/** Estimates a request rate from counts per second. It follows a real change quickly, and ignores random noise. */

/** Two parts of a series differ if their means are this many standard errors apart. */
const SIGNIFICANT_SCORE = 4.5;
/** Even a regular rate varies, because the counts are whole. */
const MIN_VARIANCE = 0.5;

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const mean = (values: readonly number[]): number => sum(values) / Math.max(1, values.length);
const sumOfSquaredDeviations = (values: readonly number[]): number =>
  sum(values.map((value) => value ** 2)) - values.length * mean(values) ** 2;

/** Returns the mean since the latest change. `counts` has one for each second, newest first. */
export function steadyRate(counts: readonly number[]): number {
  // Try every split of the series, and keep the one whose two means differ most, as in a t-test.
  let change = { at: 0, score: SIGNIFICANT_SCORE };
  for (let at = 2; at < counts.length; at++) {
    const [after, before] = [counts.slice(0, at), counts.slice(at)];
    const observedVariance = (sumOfSquaredDeviations(after) + sumOfSquaredDeviations(before)) / (counts.length - 2);
    // A few random counts can look calmer than they are. Their true variance is at most their mean.
    const variance = MIN_VARIANCE + Math.max(observedVariance, Math.min(3 * observedVariance, mean(counts)));
    const score = Math.abs(mean(after) - mean(before)) / Math.sqrt(variance * (1 / at + 1 / before.length));
    if (score > change.score) change = { at, score };
  }
  // Repeat on the newer part, without the second in which the rate changed, because that one mixes both rates.
  return change.at > 0 ? steadyRate(counts.slice(0, Math.max(2, change.at - 1))) : Math.max(0, mean(counts));
}
