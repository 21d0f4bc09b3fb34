/// <reference lib="dom" />
/**
 * Measures drawing apart from simulating: the built page with a fake worker and, in the same run, a plain SVG with one
 * rectangle per task. Other processes affect the figures a lot, so compare only within one run.
 */
import { dirname, join, resolve } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { build, preview } from 'vite';
import { findChromium } from '../../../tooling/chromium.mjs';
import { type Measurement, median, quantile, type Section } from '../measurement.ts';
import { plainSvg } from './plain-svg.ts';

interface Observations {
  /** When the worker sent each change and when the page painted it, in milliseconds. */
  changes: { said: number; shown: number | null }[];
  long: number[];
}

declare global {
  interface Window {
    benchSaid: Observations;
    benchWorld: { at: number; first: number | null };
  }
}

const VIEWPORT = { width: 1440, height: 900 };
const RUNS = 3;
const SECONDS = 6;
const IN_TIME = 17;

/** The numbers of machines and tasks for each size. */
const sizes = {
  'drawing-small': [50, 1000],
  'drawing-large': [1000, 30_000],
  'drawing-huge': [1000, 100_000],
} as const;

export const drawing: readonly Section[] = Object.entries(sizes).map(([name, [machines, tasks]]) => ({
  name,
  title: `Drawing alone, made-up pictures: ${machines} machines, ${tasks.toLocaleString('en-US')} tasks (1440x900, no GPU; 100 changes of tasks per second, a heartbeat per 5 s and machine)`,
  run: () => withPage((chrome, page) => measureSize(chrome, { machines, tasks, ...page })),
}));

async function measureSize(chrome: Browser, size: Size): Promise<Measurement[]> {
  const ours = await measureOurs(chrome, size);
  return [...ours.measurements, ...(size.tasks <= MOST_SVG ? await besideSvg(chrome, size, ours) : [])];
}

/** Builds page and worker, serves the page, and starts a browser. */
async function withPage(
  measure: (chrome: Browser, page: Pick<Size, 'address' | 'worker'>) => Promise<Measurement[]>,
): Promise<Measurement[]> {
  const root = resolve(dirname(process.argv[1]!), '../../..');
  const cache = join(root, 'node_modules', '.cache', 'swarmscope');
  const outDir = join(cache, 'bench-page');
  await build({ root, logLevel: 'error', build: { outDir, emptyOutDir: true } });
  const workerDir = join(cache, 'bench-worker');
  await build({
    root,
    configFile: false,
    resolve: { alias: { '@lingui/core/macro': join(root, 'src/content/locales/english.ts') } },
    logLevel: 'error',
    build: {
      outDir: workerDir,
      emptyOutDir: true,
      lib: { entry: join(root, 'src/testing/bench/drawing/fake-worker.ts'), formats: ['es'], fileName: 'worker' },
    },
  });
  const server = await preview({ root, logLevel: 'error', build: { outDir }, preview: { port: 4191 } });
  const chrome = await launchChrome();
  try {
    return await measure(chrome, { address: server.resolvedUrls!.local[0]!, worker: join(workerDir, 'worker.js') });
  } finally {
    await chrome.close();
    await server.close();
  }
}

/** Launches a Chromium without a GPU. */
export async function launchChrome(): Promise<Browser> {
  const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--enable-precise-memory-info'];
  return chromium.launch({ executablePath: await findChromium(), args });
}

/** Plain SVG is too slow to measure above this many tasks. */
const MOST_SVG = 30_000;

interface Size {
  machines: number;
  tasks: number;
  address: string;
  worker: string;
}

interface Taken {
  first: number[];
  fps: number[];
  measurements: Measurement[];
}

