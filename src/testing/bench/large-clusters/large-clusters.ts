/** Measures every target for large simulated clusters within four minutes. docs/performance.md describes the method. */
import { serveBuiltPage } from '../browser.ts';
import type { Section } from '../measurement.ts';
import { placementRows, scalingRows } from './engine-rows.ts';
import { firstPictureRows, memoryRows, runningRows } from './page-rows.ts';
import { TimeBudget } from './time-limits.ts';

/** Includes building the page. */
const BUDGET_SECONDS = 230;

export const largeClusters: Section = {
  name: 'large-clusters',
  aliases: ['large'],
  title: 'Large simulated clusters (NODESxTASKS; the page in Chromium at 1366x650, no GPU)',
  async *run() {
    const budget = new TimeBudget(BUDGET_SECONDS);
    yield* await placementRows(budget);
    const { chrome, address, close } = await serveBuiltPage(['--js-flags=--expose-gc']);
    try {
      const bench = { chrome, address, budget };
      yield* firstPictureRows(bench);
      yield* runningRows(bench);
      yield* await memoryRows(bench);
    } finally {
      await close();
    }
    yield* await scalingRows(budget);
  },
};
