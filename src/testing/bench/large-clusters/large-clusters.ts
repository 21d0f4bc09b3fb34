/**
 * Measures every target for large simulated clusters, in two sections with a time budget each. A figure is the median of up
 * to three runs, and a step that exceeds its time limit counts as missed.
 *
 * - The first picture lasts from navigation, with an empty cache, to `swarmscope.ready`.
 * - Playing under load is recorded from the moment ten workers lose power, and covers detection and rescheduling.
 * - Fault to screen ends with `painted()`, which includes three frames of waiting.
 * - Placing uses only the scheduler and the store, as SwarmKit's own benchmark does.
 * - A tab's memory is the resident size of its renderer, with the worker, after a garbage collection. It needs `ps`.
 * - In the comparison of sizes, the clusters of earlier runs stay in memory, which may inflate the short resting phase.
 */
import { serveBuiltPage } from '../browser.ts';
import type { Section } from '../measurement.ts';
import { placementRows, scalingRows } from './engine-rows.ts';
import { libraryRows } from './library-rows.ts';
import { firstPictureRows, memoryRows, mixedRows, runningRows } from './page-rows.ts';
import { TimeBudget } from './time-limits.ts';

/** Includes building the page. */
const BUDGET_SECONDS = 230;
const LIBRARY_BUDGET_SECONDS = 140;
const MIXED_PAGE_BUDGET_SECONDS = 100;

export const largeClusters: Section = {
  name: 'large-clusters',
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

export const mixedClusters: Section = {
  name: 'mixed-clusters',
  title: 'Mixed clusters and going back (the library in Node.js, then the page in Chromium at 1366x650, no GPU)',
  async *run() {
    yield* libraryRows(new TimeBudget(LIBRARY_BUDGET_SECONDS));
    const { chrome, address, close } = await serveBuiltPage(['--js-flags=--expose-gc']);
    try {
      yield* await mixedRows({ chrome, address, budget: new TimeBudget(MIXED_PAGE_BUDGET_SECONDS) });
    } finally {
      await close();
    }
  },
};
