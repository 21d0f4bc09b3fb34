/// <reference lib="dom" />
/**
 * Measures the frame cost of the served page with messages in flight. It builds the page into its own folder, serves it
 * statically and drives a Chromium without a GPU.
 */
import { dirname, join, resolve } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { build, preview } from 'vite';
import { findChromium } from '../../tooling/chromium.mjs';
import { type Measurement, median, quantile, type Section } from './measurement.ts';
import { references, targets } from './reference-figures.ts';

/** The part of `window.swarmscope` that this benchmark uses. */
interface ScriptingApi {
  ready: Promise<void>;
  painted(): Promise<void>;
  time: {
    pause(): Promise<void>;
    play(): Promise<void>;
    speed(rate: number): Promise<void>;
    advance(seconds: number): Promise<unknown>;
    now(): number;
    look(moment: number | 'now'): Promise<number>;
  };
  fault(kind: string, host: string, ...rest: unknown[]): Promise<unknown>;
  share(): Promise<{ address: string }>;
  run(host: string, command: string): Promise<unknown>;
  traffic(perSecond: number, ...targets: string[]): Promise<number>;
  request(host: string, method: string, path: string, body?: unknown): Promise<{ status: number; body: unknown }>;
  snapshot(): Promise<{
    messages: unknown[];
    machines: { name: string; role: string | null }[];
    quorum: { leader: string | null } | null;
    network?: { loads: readonly { sent: number; answered: number }[] };
  }>;
}

declare global {
  interface Window {
    swarmscope: ScriptingApi;
  }
}

const RECORDINGS = 3;
const RECORDING_SECONDS = 10;
/** A frame is on time within this many milliseconds: the display's 16.7 plus clock jitter. */
const IN_TIME = 17;
export const VIEWPORT = { width: 1366, height: 650 };
/**
 * With this latency between workers and managers, updating 1,000 tasks 100 at a time keeps about 200 messages in
 * flight.
 */
const FAR = { delayMs: 1400, jitterMs: 280 };
const PARALLELISM = 100;

export const browser: Section = {
  name: 'browser',
  title: 'Larger clusters in Chromium (1366x650, no GPU)',
  run: () =>
    withBuiltPage(async (chrome, address) => [
      ...(await aimed(frames(chrome, `${address}?start=5%2B5`, '5 managers, 5 workers, speed 1'))),
      ...(await frames(chrome, `${address}?start=5%2B5`, '5 managers, 5 workers, speed 1/100', 0.01)),
      ...(await crowd(chrome, `${address}?start=50x1000`)),
      ...(await traffic(chrome, `${address}?start=50x100`)),
    ]),
};

export async function withBuiltPage(
  measure: (chrome: Browser, address: string, outDir: string) => Promise<Measurement[]>,
): Promise<Measurement[]> {
  const { chrome, address, outDir, close } = await serveBuiltPage();
  try {
    return await measure(chrome, address, outDir);
  } finally {
    await close();
  }
}

export const projectRoot = (): string => resolve(dirname(process.argv[1]!), '../../..');

interface ServedPage {
  chrome: Browser;
  address: string;
  outDir: string;
  close(): Promise<void>;
}

let built: Promise<unknown> | undefined;

/** Builds and serves the page, and starts a Chromium with these further flags. */
export async function serveBuiltPage(flags: readonly string[] = []): Promise<ServedPage> {
  const root = projectRoot();
  const outDir = join(root, 'node_modules', '.cache', 'swarmscope', 'bench-page');
  built ??= build({ root, logLevel: 'error', build: { outDir, emptyOutDir: true } });
  await built;
  const server = await preview({ root, logLevel: 'error', build: { outDir }, preview: { port: 4190 } });
  const address = server.resolvedUrls!.local[0]!;
  const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run', ...flags];
  const chrome = await chromium.launch({ executablePath: await findChromium(), args });
  const close = async (): Promise<void> => {
    await chrome.close();
    await server.close();
  };
  return { chrome, address, outDir, close };
}

/** Opens the page and waits for its first complete paint. */
export async function openPage(chrome: Browser, address: string): Promise<Page> {
  const page = await chrome.newPage({ viewport: VIEWPORT });
  await page.goto(address);
  await page.waitForFunction(() => window.swarmscope !== undefined);
  await page.evaluate(() => window.swarmscope.ready);
  return page;
}

