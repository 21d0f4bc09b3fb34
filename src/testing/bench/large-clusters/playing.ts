/** Measures the main thread while a large cluster plays, in turns with the pages of earlier commits. */
import { frameTimes, projectRoot, withBuiltPage } from '../browser.ts';
import type { Tab } from '../first-screen/background-tab.ts';
import { buildEarlierPage, RELEASE } from '../first-screen/earlier-page.ts';
import { playing, warmedUp } from '../first-screen/main-thread.ts';
import { FAST_LINE, serveSlowly } from '../first-screen/slow-server.ts';
import { type Measurement, median, type Section } from '../measurement.ts';

const SCENARIOS = ['200x5000-mixed', '1000x30000-mixed'];
/** The first is the last release before the assessment, whose cost the page must not exceed. */
const COMMITS = ['565d00de', RELEASE];
const TURNS = 3;
const SETTLE_MS = 300;
const RECORDING_MS = 2000;

export const largePlaying: Section = {
  name: 'large-playing',
  title: 'Large clusters while they play (Chromium at 1366x650, no GPU)',
  run: () =>
    withBuiltPage(async (chrome, _, outDir) => {
      const earlier = COMMITS.map((commit) => buildEarlierPage(projectRoot(), commit));
      if (!earlier.every((folder) => folder !== null)) return [];
      const servers = await Promise.all([outDir, ...earlier].map((folder) => serveSlowly(folder, FAST_LINE)));
      try {
        const rows: Measurement[] = [];
        for (const scenario of SCENARIOS) {
          const tabs: Tab[] = [];
          for (const { address } of servers) tabs.push(await warmedUp(chrome, `${address}?start=${scenario}`));
          rows.push(...(await compare(scenario, tabs)));
          for (const tab of tabs) await tab.close();
        }
        return rows;
      } finally {
        for (const server of servers) server.close();
      }
    }),
};

/** The first tab has today's page, and the others those of `COMMITS`. */
async function compare(scenario: string, tabs: readonly Tab[]): Promise<Measurement[]> {
  const work = tabs.map((): number[] => []);
  for (let turn = 0; turn < TURNS; turn++)
    for (const [index, tab] of tabs.entries()) work[index]!.push(await playing(tab, SETTLE_MS, RECORDING_MS));
  const rates: number[] = [];
  for (const tab of tabs) rates.push(await frameRate(tab));
  const [now = [], ...before] = work;
  const framesOf = (tab: number): string => `${Math.round(rates[tab]!)} frames per second`;
  return [
    { what: `${scenario}: main thread`, unit: 'ms/s', values: now, better: 'less', beside: framesOf(0) },
    ...before.map(
      (values, index): Measurement => ({
        what: `  relative to ${COMMITS[index]}`,
        unit: 'times',
        values: now.map((value, turn) => value / values[turn]!),
        better: 'less',
        aim: 1,
        beside: `${Math.round(median(values))} ms/s, ${framesOf(index + 1)}`,
      }),
    ),
  ];
}

/** This is a recording of its own, because counting frames makes the thread produce all of them. */
async function frameRate(tab: Tab): Promise<number> {
  await tab.evaluate('swarmscope.time.play()');
  const times = await tab.evaluate<number[]>(`(${frameTimes})(${RECORDING_MS / 1000})`);
  await tab.evaluate('swarmscope.time.pause()');
  return (1000 * times.length) / times.reduce((sum, time) => sum + time, 0);
}