async function measureOurs(chrome: Browser, size: Size): Promise<Taken> {
  const name = `${size.machines} machines, ${size.tasks.toLocaleString('en-US')} tasks`;
  const runs: (Frames & { first: number; latency: number; megabytes: number; zoom: Frames })[] = [];
  for (let run = 0; run < RUNS; run++) {
    const page = await openPage(chrome, size);
    const first = await page.evaluate(async () => {
      await window.swarmscope.ready;
      return window.benchWorld.first! - window.benchWorld.at;
    });
    // Wait for the work that is deferred until after the first paint.
    await page.waitForTimeout(4000);
    const playing = await frames(page, SECONDS);
    const latency = await page.evaluate(() => {
      const shown = window.benchSaid.changes.filter((change) => change.shown !== null);
      const waits = shown.map((change) => change.shown! - change.said).sort((a, b) => a - b);
      return waits[Math.floor(waits.length * 0.95)] ?? Number.NaN;
    });
    const zoom = await frames(page, SECONDS, true);
    const megabytes = await page.evaluate(
      () => (performance as unknown as { memory: { usedJSHeapSize: number } }).memory.usedJSHeapSize / 1e6,
    );
    runs.push({ ...playing, first, latency, megabytes, zoom });
    await page.close();
  }
  const over = (
    what: string,
    unit: string,
    better: 'more' | 'less',
    of: (run: (typeof runs)[number]) => number,
    aim?: number,
  ) => ({
    what: `${name}: ${what}`,
    unit,
    better,
    values: runs.map(of),
    ...(aim !== undefined && { aim }),
  });
  const isLarge = size.machines >= 1000;
  const isHuge = size.tasks > MOST_SVG;
  return {
    first: runs.map(({ first }) => first),
    fps: runs.map(({ fps }) => fps),
    measurements: [
      over('first complete picture after the snapshot', 'ms', 'less', ({ first }) => first, isHuge ? undefined : 1000),
      over('frames', 'per s', 'more', ({ fps }) => fps, isHuge ? undefined : 58),
      over('frames in time', '%', 'more', ({ inTime }) => inTime, isLarge ? undefined : 95),
      over('frame, p95', 'ms', 'less', ({ p95 }) => p95, isLarge && !isHuge ? 20 : undefined),
      over('tasks over 50 ms', 'per s', 'less', ({ long }) => long / SECONDS, isHuge ? undefined : 0),
      over('a change is on the screen, p95', 'ms', 'less', ({ latency }) => latency, isHuge ? undefined : 50),
      over('frames while panning and zooming', 'per s', 'more', ({ zoom }) => zoom.fps, isHuge ? 30 : undefined),
      over('heap of the page', 'MB', 'less', ({ megabytes }) => megabytes, 300),
    ],
  };
}

async function openPage(chrome: Browser, { machines, tasks, address, worker }: Size): Promise<Page> {
  const page = await chrome.newPage({ viewport: VIEWPORT });
  // The page's own worker never runs.
  await page.route(/\/assets\/worker-(?!client)[\w-]{8}\.js$/, (route) =>
    route.fulfill({ path: worker, contentType: 'text/javascript' }),
  );
  page.on('pageerror', (error) => console.error(error));
  await page.addInitScript(listen);
  // Only the fake worker reads this name; the page has no scenario of this size.
  await page.addInitScript(
    ([m, t]) => {
      (window as unknown as { benchSize: string }).benchSize = `${m}x${t}`;
    },
    [machines, tasks] as const,
  );
  await page.goto(`${address}?start=3%2B2`);
  await page.waitForFunction(() => window.swarmscope !== undefined, null, { timeout: 20_000 });
  await page.evaluate(() => window.swarmscope.ready);
  return page;
}