/** Plays a scenario and measures its frames. */
async function frames(chrome: Browser, address: string, what: string, speed = 1): Promise<Measurement[]> {
  const page = await openPage(chrome, address);
  await page.evaluate(async (rate) => {
    await window.swarmscope.time.speed(rate);
    await window.swarmscope.time.play();
  }, speed);
  const measurements = await recordings(page, what);
  await page.close();
  return measurements;
}

/** Adds the targets for frame rate and main thread time. */
async function aimed(
  measuring: Promise<Measurement[]>,
  mainThread: number = targets.mainThreadMillisecondsPerSecond,
): Promise<Measurement[]> {
  const measurements = await measuring;
  const [rate, work] = [measurements[0]!, measurements.at(-1)!];
  Object.assign(rate, { aim: targets.framesPerSecond, beside: references.frames });
  Object.assign(work, { aim: mainThread, beside: references.mainThread });
  return measurements;
}

/** 50 machines with 1,000 tasks that are being replaced, over links so slow that some 200 messages are in flight. */
async function crowd(chrome: Browser, address: string): Promise<Measurement[]> {
  const page = await openPage(chrome, address);
  await page.evaluate(moveWorkersAway, FAR);
  const inFlight: number[] = [];
  const measurements = await recordings(page, '50 machines, 1,000 tasks', async () => {
    inFlight.push(await page.evaluate(replaceTasks, PARALLELISM));
  });
  await page.close();
  const inTime = measurements.find(({ what }) => what.endsWith('in time'))!;
  Object.assign(inTime, { aim: targets.framesInTimePercent, beside: references.framesOfMany });
  const what = '50 machines, 1,000 tasks: messages in flight';
  return [{ what, unit: '', values: inFlight, better: 'none' }, ...measurements];
}

/** 1,000 requests per second to the published port of 50 machines, answered by 100 tasks. */
async function traffic(chrome: Browser, address: string): Promise<Measurement[]> {
  const page = await openPage(chrome, address);
  await page.evaluate(async (perSecond) => {
    const { run, snapshot, time, traffic } = window.swarmscope;
    await time.pause();
    await run('node1', 'docker service update -d --publish-add 80:80 --update-parallelism 0 $(docker service ls -q)');
    await time.advance(60);
    await traffic(perSecond, ...(await snapshot()).machines.map(({ name }) => name));
    await time.speed(1);
    await time.play();
  }, REQUESTS);
  const rates: number[] = [];
  let begun = { virtual: 0, wall: 0 };
  const now = async () => ({
    virtual: await page.evaluate(() => window.swarmscope.time.now()),
    wall: performance.now(),
  });
  const noteRate = async () => {
    const ended = await now();
    if (begun.wall > 0) rates.push((ended.virtual - begun.virtual) / ((ended.wall - begun.wall) / 1000));
    begun = ended;
  };
  const what = '50 machines, 1,000 requests per second';
  const measurements = await recordings(page, what, noteRate);
  await noteRate();
  const answered = await page.evaluate(async () => {
    const [load] = (await window.swarmscope.snapshot()).network!.loads;
    return (100 * load!.answered) / load!.sent;
  });
  await page.close();
  Object.assign(measurements[0]!, { aim: targets.framesPerSecond });
  return [
    { what: `${what}: virtual seconds`, unit: 'per s', values: rates, better: 'more', aim: targets.realTime * 0.98 },
    { what: `${what}: answered`, unit: '%', values: [answered], better: 'more' },
    ...measurements,
  ];
}

const REQUESTS = 1000;

/** Runs in the page. */
async function moveWorkersAway(delay: typeof FAR): Promise<void> {
  const { snapshot, fault, time } = window.swarmscope;
  await time.pause();
  const { machines } = await snapshot();
  for (const manager of machines.filter(({ role }) => role === 'manager'))
    for (const { name, role } of machines)
      if (role === 'worker') await fault('link-quality', manager.name, name, delay);
  await time.speed(1);
}

