/** Scores an incident, which is a troubleshooting exercise of level 1 to 3. */

/** The shares of the full score that a wrong guess and a hint cost. */
const WRONG_GUESS_SHARE = 0.2;
const HINT_SHARE = 0.1;
/** A diagnosis may take this long for free. After that, the score falls to nothing over `DECAY_SECONDS`. */
const FREE_SECONDS = 60;
const DECAY_SECONDS = 600;

/**
 * Returns 100 points per level, less for each wrong guess, for each hint and for a diagnosis that takes over a minute,
 * but at least a tenth.
 */
export function pointsFor(level: number, seconds: number, wrongGuesses = 0, hints = 0): number {
  const forTime = level * 100 * (1 - Math.max(0, seconds - FREE_SECONDS) / DECAY_SECONDS);
  return Math.round(Math.max(level * 10, forTime - wrongGuesses * wrongGuessCost(level) - hints * hintCost(level)));
}

export function wrongGuessCost(level: number): number {
  return Math.round(level * 100 * WRONG_GUESS_SHARE);
}

/** The hints of the first level are free. */
export function hintCost(level: number): number {
  return level > 1 ? Math.round(level * 100 * HINT_SHARE) : 0;
}
