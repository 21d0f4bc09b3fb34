/**
 * Seeded lives of whole swarms: crashes, cuts and loss, users at work, clients asking; every rule checked after every event. Then
 * everything is mended, and the swarm has to come to rest, to answer, and to leave nothing behind. A failing seed says how to see
 * it again.
 */

import { describe, expect, it } from 'vitest';
import { optionsOfSeed } from '../simulation/simulation.ts';
import { runSeeds, simulate } from './run-seeds.ts';
import { canBeOpened, momentOf } from './session-export.ts';

/** Wall time, generous: test machines are shared. */
const TIMEOUT = 400_000;

describe('nothing breaks, and mended swarms come to rest and leave nothing behind', () => {
  it.each([1, 21])('all faults and all commands, 20 seeds from %i', { timeout: TIMEOUT }, (from) => {
    const { troubles, elections, faults, commands, answers } = runSeeds(from, 20);
    expect(troubles).toEqual([]);
    // They were eventful.
    expect(elections).toBeGreaterThan(100);
    expect(faults).toBeGreaterThan(800);
    expect(commands).toBeGreaterThan(400);
    expect(answers).toBeGreaterThan(100);
  });

  it('networks and published ports on bad wires, 35 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, answers } = runSeeds(1, 35, 'network');
    expect(troubles).toEqual([]);
    expect(answers).toBeGreaterThan(300);
  });

  it('services that are updated, scaled and rolled back, 20 seeds', { timeout: TIMEOUT }, () => {
    const { troubles, commands } = runSeeds(1, 20, 'services');
    expect(troubles).toEqual([]);
    expect(commands).toBeGreaterThan(1000);
  });
});

describe('a run', () => {
  it('is a session that leads the page to the same moment', { timeout: TIMEOUT }, () => {
    expect(canBeOpened(momentOf(simulate(optionsOfSeed(2, 'network'))))).toBe(true);
  });

  it('that is long is mended on its way, so that there is a swarm to be tested', { timeout: TIMEOUT }, () => {
    const { steps, violation } = simulate({ seed: 2, minutes: 12, managers: 1, workers: 1 });
    // In this seed no clock goes wrong or is mended by chance.
    expect(steps.filter(({ act }) => act.kind === 'fault' && act.fault.kind === 'clock-mend')).toHaveLength(2);
    expect(violation).toBeNull();
  });

  it('is the same again from its steps alone, without the dice', { timeout: TIMEOUT }, () => {
    const options = optionsOfSeed(4, 'network');
    const drawn = simulate(options);
    const played = simulate(options, drawn.steps);
    expect(played.hash).toBe(drawn.hash);
  });
});
