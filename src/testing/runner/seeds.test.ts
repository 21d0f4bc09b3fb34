// @module-tag slow
/**
 * Simulates whole swarms by seed under crashes, partitions, packet loss, commands and traffic, and checks every
 * invariant after every event. Then all faults are cleared, and the swarm must converge, answer requests and leave
 * nothing behind. A failing seed prints the command that reproduces it.
 */

import { describe, expect, it } from 'vitest';
import { seeds } from '../fixtures/seeds.ts';
import { mutants } from '../mutants/check-mutants.ts';
import { type FaultProfile, optionsOfSeed, PROFILES } from '../simulation/simulation.ts';
import { runSeeds, simulate, type Totals } from './run-seeds.ts';
import { canBeOpened, sessionOf } from './session-export.ts';

/**
 * Each profile runs its first seeds, and those that catch a mutant. It must also get somewhere: the figures are the
 * least that a seed does on average.
 */
const PLANS: Record<FaultProfile, { count: number; least: Partial<Totals> }> = {
  mixed: { count: 3, least: { elections: 2, faults: 20, commands: 10, answers: 2 } },
  services: { count: 4, least: { commands: 25 } },
  network: { count: 3, least: { answers: 4 } },
  failures: { count: 3, least: { commands: 16 } },
  crowded: { count: 3, least: { commands: 25 } },
  roles: { count: 3, least: { commands: 20 } },
  settings: { count: 3, least: { commands: 41 } },
  programs: { count: 2, least: { commands: 10, answers: 0 } },
  elections: { count: 4, least: { elections: 50 } },
  members: { count: 3, least: { faults: 10 } },
  races: { count: 3, least: { elections: 12 } },
  calm: { count: 3, least: { faults: 8 } },
  'by-hand': { count: 5, least: { leaders: 3, overwrites: 0 } },
};

it.each(PROFILES)(
  'in the profile %s, invariants hold, and healed swarms converge and leave nothing behind',
  (profile) => {
    const { count, least } = PLANS[profile];
    const known = mutants.filter((mutant) => mutant.profile === profile).map(({ seed }) => seed);
    const all = [...new Set([...seeds(count), ...known])];
    const totals = runSeeds(all, profile);
    expect(totals.failures).toEqual([]);
    for (const [key, figure] of Object.entries(least)) expect(totals[key] / all.length, key).toBeGreaterThan(figure);
  },
);

describe('a run', () => {
  it('exports a session that replays to the same state in the page', () => {
    expect(canBeOpened(sessionOf(simulate(optionsOfSeed(2, 'network'))))).toBe(true);
  });

  it('is healed periodically if it is long, so that the swarm stays testable', () => {
    const { steps, violation } = simulate({ seed: 2, minutes: 12, managers: 1, workers: 1 });
    // This seed draws no clock fault or clock repair at random.
    expect(steps.filter(({ act }) => act.kind === 'fault' && act.fault.kind === 'clock-mend')).toHaveLength(2);
    expect(violation).toBeNull();
  });

  it('replays identically from its steps alone', () => {
    const options = optionsOfSeed(4, 'network');
    const drawn = simulate(options);
    const played = simulate(options, drawn.steps);
    expect(played.hash).toBe(drawn.hash);
  });
});
