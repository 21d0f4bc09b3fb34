/**
 * Runs seeds for tests. Reports each failure with the command that reproduces it, and totals of what
 * happened.
 */
import { fileURLToPath } from 'node:url';
import { importBundledSimulation } from '../mutants/bundle.ts';
import { type FaultProfile, optionsOfSeed, replayCommand } from '../simulation/options.ts';

/** The unmodified engine as one bundle, as `npm run simulate` uses it. */
export const { simulate } = await importBundledSimulation(fileURLToPath(new URL('../../..', import.meta.url)));

export interface Totals {
  failures: string[];
  elections: number;
  leaders: number;
  overwrites: number;
  faults: number;
  commands: number;
  answers: number;
}

export function runSeeds(seeds: readonly number[], profile: FaultProfile): Totals {
  const totals: Totals = { failures: [], elections: 0, leaders: 0, overwrites: 0, faults: 0, commands: 0, answers: 0 };
  for (const seed of seeds) {
    const options = optionsOfSeed(seed, profile);
    const result = simulate(options);
    for (const key of ['elections', 'leaders', 'overwrites', 'faults', 'commands', 'answers'] as const)
      totals[key] += result[key];
    if (result.violation) totals.failures.push(`${result.violation.message}\n  ${replayCommand(options)}`);
  }
  return totals;
}