/**
 * Runs in the page: starts replacing all tasks and plays once the update is in full swing. Returns the number of
 * messages in flight.
 */
async function replaceTasks(parallelism: number): Promise<number> {
  const { request, snapshot, time } = window.swarmscope;
  await time.pause();
  const leader = (await snapshot()).quorum?.leader ?? 'node1';
  const { body } = await request(leader, 'GET', '/services');
  type Service = { ID: string; Version: { Index: number }; Spec: { TaskTemplate: { ForceUpdate?: number } } };
  const [service] = body as Service[];
  if (!service) throw new Error('there is no service');
  const { ID, Version, Spec } = service;
  const { status } = await request(leader, 'POST', `/services/${ID}/update?version=${Version.Index}`, {
    ...Spec,
    TaskTemplate: { ...Spec.TaskTemplate, ForceUpdate: (Spec.TaskTemplate.ForceUpdate ?? 0) + 1 },
    UpdateConfig: { Parallelism: parallelism, Monitor: 1e9, FailureAction: 'continue' },
  });
  if (status !== 200) throw new Error(`the update was refused: ${status}`);
  // The count varies with waves of assignments and reports, so average it over a few seconds.
  await time.advance(8);
  let messages = 0;
  for (let look = 0; look < 10; look++) {
    await time.advance(0.5);
    messages += (await snapshot()).messages.length / 10;
  }
  await time.play();
  return messages;
}

/** Records frame rate, frame times and main thread work several times. */
async function recordings(page: Page, what: string, beforeEach?: () => Promise<void>): Promise<Measurement[]> {
  const wall = await taskTime(page, 'timeTicks');
  const cpu = await taskTime(page, 'threadTicks');
  const runs: Recording[] = [];
  // The first run only warms up.
  for (let run = 0; run <= RECORDINGS; run++) {
    await beforeEach?.();
    const before = { wall: await wall(), cpu: await cpu() };
    const times = await page.evaluate(frameTimes, RECORDING_SECONDS);
    const seconds = times.reduce((sum, time) => sum + time, 0) / 1000;
    if (run > 0) runs.push({ times, seconds, wall: (await wall()) - before.wall, cpu: (await cpu()) - before.cpu });
  }
  const over = (measure: (run: Recording) => number): number[] => runs.map(measure);
  const inTime = (times: number[]): number => (100 * times.filter((time) => time <= IN_TIME).length) / times.length;
  return [
    {
      what: `${what}: frames`,
      unit: 'per s',
      values: over(({ times, seconds }) => times.length / seconds),
      better: 'more',
    },
    { what: `${what}: frame, median`, unit: 'ms', values: over(({ times }) => median(times)), better: 'less' },
    { what: `${what}: frame, p95`, unit: 'ms', values: over(({ times }) => quantile(times, 0.95)), better: 'less' },
    { what: `${what}: frames in time`, unit: '%', values: over(({ times }) => inTime(times)), better: 'more' },
    {
      what: `${what}: main thread, processor time`,
      unit: 'ms/s',
      values: over(({ cpu, seconds }) => (1000 * cpu) / seconds),
      better: 'less',
    },
    {
      what: `${what}: main thread, tasks from begin to end`,
      unit: 'ms/s',
      values: over(({ wall, seconds }) => (1000 * wall) / seconds),
      better: 'less',
    },
  ];
}

interface Recording {
  times: number[];
  seconds: number;
  /** The main thread's busy time in seconds of wall time. The next field is its CPU time. */
  wall: number;
  cpu: number;
}

/** Reads the total duration of the main thread's tasks, in wall time or CPU time. */
export async function taskTime(page: Page, timeDomain: 'timeTicks' | 'threadTicks'): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain });
  return async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')!.value;
  };
}

/** Runs in the page: records the intervals between frames for `seconds`. */
export function frameTimes(seconds: number): Promise<number[]> {
  return new Promise((done) => {
    const times: number[] = [];
    let last = 0;
    let first = 0;
    const look = (now: number): void => {
      if (last > 0) times.push(now - last);
      else first = now;
      last = now;
      if (now - first < seconds * 1000) requestAnimationFrame(look);
      else done(times);
    };
    requestAnimationFrame(look);
  });
}
