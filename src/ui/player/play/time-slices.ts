/** Splits skipped time into slices. Goals are checked after each, so they notice when a condition began to hold. */

/** The limit exists because each slice costs a snapshot and a frame. */
const MAX_SLICES = 15;

/** Returns the lengths of the slices in seconds. */
export function slicesOf(seconds: number): number[] {
  const length = Math.max(1, Math.ceil(seconds / MAX_SLICES));
  return Array.from({ length: Math.ceil(seconds / length) }, (_, index) => Math.min(length, seconds - index * length));
}
