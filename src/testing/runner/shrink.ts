/**
 * Shrinks a failing run by removing steps, large chunks first, as long as the same invariant fails (delta debugging,
 * Zeller and Hildebrandt 2002). The result is the shortest script found, not necessarily the shortest possible.
 */
import { type SimulationOptions, type SimulationResult, simulate } from '../simulation/simulation.ts';
import type { Step } from '../simulation/step.ts';

type Failed = Pick<SimulationResult, 'violation' | 'steps'>;

export interface Shrunk {
  readonly steps: readonly Step[];
  readonly result: SimulationResult;
  /** The virtual duration of a run of these steps. */
  readonly minutes: number;
  /** The number of runs that shrinking took. */
  readonly runs: number;
}

/**
 * Returns the best result found within `budgetMs` of wall time, or null if the steps alone do not reproduce the
 * failure.
 */
export function shrink(
  options: SimulationOptions,
  failed: Failed,
  budgetMs: number,
  run: typeof simulate = simulate,
): Shrunk | null {
  const begin = performance.now();
  const invariant = failed.violation?.invariant;
  let runs = 0;
  const breaks = (steps: readonly Step[]): SimulationResult | null => {
    runs++;
    const result = run(shortened(options, failed, steps), steps);
    return result.violation?.invariant === invariant ? result : null;
  };
  let steps = failed.steps;
  let result = breaks(steps);
  if (!result) return null;
  for (let pieces = 2; steps.length > 0;) {
    const size = Math.ceil(steps.length / pieces);
    let cut = false;
    for (let from = 0; from < steps.length && performance.now() - begin < budgetMs;) {
      const rest = [...steps.slice(0, from), ...steps.slice(from + size)];
      const still = breaks(rest);
      if (still) {
        [steps, result, cut] = [rest, still, true];
      } else from += size;
    }
    if (performance.now() - begin >= budgetMs || (size === 1 && !cut)) break;
    pieces = cut ? Math.max(2, pieces - 1) : Math.min(steps.length, pieces * 2);
  }
  return { steps, result, minutes: shortened(options, failed, steps).minutes, runs };
}

/** Drops the steps after the failure, and shortens the run if it failed before the healing phase. */
function shortened(
  options: SimulationOptions,
  { violation, steps: all }: Failed,
  steps: readonly Step[],
): SimulationOptions {
  const last = (steps.at(-1)?.at ?? 0) / 60e6;
  const broke = (violation?.at ?? 0) / 60;
  const mended = (all.at(-1)?.at ?? 0) / 60e6;
  // A failure in the healing phase needs the original duration to recur.
  return broke <= mended + 0.01 ? { ...options, minutes: Math.max(last, broke) + EPILOGUE_MINUTES } : options;
}

/** The minutes of a run that are reserved for its final phase. */
const EPILOGUE_MINUTES = 2.5;
