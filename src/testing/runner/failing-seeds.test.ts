/** Runs that have shown mistakes of the engine or of a rule, as a rule cut down to what it took; `npm run simulate` writes such files. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { unrest } from '../invariants/convergence-checker.ts';
import { Run, type SimulationOptions } from '../simulation/simulation.ts';
import type { Step } from '../simulation/step.ts';
import { runSeeds, simulate } from './run-seeds.ts';

/** A generous wall-clock limit, because test machines are shared. */
const TIMEOUT = 400_000;

const folder = new URL('../testdata/failing-seeds/', import.meta.url);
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

  it('a wrong balancer is noticed while gossip is flooded', { timeout: TIMEOUT }, () => {
    const [, options, steps] = kept.find(([name]) => name === 'more-rows-than-gossip-passes-on.json')!;
    const run = new Run(options);
    run.play(steps);
    run.heal();
    run.onEvent(() => {
      for (const balancers of run.leader()?.network.state.balancers.values() ?? [])
        for (const { destinations } of balancers.values()) if (destinations[0]) destinations[0].weight = 0;
    });
    expect(() => run.settle()).toThrow(/web is not balanced to/);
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
    ['a piece of a log that a power cut has spared', 'roles', 21049],
    ['a restart that a rollback keeps in place of a task that started first', 'failures', 21179],
    ['managers that a full disk could not take', 'crowded', 50087],
    ['many rounds until the one who can win asks first', 'elections', 94773],
  ] as const)('%s', { timeout: TIMEOUT }, (_, profile, seed) => {
    expect(runSeeds(seed, 1, profile).troubles).toEqual([]);
  });
});
