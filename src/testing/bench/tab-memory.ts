/**
 * Follows the memory of a tab over virtual hours without forcing a garbage collection, as its user would see it. The
 * figures come from Linux's /proc.
 */
import { existsSync, readFileSync } from 'node:fs';
import type { Browser } from '@playwright/test';
import { withBuiltPage } from './browser.ts';
import type { Measurement, Section } from './measurement.ts';

const SIZE = '50x1000';
/** After the second virtual hour, no further one is begun once this much wall time has passed. */
const WALL_MS = 45_000;
const SAMPLES_PER_HOUR = 4;
const AIM_MEGABYTES = 350;

/** In megabytes. `resident` includes the browser's program code, which all tabs share. */
interface Sample {
  own: number;
  resident: number;
}

export const tabMemory: Section = {
  name: 'tab-memory',
  title: `Memory of a tab with ${SIZE}, without forced garbage collection (Linux only)`,
  run: () => (existsSync('/proc/self/status') ? withBuiltPage(follow) : []),
};

async function follow(chrome: Browser, address: string): Promise<Measurement[]> {
  const page = await chrome.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(`${address}?start=${SIZE}`);
  await page.waitForFunction(() => 'swarmscope' in window);
  await page.evaluate(() => window.swarmscope.ready);
  const samples: Sample[] = [];
  const end = performance.now() + WALL_MS;
  let hours = 0;
  for (; hours < 2 || performance.now() < end; hours++)
    for (let i = 0; i < SAMPLES_PER_HOUR; i++) {
      await page.evaluate((seconds) => window.swarmscope.time.advance(seconds), 3600 / SAMPLES_PER_HOUR);
      samples.push(await sample(chrome));
    }
  return (['own', 'resident'] as const).flatMap((kind): Measurement[] => {
    const values = samples.map((one) => one[kind]);
    const what = kind === 'own' ? 'private memory' : 'resident memory, with shared program code';
    const row = { unit: 'MB', better: 'less', aim: AIM_MEGABYTES } as const;
    return [
      { ...row, what: `${what}, after 1 hour`, values: [values[SAMPLES_PER_HOUR - 1]!] },
      { ...row, what: `${what}, highest of ${hours} hours`, values: [Math.max(...values)] },
    ];
  });
}

/** Measures the largest renderer process, which is the page's and includes its worker. */
async function sample(chrome: Browser): Promise<Sample> {
  const session = await chrome.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  const renderers = processInfo.filter(({ type }) => type === 'renderer');
  return renderers.map(({ id }) => memoryOf(id)).reduce((a, b) => (a.own > b.own ? a : b));
}

function memoryOf(processId: number): Sample {
  const status = readFileSync(`/proc/${processId}/status`, 'utf8');
  const megabytes = (field: string): number => (Number(status.match(`${field}:\\s+(\\d+)`)?.[1]) * 1024) / 1e6;
  return { own: megabytes('RssAnon'), resident: megabytes('VmRSS') };
}
