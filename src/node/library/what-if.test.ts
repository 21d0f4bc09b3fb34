// @module-tag slow
import { describe, expect, test } from 'vitest';
import { differencesOf } from '../../diagnosis/what-if/differences.ts';
import { median } from '../../lib/statistics.ts';
import type { Run } from '../../protocol/what-if.ts';
import { createSwarm, type Swarm, type WhatIfResult } from './index.ts';

type Variant = WhatIfResult['variants'][number];

const QUICK = 'docker swarm update --dispatcher-heartbeat 1s';

const medianOf = ({ runs }: Variant, measure: keyof Variant['runs'][number]): number =>
  median(runs.map((run) => run[measure] ?? Number.POSITIVE_INFINITY));

const asRuns = ({ runs }: Variant) => ({ runs: runs.map((figures) => ({ figures }) as Run) });

async function afterLossOf(...nodes: string[]): Promise<Swarm> {
  const swarm = await createSwarm();
  for (const node of nodes) await swarm.fault('power-off', node);
  await swarm.time.advance(5);
  return swarm;
}

test('the medians are within 1 s of the ranges that Docker 28.5.2 gave for a cut cable', async () => {
  const swarm = await createSwarm({ start: '1+2' });
  await swarm.run('node1', 'docker service create --name web --replicas 2 --constraint node.role==worker nginx');
  await swarm.fault('cable-cut', 'node2');
  const changes = { quick: [QUICK], eager: ['docker service update --restart-delay 0s web'] };
  const { variants } = await swarm.whatIf({ changes, runs: 21 });
  const real = {
    unchanged: { noticed: [10, 15.9], recovered: [15.5, 21.4] },
    quick: { noticed: [2, 3.5], recovered: [7.7, 9.2] },
    eager: { noticed: [10.8, 12.3], recovered: [11.6, 13.3] },
  } as const;
  expect(variants.map(({ name }) => name)).toEqual(Object.keys(real));
  for (const variant of variants)
    for (const measure of ['noticed', 'recovered'] as const) {
      const [least, most] = real[variant.name as keyof typeof real][measure];
      expect(medianOf(variant, measure), `${variant.name} ${measure}`).toBeGreaterThanOrEqual(least - 1);
      expect(medianOf(variant, measure), `${variant.name} ${measure}`).toBeLessThanOrEqual(most + 1);
    }
  // Copies that shared the heartbeat's phase would hide the luck.
  const noticed = variants[0]!.runs.map((run) => run.noticed!);
  expect(Math.max(...noticed) - Math.min(...noticed)).toBeGreaterThan(3.5);
  expect(Object.keys(variants[0]!.runs[0]!)).toEqual(['noticed', 'recovered']);
});

test('the same call gives the same result, and leaves the swarm as it would have been', async () => {
  const [asked, control] = [await afterLossOf('node5'), await afterLossOf('node5')];
  const options = { changes: { quick: [QUICK] }, runs: 3 };
  const first = await asked.whatIf(options);
  for (const swarm of [asked, control]) await swarm.time.advance(30);
  expect(await asked.snapshot()).toEqual(await control.snapshot());
  expect(await asked.whatIf(options)).toEqual(first);
  expect(await control.whatIf(options)).toEqual(first);
});

test('two faults at once are one action, and a loss of the quorum never ends', async () => {
  const swarm = await afterLossOf('node1', 'node2');
  const changes = { four: ['docker node promote node4'], five: ['docker node promote node4 node5'] };
  const [three, four, five] = (await swarm.whatIf({ changes, runs: 2 })).variants;
  const never = { noticed: null, leaderless: null, recovered: null, harms: ['never-recovers'] };
  expect([...three!.runs, ...four!.runs]).toEqual([never, never, never, never]);
  expect(medianOf(five!, 'leaderless')).toBeLessThan(40);
});

test.each([
  [10, true],
  [70, false],
])('a worker that fails %d s after the leader is repeated with it: %s', async (seconds, isWithLeader) => {
  const swarm = await createSwarm();
  await swarm.fault('power-off', 'node1');
  await swarm.time.advance(seconds);
  await swarm.fault('power-off', 'node4');
  const [{ runs }] = (await swarm.whatIf({ changes: {}, runs: 1 })).variants;
  expect('leaderless' in runs[0]).toBe(isWithLeader);
});

