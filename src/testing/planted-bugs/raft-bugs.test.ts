/**
 * Tests of the tests: with a bug planted in the engine the simulation must find it, by the invariant named, within a budget of
 * seeds; on the same seeds it has nothing to say about the true engine.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { simulate as simulateBundled } from '../runner/run-seeds.ts';
import { optionsOfSeed, type SimulationOptions, simulate } from '../simulation/simulation.ts';
import { BUDGET, findBug, plantedBugs } from './find-planted.ts';
import { plant } from './plant-bug.ts';
import { raftBugs } from './raft-bugs.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

const TIMEOUT = 180_000;

describe('a bug planted in Raft is found', () => {
  /** The runs in which bugs were found. */
  const runs = new Map<string, SimulationOptions>();

  it.each(raftBugs.map((bug) => [bug.name, bug] as const))('%s', { timeout: TIMEOUT }, async (_, bug) => {
    const found = await findBug(bug, root, true);
    expect(found, `no violation within ${BUDGET} seeds`).not.toBeNull();
    const { seed, violation } = found!;
    runs.set(`${bug.profile} seed ${seed}`, optionsOfSeed(seed, bug.profile));
    expect(bug.invariants, violation?.message).toContain(violation?.invariant);
  });

  it('and the true engine passes the same seeds', { timeout: TIMEOUT }, () => {
    for (const [name, options] of runs) expect(simulateBundled(options).violation, name).toBeNull();
  });
});

describe('every bug', () => {
  it.each(plantedBugs.map((bug) => [bug.name, bug] as const))('has its place in the engine: %s', (_, bug) => {
    for (const place of [bug, ...(bug.also ?? [])])
      expect(() => plant(readFileSync(`${root}/${place.file}`, 'utf8'), place)).not.toThrow();
    expect(plantedBugs.filter(({ name }) => name === bug.name)).toHaveLength(1);
  });
});

describe('planting', () => {
  const change = { file: 'a.ts', find: 'x > 1', replace: 'x > 0' };

  it('changes the one place', () => {
    expect(plant('if (x > 1) y();', change)).toBe('if (x > 0) y();');
  });

  it.each(['if (x > 2) y();', 'if (x > 1 || x > 10) y();'])(
    'throws if the place is not there exactly once: %s',
    (code) => {
      expect(() => plant(code, change)).toThrow('a.ts has');
    },
  );

  it('is true to the engine where nothing is changed', { timeout: TIMEOUT }, () => {
    expect(simulateBundled(optionsOfSeed(1)).hash).toBe(simulate(optionsOfSeed(1)).hash);
  });
});
