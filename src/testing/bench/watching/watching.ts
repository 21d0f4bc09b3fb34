/// <reference lib="dom" />
/**
 * Measures `npm run watch` against a fake large swarm: time to first paint, the watcher's cost per change, latency from
 * an event to the page and to the screen, frame rate, and memory growth.
 */
import type { AddressInfo } from 'node:net';
import { dirname, join, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Page } from '@playwright/test';
import { build } from 'vite';
import { readNode, readService, readTask } from '../../../node/watch/swarm-rows.ts';
import { SwarmState } from '../../../node/watch/swarm-state.ts';
import { WatchSession } from '../../../node/watch/watch-session.ts';
import { type WatchedSwarm, watchSwarm } from '../../../node/watch/watch-swarm.ts';
import { frames, launchChrome } from '../drawing/drawing.ts';
import { type Measurement, quantile, type Section } from '../measurement.ts';
import { FakeSwarm, NODES, nodeOf, SERVICES, serviceOf, TASKS_EACH, taskOf } from './fake-swarm.ts';

const PER_SECOND = 200;
const SECONDS = 20;
const HOUR_SECONDS = 3600;

declare global {
  interface Window {
    /** The latency from each painted change to its frame, in milliseconds. */
    benchLate: number[];
  }
}

export const watching: Section = {
  name: 'watching',
  title: `Watching a swarm of ${NODES} nodes with ${SERVICES * TASKS_EACH} tasks, ${PER_SECOND} changes per second`,
  run: async () => {
    const root = resolve(dirname(process.argv[1]!), '../../..');
    const dist = join(root, 'node_modules', '.cache', 'swarmscope', 'bench-page');
    await build({ root, logLevel: 'error', build: { outDir: dist, emptyOutDir: true } });
    const swarm = new FakeSwarm();
    const port = await swarm.listen();
    const begun = performance.now();
    const endpoint = { kind: 'tcp' as const, host: '127.0.0.1', port, tls: null };
    const options = {
      managers: [{ endpoint, address: 'made up' }],
      host: '127.0.0.1',
      port: 0,
      token: null,
      allowWrite: false,
    };
    const watched = await watchSwarm(options, dist);
    const first: Measurement = {
      what: 'first complete picture',
      unit: 'ms',
      values: [performance.now() - begun],
      better: 'less',
    };
    const ticking = setInterval(() => {
      for (let change = 0; change < PER_SECOND / 20; change++) swarm.change();
    }, 50);
    try {
      return [first, ...(await toPage(swarm, watched)), ...(await toScreen(watched)), ...anHour()];
    } finally {
      clearInterval(ticking);
      watched.close();
      swarm.close();
    }
  },
};

/** Measures the messages sent to a page, without a browser. */
async function toPage(swarm: FakeSwarm, { session }: WatchedSwarm): Promise<Measurement[]> {
  const late: number[] = [];
  const page = session.attach((message) => {
    if (message.type !== 'delta') return;
    for (const { id } of message.delta.tasks ?? []) {
      const changed = swarm.changedAt.get(id);
      if (changed !== undefined) late.push(performance.now() - changed);
      swarm.changedAt.delete(id);
    }
    queueMicrotask(() => page.receive({ type: 'drawn', sequence: message.sequence }));
  });
  swarm.changedAt.clear();
  const before = process.cpuUsage();
  await new Promise((done) => setTimeout(done, SECONDS * 1000));
  const { user, system } = process.cpuUsage(before);
  page.close();
  return [
    { what: 'from an event to the page, median', unit: 'ms', values: [quantile(late, 0.5)], better: 'less', aim: 100 },
    { what: 'from an event to the page, 95 of 100', unit: 'ms', values: [quantile(late, 0.95)], better: 'less' },
    { what: 'changes that the page was told', unit: 'per s', values: [late.length / SECONDS], better: 'none' },
    {
      what: 'processor time of watcher and made-up daemon',
      unit: '% of a core',
      values: [(user + system) / 1e4 / SECONDS],
      better: 'less',
    },
  ];
}

/** Measures the path to the screen, in a browser. */
async function toScreen({ server }: WatchedSwarm): Promise<Measurement[]> {
  const chrome = await launchChrome();
  try {
    const page = await chrome.newPage({ viewport: { width: 1440, height: 900 } });
    await page.addInitScript(noteLate);
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    await page.waitForFunction(() => window.swarmscope !== undefined, null, { timeout: 60_000 });
    await page.evaluate(() => window.swarmscope.ready);
    await page.waitForTimeout(5000);
    await page.evaluate(() => void (window.benchLate.length = 0));
    const heapBefore = await heapOf(page);
    const busySeconds = await startBusyMeter(page);
    const { fps, p95 } = await frames(page, SECONDS);
    const busy = await busySeconds();
    const late = await page.evaluate(() => window.benchLate);
    return [
      { what: 'frames', unit: 'per s', values: [fps], better: 'more', aim: 58 },
      { what: 'frame, p95', unit: 'ms', values: [p95], better: 'less' },
      // Other load also delays frames. This figure is the page's own demand.
      { what: 'processor time of the page', unit: '% of a core', values: [(100 * busy) / SECONDS], better: 'less' },
      {
        what: 'from an event to the screen, median',
        unit: 'ms',
        values: [quantile(late, 0.5)],
        better: 'less',
        aim: 100,
      },
      { what: 'from an event to the screen, 95 of 100', unit: 'ms', values: [quantile(late, 0.95)], better: 'less' },
      {
        what: `heap of the page, before and after ${SECONDS} s`,
        unit: 'MB',
        values: [heapBefore, await heapOf(page)],
        better: 'none',
      },
    ];
  } finally {
    await chrome.close();
  }
}