test('a repeated update keeps the change', async () => {
  const swarm = await createSwarm();
  await swarm.run('node1', 'docker service scale web=1');
  await swarm.traffic(10, 'node2:80');
  await swarm.run('node1', 'docker service update --image nginx:1.27 web');
  const changes = {
    overlap: ['docker service update --update-order start-first web'],
    more: ['docker service scale web=3'],
  };
  const [unchanged, overlap, more] = (await swarm.whatIf({ changes, runs: 3 })).variants;
  expect(medianOf(unchanged!, 'failedRequests')).toBeGreaterThan(10);
  expect(medianOf(overlap!, 'failedRequests')).toBe(0);
  expect(medianOf(more!, 'recovered')).toBeGreaterThan(medianOf(unchanged!, 'recovered'));
});

test('a killed container is found again after a change has replaced it, and a long delay is waited for', async () => {
  const swarm = await createSwarm();
  await swarm.run('node4', 'docker kill $(docker ps -q)');
  const { variants, notes } = await swarm.whatIf({
    changes: { late: ['docker service update --restart-delay 2m web'] },
    runs: 1,
  });
  expect(variants.map((variant) => Math.floor(medianOf(variant, 'recovered')))).toEqual([5, 120]);
  expect(notes).toEqual([]);
});

test('a change that moves the tasks out of the way says so', async () => {
  const swarm = await afterLossOf('node5');
  const { notes } = await swarm.whatIf({
    changes: { away: ['docker node update --availability drain node5'] },
    runs: 2,
  });
  expect(notes).toEqual(['The change moved web away from the fault in 2 of 2 runs.']);
});

test('a change that replaces a task by the way leaves it where the fault hits it', async () => {
  const swarm = await createSwarm();
  await swarm.run('node1', 'docker service create --name db redis');
  await swarm.fault(
    'power-off',
    (await swarm.snapshot()).tasks.find(({ serviceName }) => serviceName === 'db')!.machine!,
  );
  const { notes } = await swarm.whatIf({ changes: { other: ['docker service update --env-add A=1 db'] }, runs: 1 });
  expect(notes).toEqual([]);
});

test('a slow change gathers no more data to lose', async () => {
  const swarm = await createSwarm({ start: 'voting-app' });
  await swarm.visitors(true);
  const { tasks } = await swarm.waitFor('converged');
  await swarm.fault('power-off', tasks.find(({ serviceName }) => serviceName.endsWith('db'))!.machine!);
  const [unchanged, later] = (await swarm.whatIf({ changes: { later: ['sleep 60'] }, runs: 1 })).variants;
  expect(medianOf(unchanged!, 'lostData')).toBeGreaterThan(20);
  expect(Math.abs(medianOf(later!, 'lostData') - medianOf(unchanged!, 'lostData'))).toBeLessThan(12);
});

test('none of five changes without an effect is called a difference', async () => {
  const idle = [
    'true',
    'docker node update --label-add a=b node3',
    'docker service update --label-add a=b web',
    'sleep 7',
  ];
  const changes = Object.fromEntries(
    [...idle, 'docker swarm update --task-history-limit 9'].map((line) => [line, [line]]),
  );
  const swarm = await createSwarm({ seed: 0 });
  await swarm.traffic(2, 'node3:80');
  await swarm.fault('power-off', 'node5');
  const [unchanged, ...others] = (await swarm.whatIf({ changes, runs: 20 })).variants.map(asRuns);
  expect(others.flatMap((other) => differencesOf(unchanged!, other))).toEqual([]);
});

describe('refuses', async () => {
  const swarm = await afterLossOf('node5');

  test.each([
    [{ runs: 1e6 }, 'runs must be a whole number from 1 to 500'],
    [{ runs: 0 }, 'runs must be a whole number'],
    [{ run: 5 }, 'unknown option "run"'],
    [{ changes: [QUICK] }, 'changes must be an object'],
    [{ changes: { quick: QUICK } }, 'must be a list of commands'],
    [{ changes: Object.fromEntries(Array.from({ length: 50 }, (_, i) => [i, []])) }, 'at most 7 changes'],
    [{ changes: { typo: ['docker service scale wbe=2'] } }, /"typo" failed: docker service scale wbe=2\n.*wbe/],
    [{ changes: { huge: ['docker service scale web=100000'] } }, 'too large'],
    [{ changes: { fault: ['!power-of node1'] } }, 'there is no fault named'],
  ])('%j', async (options, message) => {
    await expect(swarm.whatIf(options as never)).rejects.toThrow(message);
  });

  test('a swarm in which nothing has been done', async () => {
    const idle = await createSwarm();
    await idle.run('node1', 'docker node ls');
    await expect(idle.whatIf()).rejects.toThrow('There is no action to repeat');
  });
});
