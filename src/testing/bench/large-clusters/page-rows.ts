/// <reference lib="dom" />
/** The targets for large clusters that are measured on the built page. */
import { execFileSync } from 'node:child_process';
import type { Browser, Page } from '@playwright/test';
import { frameTimes, VIEWPORT } from '../browser.ts';
import { type Measurement, median } from '../measurement.ts';
import { largeClusterTargets as targets } from '../reference-figures.ts';
import { goingBackAim } from './library-rows.ts';
import type { Target, TimeBudget } from './time-limits.ts';

const RUNS = 3;
const LARGEST = '1000x30000';
const LARGEST_MIXED = '1000x10000-mixed';
const RESTING_SECONDS = 2;
/** Long enough to include a checkpoint in most recordings. */
const MIXED_SECONDS = 12;
/** One recording covers the whole failure: missed heartbeats, the restart delay and the new tasks. */
const FAILURE_SECONDS = 24;
const ADVANCE_SECONDS = 20;
const MEMORY_HOURS = 4;

export interface Bench {
  chrome: Browser;
  address: string;
  budget: TimeBudget;
}

export async function* firstPictureRows(bench: Bench): AsyncGenerator<Measurement> {
  const { budget } = bench;
  const visits = async (size: string, runs = RUNS): Promise<number[]> => {
    const times: number[] = [];
    for (let run = 0; run < runs; run++) times.push((await visit(bench, size)).firstPicture);
    return times;
  };
  const baseline: Target = { what: 'First picture, 5x50', unit: 'ms', better: 'less', beside: 'was 1,200 ms' };
  // The first visit also starts Chromium's processes.
  const [small] = await budget.measure(15, [baseline], async () => [(await visits('5x50', RUNS + 1)).slice(1)]);
  yield small!;
  for (const [size, aim, limit] of [
    ['200x5000', targets.firstPictureOf200, 20],
    [LARGEST, targets.firstPictureOf1000, 40],
  ] as const) {
    const rows: Target[] = [
      { what: `First picture, ${size}`, unit: 'ms', better: 'less' },
      { what: `First picture, ${size}, relative to 5x50`, unit: 'times', better: 'less', aim },
    ];
    yield* await budget.measure(limit, rows, async () => {
      const times = await visits(size);
      return [times, small!.values.length > 0 ? times.map((time) => time / median(small!.values)) : []];
    });
  }
}

/** Continues on the page that `firstPictureRows` has left open, if it is ready. */
export async function* runningRows(bench: Bench): AsyncGenerator<Measurement> {
  const { budget } = bench;
  let page = openPages.get(LARGEST);
  async function* measure(limit: number, rows: Target[], step: (page: Page) => Promise<number[][]>) {
    const measurements = await budget.measure(page ? limit : limit + 15, rows, async () => {
      page ??= (await visit(bench, LARGEST)).page;
      return step(page);
    });
    // A page on which a step has failed may still be busy with it.
    if (measurements.some(({ values }) => values.length === 0)) page = undefined;
    yield* measurements;
  }
  yield* measure(15, playingRows('at rest'), async (page) => {
    const recordings: number[][] = [];
    // The first recording is a warm-up, during which the rest of the page loads.
    for (let run = 0; run <= RUNS; run++) recordings.push(await play(page, RESTING_SECONDS));
    return [0, 1].map((row) => recordings.slice(1).map((recording) => recording[row]!));
  });
  const advance: Target = { what: `time.advance, ${LARGEST}`, unit: 'times', better: 'more', aim: targets.advanceRate };
  yield* measure(15, [advance], async (page) => [await page.evaluate(advanceRates, [RUNS, ADVANCE_SECONDS] as const)]);
  const fault: Target = {
    what: `Fault to screen, ${LARGEST}`,
    unit: 'ms',
    better: 'less',
    aim: targets.faultMilliseconds,
  };
  yield* measure(10, [fault], async (page) => [await page.evaluate(faultTimes, RUNS)]);
  const answered: Target = { what: 'Requests answered meanwhile', unit: '%', better: 'none' };
  yield* measure(45, [...playingRows('100 requests/s, 10 nodes killed'), answered], async (page) => {
    await page.evaluate(startTrafficAndKillNodes);
    const recording = await play(page, FAILURE_SECONDS);
    return [...recording, await page.evaluate(answeredPercent)].map((value) => [value]);
  });
}

/** The page opens with its default clients, which send requests to every published port. */
export async function mixedRows(bench: Bench): Promise<Measurement[]> {
  const goingBack = `Going back 30 s until painted, ${LARGEST_MIXED}`;
  const rows: Target[] = [
    { what: `First picture, ${LARGEST_MIXED}`, unit: 'ms', better: 'less' },
    ...playingRows('default clients', LARGEST_MIXED),
    { what: goingBack, unit: 'ms', better: 'less' },
    { what: `Memory of the tab, ${LARGEST_MIXED}`, unit: 'MB', better: 'less', aim: targets.mixedMegabytes },
  ];
  const measured = await bench.budget.measure(100, rows, async () => {
    const { page, firstPicture } = await visit(bench, LARGEST_MIXED);
    // A warm-up, during which the rest of the page loads.
    await play(page, RESTING_SECONDS);
    const recordings: number[][] = [];
    for (let run = 0; run < RUNS; run++) recordings.push(await play(page, MIXED_SECONDS));
    const back = await page.evaluate(goingBackTimes, RUNS);
    const playing = [0, 1].map((row) => recordings.map((recording) => recording[row]!));
    return [[firstPicture], ...playing, back, [await tabMegabytes(bench.chrome, page)]];
  });
  return measured.map((row) => (row.what === goingBack ? { ...row, aim: goingBackAim(measured[0]!) } : row));
}

