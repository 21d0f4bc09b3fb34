/**
 * Seeded lives of whole swarms: crashes, cuts and loss, users at work, clients asking; every rule checked after every event. Then
 * everything is mended, and the swarm has to come to rest, to answer, and to leave nothing behind. A failing seed says how to see
 * it again.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { unrest } from './checkers/rest-checker.ts';
import { canBeOpened, momentOf } from './simulation/moment.ts';
import { runSeeds, simulate } from './simulation/run-seeds.ts';
import type { Step } from './simulation/step.ts';
import { optionsOfSeed, Run, type SimulationOptions } from './simulation.ts';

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

  it.each([1, 36])('networks and published ports on bad wires, 35 seeds from %i', { timeout: TIMEOUT }, (from) => {
    const { troubles, answers } = runSeeds(from, 35, 'network');
    expect(troubles).toEqual([]);
    expect(answers).toBeGreaterThan(300);
  });
});

/** Runs that have shown mistakes of the engine or of a rule, cut down to what it took; `npm run simulate` writes such files for failing seeds. */
const folder = new URL('./testdata/failing-seeds/', import.meta.url);
const kept = readdirSync(folder).map((name) => {
  const { options, steps } = JSON.parse(readFileSync(new URL(name, folder), 'utf8')) as Kept;
  return [name, options, steps] as const;
});

interface Kept {
  options: SimulationOptions;
  steps: Step[];
}

describe('what has failed once does not fail again', () => {
  it.each(kept)('%s', { timeout: TIMEOUT }, (_, options, steps) => {
    expect(simulate({ ...options, setPieces: true }, steps).violation).toBeNull();
  });

  it.each([
    ['that would end', ['sh', '-c', 'sleep 9; exit 1']],
    ['that would go on', []],
  ])('a task %s is rejected again and again and outruns the reaper, as on a real swarm', (_, Command) => {
    const run = new Run({ seed: 1, minutes: 0, managers: 1, workers: 0 });
    const TaskTemplate = {
      ContainerSpec: { Image: 'nginx:1.26', Command },
      RestartPolicy: { Delay: 0 },
      Resources: { Reservations: { NanoCPUs: 64e9 } },
      Networks: [{ Target: 'net' }],
    };
    const wish = { spec: { Name: 'large', Mode: { Global: {} }, TaskTemplate }, secrets: [], configs: [] };
    run.play([
      {
        at: 10e6,
        act: { kind: 'command', host: 'node1', command: { op: 'network create', name: 'net', options: {} } },
      },
      { at: 11e6, act: { kind: 'command', host: 'node1', command: { op: 'service create', wish } } },
    ]);
    run.advance(13_100_000);
    expect(run.history.written).toBeGreaterThan(500);
    // Whichever step of the loop is looked at.
    for (let look = 0; look < 20; look++) {
      run.advance(run.cluster.now + 700);
      expect(unrest(run.cluster, run.history)?.message).toBeUndefined();
    }
  });

  // Kept as seeds, not as scripts: a storm has thousands of steps.
  it.each([
    ['a log cut off behind entries that were written', 'races', 12473],
    ['an answer that waits for the disk while its asker is removed', 'races', 12638],
    ['a leader cut off before the first look', 'elections', 13263],
    ['failures that count without a history', 'settings', 13405],
    ['a disaster beside a manager that was removed unawares', 'roles', 13646],
    ['named resources that a node has lost take none of its others', 'settings', 20093],
    ['a wait for a task that got its node later', 'settings', 20192],
    ['a task kept in place of one that is reaped at once', 'settings', 20324],
  ] as const)('%s', { timeout: TIMEOUT }, (_, profile, seed) => {
    expect(runSeeds(seed, 1, profile).troubles).toEqual([]);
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
