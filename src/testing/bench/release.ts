/** Compares the page with that of the latest release. The two are measured in turns, so that noise hits both alike. */
import type { Browser } from '@playwright/test';
import { projectRoot, taskTime, withBuiltPage } from './browser.ts';
import { buildEarlierPage, RELEASE } from './first-screen/earlier-page.ts';
import { FAST_LINE, serveSlowly } from './first-screen/slow-server.ts';
import { advanceRates, visit } from './large-clusters/page-rows.ts';
import { type Measurement, median, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const SCENARIOS = ['first-swarm', '200x5000', '1000x30000', '1000x10000-mixed'];
const PAIRS = 3;
const PLAY_SECONDS = 5;
const ADVANCE_SECONDS = 60;
const FIGURES = [
  ['engine ready', 'ms'],
  ['main thread while playing', 'ms/s'],
  [`${ADVANCE_SECONDS} virtual seconds`, 'ms'],
] as const;

export const release: Section = {
  name: 'release',
  title: `The page relative to ${RELEASE} (Chromium at 1366x650, no GPU)`,
  run: () =>
    withBothPages(async (chrome, today, earlier) => {
      const rows: Measurement[] = [];
      for (const scenario of SCENARIOS) rows.push(...(await compare(chrome, today, earlier, scenario)));
      return rows;
    }),
};

/** Serves this page and the release's, and hands over their addresses. */
export function withBothPages(
  measure: (chrome: Browser, today: string, earlier: string) => Promise<Measurement[]>,
): Promise<Measurement[]> {
  return withBuiltPage(async (chrome, _, outDir) => {
    const earlierDir = buildEarlierPage(projectRoot(), RELEASE);
    if (earlierDir === null) return [];
    const [today, earlier] = [await serveSlowly(outDir, FAST_LINE), await serveSlowly(earlierDir, FAST_LINE)];
    try {
      return await measure(chrome, today.address, earlier.address);
    } finally {
      today.close();
      earlier.close();
    }
  });
}

async function compare(chrome: Browser, today: string, earlier: string, scenario: string): Promise<Measurement[]> {
  const [now, before]: [number[][], number[][]] = [[], []];
  for (let pair = 0; pair < PAIRS; pair++) {
    now.push(await measure(chrome, today, scenario));
    before.push(await measure(chrome, earlier, scenario));
  }
  return FIGURES.map(([name, unit], at) => ({
    what: `${scenario}: ${name}`,
    unit: 'times',
    values: now.map((run, pair) => run[at]! / before[pair]![at]!),
    better: 'less',
    aim: targets.releaseRatio,
    beside: `${[now, before].map((runs) => Math.round(median(runs.map((run) => run[at]!)))).join(' against ')} ${unit}`,
  }));
}

/** Returns one value for each of `FIGURES`. */
async function measure(chrome: Browser, address: string, scenario: string): Promise<number[]> {
  const { page, firstPicture } = await visit({ chrome, address }, scenario);
  const busy = await taskTime(page, 'threadTicks');
  // A warm-up, during which the rest of the page loads.
  await page.waitForTimeout(PLAY_SECONDS * 1000);
  const begin = await busy();
  await page.waitForTimeout(PLAY_SECONDS * 1000);
  const work = (1000 * ((await busy()) - begin)) / PLAY_SECONDS;
  const rates = await page.evaluate(advanceRates, [5, ADVANCE_SECONDS] as const);
  return [firstPicture, work, (1000 * ADVANCE_SECONDS) / median(rates)];
}