export function memoryRows(bench: Bench): Promise<Measurement[]> {
  const what = 'Memory of the tab, 50x1000';
  const rows: Target[] = [
    { what: `${what}, highest of ${MEMORY_HOURS} hours`, unit: 'MB', better: 'less', aim: targets.tabMegabytes },
    {
      what: `${what}, hour ${MEMORY_HOURS} relative to hour 1`,
      unit: 'times',
      better: 'less',
      aim: targets.memoryGrowth,
    },
  ];
  return bench.budget.measure(45, rows, async () => {
    const { page } = await visit(bench, '50x1000');
    const hours: number[] = [];
    for (let hour = 0; hour < MEMORY_HOURS; hour++) {
      await page.evaluate(advanceRates, [1, 3600] as const);
      hours.push(await tabMegabytes(bench.chrome, page));
    }
    return [[Math.max(...hours)], [hours.at(-1)! / hours[0]!]];
  });
}

/** The page that is open and has painted, by its size. */
const openPages = new Map<string, Page>();

async function closePages(chrome: Browser): Promise<void> {
  openPages.clear();
  await Promise.all(chrome.contexts().map((context) => context.close()));
}

/** Opens a size as the only page, with an empty cache. Automatic speed changes are off, so that time plays at speed 1. */
export async function visit(
  { chrome, address }: Omit<Bench, 'budget'>,
  size: string,
): Promise<{ page: Page; firstPicture: number }> {
  await closePages(chrome);
  const page = await chrome.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
  page.setDefaultTimeout(0);
  await page.addInitScript(() => localStorage.setItem('swarmscope.pace-off', 'elections scheduling packets waiting'));
  await page.goto(`${address}?start=${size}`, { waitUntil: 'commit' });
  await page.waitForFunction(() => window.swarmscope !== undefined);
  const firstPicture = await page.evaluate(() => window.swarmscope.ready.then(() => performance.now()));
  openPages.set(size, page);
  return { page, firstPicture };
}

function playingRows(situation: string, size = LARGEST): Target[] {
  const what = `Playing ${size}, ${situation}`;
  return [
    { what: `${what}: virtual time`, unit: 's per s', better: 'more', aim: targets.realTime },
    { what: `${what}: frames`, unit: 'per s', better: 'more', aim: targets.framesPerSecond },
  ];
}

/** Plays at speed 1. Returns the virtual seconds and the frames per second. */
async function play(page: Page, seconds: number): Promise<number[]> {
  const clocks = () => page.evaluate(() => ({ virtual: window.swarmscope.time.now(), wall: performance.now() / 1000 }));
  await page.evaluate(() => window.swarmscope.time.play());
  const before = await clocks();
  const times = await page.evaluate(frameTimes, seconds);
  const after = await clocks();
  return [
    (after.virtual - before.virtual) / (after.wall - before.wall),
    (1000 * times.length) / times.reduce((sum, time) => sum + time, 0),
  ];
}

/** Runs in the page. Returns the virtual seconds per second of each run. */
export async function advanceRates([runs, seconds]: readonly [number, number]): Promise<number[]> {
  const { time } = window.swarmscope;
  await time.pause();
  const rates: number[] = [];
  for (let run = 0; run < runs; run++) {
    const begin = performance.now();
    await time.advance(seconds);
    rates.push((1000 * seconds) / (performance.now() - begin));
  }
  return rates;
}

/** Runs in the page. It ends in the past, so that the tab holds two states of the cluster. */
async function goingBackTimes(runs: number): Promise<number[]> {
  const { painted, time } = window.swarmscope;
  await time.pause();
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    const now = await time.look('now');
    await painted();
    const begin = performance.now();
    await time.look(now - 30);
    await painted();
    times.push(performance.now() - begin);
  }
  return times;
}

/** Runs in the page: powers off one worker per run, and waits until that is painted. */
async function faultTimes(runs: number): Promise<number[]> {
  const { fault, painted, time } = window.swarmscope;
  await time.pause();
  await painted();
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    const begin = performance.now();
    await fault('power-off', `node${500 + run}`);
    await painted();
    times.push(performance.now() - begin);
  }
  return times;
}

/** Runs in the page. The scenario's service publishes no port, so the requests go to a second one. */
async function startTrafficAndKillNodes(): Promise<void> {
  const { fault, painted, run, time, traffic } = window.swarmscope;
  await time.pause();
  await run('node1', 'docker service create -d --name front --replicas 10 -p 80:80 nginx:1.26');
  await time.advance(30);
  await traffic(100, ...Array.from({ length: 10 }, (_, index) => `node${10 + index}:80`));
  for (let node = 900; node < 910; node++) await fault('power-off', `node${node}`);
  await painted();
}

/** Runs in the page. */
async function answeredPercent(): Promise<number> {
  const [load] = (await window.swarmscope.snapshot()).network!.loads;
  return (100 * load!.answered) / load!.sent;
}

/** Returns the resident memory of the page's process, which includes its worker, after a garbage collection. */
async function tabMegabytes(chrome: Browser, page: Page): Promise<number> {
  await Promise.all([page.evaluate('gc()'), ...page.workers().map((worker) => worker.evaluate('gc()'))]);
  const session = await chrome.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  // Chromium may keep an empty renderer in reserve.
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const kibibytes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join(',')], { encoding: 'utf8' });
  return (Math.max(...kibibytes.trim().split(/\s+/).map(Number)) * 1024) / 1e6;
}
