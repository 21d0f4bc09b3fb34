/** The score of an incident. */

/** The share of the full score that a wrong guess costs. */
const WRONG_GUESS_SHARE = 0.2;

/** Returns 100 points per level, less for each wrong guess and for a diagnosis that takes over a minute, but at least a tenth. */
export function pointsFor(level: number, seconds: number, wrongGuesses = 0): number {
  const share = 1 - Math.max(0, seconds - 60) / 600 - wrongGuesses * WRONG_GUESS_SHARE;
  return Math.round(level * 100 * Math.max(0.1, share));
}

export function wrongGuessCost(level: number): number {
  return Math.round(level * 100 * WRONG_GUESS_SHARE);
}
