// @module-tag medium
/**
 * Simulates whole swarms by seed under crashes, partitions, packet loss, commands and traffic, and checks every
 * invariant after every event. Then all faults are cleared, and the swarm must converge, answer requests and leave
 * nothing behind. A failing seed prints the command that reproduces it.
 */

import { describe, expect, it } from 'vitest';
import { longUnless } from '../fixtures/sample.ts';
import { optionsOfSeed, PROFILES } from '../simulation/simulation.ts';
import { runSeeds, simulate } from './run-seeds.ts';
import { canBeOpened, sessionOf } from './session-export.ts';

/** A generous wall-clock limit, because test machines are shared. */
const TIMEOUT = 400_000;

describe.each(PROFILES)('the profile %s', (profile) => {
  const holds = (seed) => expect(runSeeds(seed, 1, profile).failures).toEqual([]);
  it('violates no invariant with seed 1', longUnless(['mixed', 'network', 'by-hand'].includes(profile)), () =>
    holds(1),
  );
  it('violates no invariant with seed 2', { tags: ['long'] }, () => holds(2));
});

describe('invariants hold, and healed swarms converge and leave nothing behind', { tags: ['long'] }, () => {
  it.each([1, 21])('all faults and all commands, 20 seeds from %i', { timeout: TIMEOUT }, (from) => {
    const { failures, elections, faults, commands, answers } = runSeeds(from, 20);
    expect(failures).toEqual([]);
    // Make sure that the runs exercised something.
    expect(elections).toBeGreaterThan(100);
    expect(faults).toBeGreaterThan(800);
    expect(commands).toBeGreaterThan(400);
    expect(answers).toBeGreaterThan(100);
  });

  it('networks and published ports over bad links, 35 seeds', { timeout: TIMEOUT }, () => {
    const { failures, answers } = runSeeds(1, 35, 'network');
    expect(failures).toEqual([]);
    expect(answers).toBeGreaterThan(300);
  });

  it('services that are updated, scaled and rolled back, 20 seeds', { timeout: TIMEOUT }, () => {
    const { failures, commands } = runSeeds(1, 20, 'services');
    expect(failures).toEqual([]);
    expect(commands).toBeGreaterThan(1000);
  });
});

describe('a run', () => {
  it('exports a session that the page can open', () => {
    expect(canBeOpened(sessionOf(simulate({ seed: 2, minutes: 1, managers: 1, workers: 1 })))).toBe(true);
  });

  it('exports a session that replays to the same state in the page', { tags: ['long'] }, () => {
    expect(canBeOpened(sessionOf(simulate(optionsOfSeed(2, 'network'))))).toBe(true);
  });

  it('is healed periodically if it is long, so that the swarm stays testable', { timeout: TIMEOUT }, () => {
    const { steps, violation } = simulate({ seed: 2, minutes: 12, managers: 1, workers: 1 });
    // This seed draws no clock fault or clock repair at random.
    expect(steps.filter(({ act }) => act.kind === 'fault' && act.fault.kind === 'clock-mend')).toHaveLength(2);
    expect(violation).toBeNull();
  });

  it('replays identically from its steps alone', { timeout: TIMEOUT }, () => {
    const options = optionsOfSeed(4, 'network');
    const drawn = simulate(options);
    const played = simulate(options, drawn.steps);
    expect(played.hash).toBe(drawn.hash);
  });
});
