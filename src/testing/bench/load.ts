/** Measures a service whose requests take CPU time, and what the CPU model costs a cluster that does not use it. */
import type { Browser } from '@playwright/test';
import { createSwarm } from '../../node/library/index.ts';
import { openPage, withBuiltPage } from './browser.ts';
import { compareLibraries, type Workload } from './busy-clusters.ts';
import type { Measurement, Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const RUNS = 5;
const PER_SECOND = 200;
/** The last commit without the CPU model. */
const WITHOUT_MODEL = 'd49bbfff';
/** Five nodes have ten cores, so the tasks can answer 250 requests a second, or 167. */
const COSTS = { 'keeping up': '40ms', overloaded: '60ms' };

const setup = (cost: string): string => `docker service update --replicas 20 --label-add swarmscope.cpu=${cost} web`;

const FREE: readonly Workload[] = ['first-swarm', 'microservices'].map((start) => ({
  start,
  cause: { perSecond: 100, target: 'node1:80/' },
  seconds: 120,
  rows: [{ what: `100 a second without a cost, to ${WITHOUT_MODEL}`, unit: 's' }],
}));

export const load: Section = {
  name: 'load',
  title: `${PER_SECOND} requests a second on 20 tasks with a CPU cost`,
  async *run() {
    for (const [state, cost] of Object.entries(COSTS)) yield await inLibrary(state, cost);
    yield await waitingAfterTenMinutes();
    yield* await withBuiltPage(async (chrome, address) => [await inPage(chrome, address)]);
    yield* compareLibraries({ commit: WITHOUT_MODEL, pairs: 9, aim: targets.withoutCostsRatio }, FREE);
  },
};

async function loaded(cost: string): ReturnType<typeof createSwarm> {
  const swarm = await createSwarm({ start: 'first-swarm' });
  const { exit, stderr } = await swarm.run('node1', setup(cost));
  if (exit !== 0) throw new Error(stderr);
  await swarm.traffic(PER_SECOND, 'node1:80');
  return swarm;
}

async function inLibrary(state: string, cost: string): Promise<Measurement> {
  const swarm = await loaded(cost);
  const values: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const { virtualSeconds, wallSeconds } = await swarm.time.advance(60);
    values.push(virtualSeconds / wallSeconds);
  }
  return { what: `the library, ${state}`, unit: 'x real time', values, better: 'more', aim: targets.withCosts };
}

/** Twice the capacity fills every queue within the first minute. */
async function waitingAfterTenMinutes(): Promise<Measurement> {
  const swarm = await loaded('100ms');
  const waiting: number[] = [];
  for (const seconds of [60, 540]) {
    await swarm.time.advance(seconds);
    const { taskLoads = [] } = await swarm.snapshot();
    waiting.push(taskLoads.reduce((sum, task) => sum + task.waiting, 0));
  }
  const [first = 0, last = 0] = waiting;
  const what = 'waiting after ten minutes at twice the capacity';
  return { what, unit: 'requests', values: [last], better: 'less', aim: first };
}

async function inPage(chrome: Browser, address: string): Promise<Measurement> {
  const page = await openPage(chrome, `${address}?start=first-swarm&paused`);
  await page.evaluate(
    async ([command, perSecond]) => {
      const { run, time, traffic } = window.swarmscope;
      await run('node1', command);
      await traffic(perSecond, 'node1:80');
      await time.advance(20);
      await time.play();
    },
    [setup(COSTS.overloaded), PER_SECOND] as const,
  );
  const clocks = (): Promise<readonly [number, number]> =>
    page.evaluate(() => [window.swarmscope.time.now(), performance.now() / 1000] as const);
  const values: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const before = await clocks();
    await page.waitForTimeout(8000);
    const after = await clocks();
    values.push((after[0] - before[0]) / (after[1] - before[1]));
  }
  return { what: 'the page, overloaded', unit: 'x real time', values, better: 'more', aim: targets.realTime * 0.98 };
}