/** Runs in the page before any of its scripts: records the worker's messages and when they are painted. */
function listen(): void {
  window.benchSaid = { changes: [], long: [] };
  window.benchWorld = { at: 0, first: null };
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) window.benchSaid.long.push(entry.startTime);
  }).observe({ type: 'longtask' });
  const Own = window.Worker;
  window.Worker = class extends Own {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      const { postMessage } = this;
      // Send the worker the requested size instead of the scenario in the URL.
      this.postMessage = (message: { type: string; call?: { call: string; start?: unknown } }) => {
        const size = (window as unknown as { benchSize: string }).benchSize;
        if (message.call?.call === 'load')
          Object.assign(message.call, { start: { ...(message.call.start as object), title: size, name: size } });
        postMessage.call(this, message);
      };
      this.addEventListener('message', ({ data }) => {
        if (data.type === 'world') {
          window.benchWorld.at = performance.now();
          noteFirst();
        }
        if (data.type === 'delta' && data.delta.tasks) noteShown(performance.now());
      });
    }
  } as typeof Worker;
  // The page itself reports its first paint.
  function noteFirst(): void {
    if (!window.swarmscope) return void requestAnimationFrame(noteFirst);
    void window.swarmscope.ready.then(() => {
      window.benchWorld.first = performance.now();
    });
  }
  // A change is on the screen when the frame after the one that paints it begins.
  function noteShown(said: number): void {
    const change = { said, shown: null as number | null };
    window.benchSaid.changes.push(change);
    const painter = window as unknown as { swarmscopeStageMeter?: { at: number; machinesPainted: number }[] };
    const meter = (painter.swarmscopeStageMeter ??= []);
    const look = (): void => {
      const painted = meter.some((entry) => entry.machinesPainted > 0 && entry.at >= said - 17);
      if (painted) change.shown = performance.now();
      else if (performance.now() - said < 2000) requestAnimationFrame(look);
      if (meter.length > 200) meter.splice(0, 100);
    };
    requestAnimationFrame(look);
  }
}

interface Frames {
  fps: number;
  p95: number;
  inTime: number;
  long: number;
}

export async function frames(page: Page, seconds: number, zooms = false): Promise<Frames> {
  const { times, long } = await page.evaluate(record, { seconds, zooms });
  const total = times.reduce((sum, each) => sum + each, 0);
  return {
    fps: (1000 * times.length) / total,
    p95: quantile(times, 0.95),
    inTime: (100 * times.filter((each) => each <= IN_TIME).length) / times.length,
    long,
  };
}

/** Runs in the page: records the intervals between frames. With `zooms`, it also zooms and drags on every frame. */
function record({ seconds, zooms }: { seconds: number; zooms: boolean }): Promise<{ times: number[]; long: number }> {
  const stage = document.querySelector('canvas, svg')!;
  const before = window.benchSaid?.long.length ?? 0;
  return new Promise((done) => {
    const times: number[] = [];
    let [last, first] = [0, 0];
    const look = (now: number): void => {
      if (last > 0) times.push(now - last);
      else first = now;
      last = now;
      if (zooms) {
        const { x, y, width, height } = stage.getBoundingClientRect();
        const phase = ((now - first) / 1000) * 2;
        stage.dispatchEvent(
          new WheelEvent('wheel', {
            deltaY: Math.cos(phase) > 0 ? -24 : 24,
            clientX: x + width * (0.5 + 0.3 * Math.sin(phase * 1.7)),
            clientY: y + height * (0.5 + 0.3 * Math.cos(phase * 1.3)),
            bubbles: true,
            cancelable: true,
            view: window,
          }),
        );
      }
      if (now - first < seconds * 1000) requestAnimationFrame(look);
      else done({ times, long: (window.benchSaid?.long.length ?? 0) - before });
    };
    requestAnimationFrame(look);
  });
}

/** Draws the same snapshots naively, with one SVG rectangle per task. */
async function besideSvg(chrome: Browser, size: Size, ours: Taken): Promise<Measurement[]> {
  const name = `${size.machines} machines, ${size.tasks.toLocaleString('en-US')} tasks`;
  const page = await chrome.newPage({ viewport: VIEWPORT });
  await page.route('**/plain.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<!doctype html><body style="margin:0"><svg width="1056" height="452"></svg>',
    }),
  );
  // The page needs a real origin to start a worker.
  await page.goto(`${size.address}plain.html`);
  await page.addScriptTag({
    content: `window.workerText=${JSON.stringify(await (await import('node:fs/promises')).readFile(size.worker, 'utf8'))}`,
  });
  const first = await page.evaluate(plainSvg, `${size.machines}x${size.tasks}`);
  const plain = await frames(page, SECONDS);
  await page.close();
  return [
    { what: `${name}: the same as SVG: first picture`, unit: 'ms', values: [first], better: 'none' },
    { what: `${name}: the same as SVG: frames`, unit: 'per s', values: [plain.fps], better: 'none' },
    {
      what: `${name}: times as soon as SVG; times its frames`,
      unit: `and ${(median(ours.fps) / plain.fps).toPrecision(3)}`,
      values: [first / median(ours.first)],
      better: 'none',
    },
  ];
}