/** Measures the CPU time of the page's thread from now on. Each DevTools session counts from its own start. */
async function startBusyMeter(page: Page): Promise<() => Promise<number>> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  const read = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ThreadTime')!.value;
  };
  const before = await read();
  return async () => {
    const busy = (await read()) - before;
    await devtools.detach();
    return busy;
  };
}

/** Returns the heap size after a garbage collection. */
async function heapOf(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devtools.send('Runtime.getHeapUsage');
  await devtools.detach();
  return usedSize / 1e6;
}

/**
 * Runs in the page before any of its scripts: records the latency from each change's timestamp to the frame after the
 * one that paints it.
 */
function noteLate(): void {
  window.benchLate = [];
  const painter = window as unknown as { swarmscopeStageMeter: { at: number; machinesPainted: number }[] };
  painter.swarmscopeStageMeter = [];
  let epochMs = 0;
  const Own = window.WebSocket;
  window.WebSocket = class extends Own {
    constructor(address: string | URL, protocols?: string | string[]) {
      super(address, protocols);
      this.addEventListener('message', ({ data }) => {
        const message = JSON.parse(data as string);
        if (message.type === 'world') epochMs = message.snapshot.epochMs;
        const stamps = (message.delta?.tasks ?? []).map(({ since }: { since: number }) => epochMs + since / 1000);
        if (stamps.length > 0 && stamps.length < 1000) noteShown(performance.now(), stamps);
      });
    }
  };
  function noteShown(said: number, stamps: number[]): void {
    const look = (): void => {
      const meter = painter.swarmscopeStageMeter;
      if (meter.some((entry) => entry.machinesPainted > 0 && entry.at >= said - 17))
        for (const stamp of stamps) window.benchLate.push(Date.now() - stamp);
      else if (performance.now() - said < 2000) requestAnimationFrame(look);
      if (meter.length > 200) meter.splice(0, 100);
    };
    requestAnimationFrame(look);
  }
}

/**
 * Measures the watcher's memory over a fast-forwarded hour of changes, with one page that draws and one that does not.
 */
function anHour(): Measurement[] {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  let now = Date.UTC(2026, 0, 1);
  let timers: (() => void)[] = [];
  const fast = {
    now: () => now,
    later(callback: () => void) {
      timers.push(callback);
      return () => {
        timers = timers.filter((other) => other !== callback);
      };
    },
  };
  const picture = new SwarmState(now);
  picture.setNodes(Array.from({ length: NODES }, (_, index) => readNode(nodeOf(index))!));
  picture.setServices(Array.from({ length: SERVICES }, (_, index) => readService(serviceOf(index))!));
  const change = (service: number, state: string) => {
    const since = new Date(now).toISOString();
    const tasks = Array.from({ length: TASKS_EACH }, (_, slot) => taskOf(service, slot, since, state));
    picture.setTasks(
      `s${service}`,
      tasks.map((task) => readTask(task, picture.epochMs)!),
    );
  };
  for (let service = 0; service < SERVICES; service++) change(service, 'running');
  picture.firstReadingDone();
  const noDaemon = { get: never, request: never, stream: never, events: never, close: () => {} };
  const session = new WatchSession({
    swarm: picture,
    daemon: noDaemon,
    wall: fast,
    allowWrite: false,
    title: 'made up',
  });
  let told = 0;
  const page = session.attach((message) => {
    if (message.type === 'delta') told = message.sequence;
  });
  session.attach(() => {});
  const megabytes: number[] = [];
  let turn = 0;
  for (let second = 1; second <= HOUR_SECONDS; second++) {
    now += 1000;
    picture.setTime(now);
    for (let changed = 0; changed < PER_SECOND; changed += TASKS_EACH, turn++)
      change(turn % SERVICES, Math.floor(turn / SERVICES) % 2 === 0 ? 'starting' : 'running');
    session.changed();
    for (const callback of timers.splice(0)) callback();
    page.receive({ type: 'drawn', sequence: told });
    if (second % (HOUR_SECONDS / 4) > 0) continue;
    collect();
    megabytes.push(process.memoryUsage().heapUsed / 1e6);
  }
  return [
    { what: 'heap of the watcher after each quarter of an hour', unit: 'MB', values: megabytes, better: 'none' },
    {
      what: 'an hour in fast motion: heap at its end, as much as after a quarter',
      unit: 'times',
      values: [megabytes.at(-1)! / megabytes[0]!],
      better: 'less',
      aim: 1.1,
    },
  ];
}

function never(): never {
  throw new Error('nothing is asked in fast motion');
}
