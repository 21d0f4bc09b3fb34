// @module-tag slow
/**
 * Regression scripts: the steps of runs that once exposed a bug in the engine or in a checker, most of them shrunk to the steps that
 * matter. `npm run simulate` writes such a file for each failure. A bare seed is no regression test, because it stops reaching its bug
 * as soon as a generator draws differently.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkConvergence } from '../invariants/convergence-checker.ts';
import type { Command } from '../simulation/commands.ts';
import { Run, type SimulationOptions } from '../simulation/simulation.ts';
import type { Step } from '../simulation/step.ts';
import { restartAll } from '../simulation/stress/calm-stress.ts';
import { recover } from '../simulation/stress/membership-stress.ts';
import { simulate } from './run-seeds.ts';

interface Script {
  options: SimulationOptions;
  steps: Step[];
}

const folder = new URL('../testdata/failing-seeds/', import.meta.url);

function readScript(name: string): Script {
  return JSON.parse(readFileSync(new URL(name, folder), 'utf8')) as Script;
}

function commandAt(seconds: number, command: Command): Step {
  return { at: seconds * 1e6, act: { kind: 'command', host: 'node1', command } };
}

describe('a regression script violates no invariant', () => {
  it.each(readdirSync(folder))('%s', (name) => {
    const { options, steps } = readScript(name);
    expect(simulate({ setPieces: true, skipsLongWaits: true, ...options }, steps).violation).toBeNull();
  });
});

// A script holds only inputs, so the part of the stress test that expects a leader has to be called.
describe('a leader is elected after a regression script', () => {
  it.each([
    ['restart-beside-a-removed-manager.json', restartAll],
    ['only-electable-member-times-out-last.json', recover],
  ])('%s', (name, conclude) => {
    const { options, steps } = readScript(name);
    const run = new Run(options);
    run.play(steps);
    expect(() => conclude(run.stressContext())).not.toThrow();
  });
});

describe('the checkers', () => {
  it('apply the update config to an update that follows a completed rollback', () => {
    const run = new Run({ seed: 1, minutes: 0, managers: 1, workers: 1 });
    const spec = {
      Name: 'broken',
      TaskTemplate: { ContainerSpec: { Image: 'nosuch/image:1' }, RestartPolicy: { Delay: 1e9, MaxAttempts: 2 } },
      Mode: { Replicated: { Replicas: 3 } },
      UpdateConfig: { Parallelism: 3, Monitor: 1e9 },
      RollbackConfig: { Parallelism: 1, Delay: 3e9, FailureAction: 'continue', Order: 'start-first' },
    } as const;
    const reasons: unknown[] = [];
    run.play([
      commandAt(10, { op: 'service create', wish: { spec, secrets: [], configs: [] } }),
      commandAt(40, { op: 'service update', service: 'broken', change: { kind: 'image', image: 'nginx:1.27' } }),
      commandAt(70, { op: 'service rollback', service: 'broken' }),
    ]);
    run.onEvent(({ kind, data }) => {
      if (kind === 'task.created') reasons.push(data?.reasonCode);
    });
    run.advance(120e6);
    // The tasks of the rollback fail, so the old ones keep running and an update then replaces all three at once.
    const codes = ['rollback', 'rollback', 'rollback', 'update', 'update', 'update'];
    expect(reasons.slice(0, 6)).toEqual(codes.map((code) => ({ code })));
  });

  it.each([
    ['exit', ['sh', '-c', 'sleep 9; exit 1']],
    ['keep running', []],
  ])('accept that rejections of a task that would %s outrun the reaper, as on a real swarm', (_, Command) => {
    const run = new Run({ seed: 1, minutes: 0, managers: 1, workers: 0 });
    const TaskTemplate = {
      ContainerSpec: { Image: 'nginx:1.26', Command },
      RestartPolicy: { Delay: 0 },
      Resources: { Reservations: { NanoCPUs: 64e9 } },
      Networks: [{ Target: 'net' }],
    };
    const spec = { Name: 'large', Mode: { Global: {} }, TaskTemplate };
    run.play([
      commandAt(10, { op: 'network create', name: 'net', options: {} }),
      commandAt(11, { op: 'service create', wish: { spec, secrets: [], configs: [] } }),
    ]);
    run.advance(13_100_000);
    expect(run.history.written).toBeGreaterThan(500);
    // Samples every phase of the restart loop.
    for (let sample = 0; sample < 20; sample++) {
      run.advance(run.cluster.now + 700);
      expect(checkConvergence(run.cluster, run.history)?.message).toBeUndefined();
    }
  });

  it('notice a wrong load balancer while gossip is flooded', () => {
    const { options, steps } = readScript('more-rows-than-gossip-passes-on.json');
    const run = new Run(options);
    run.play(steps);
    run.heal();
    run.onEvent(() => {
      for (const balancers of run.leader()?.network.state.balancers.values() ?? [])
        for (const { destinations } of balancers.values()) if (destinations[0]) destinations[0].weight = 0;
    });
    expect(() => run.settle()).toThrow(/web is not balanced to/);
  });
});
