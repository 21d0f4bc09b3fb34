/** The targets for opening, resting and going back, measured through the library in Node.js. */
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import { type Measurement, median } from '../measurement.ts';
import { largeClusterTargets as targets } from '../reference-figures.ts';
import type { Target, TimeBudget } from './time-limits.ts';

const RUNS = 3;
/** A run may take this many times as long as the one before. */
const MARGIN = 1.5;
const RESTING_SECONDS = 60;
const BACK_SECONDS = 30;
/** The rest passes in steps, as it does while playing. It then goes on for a different time in each run. */
const STEP_SECONDS = 5;
const REFERENCE = '200x5000';

interface Size {
  readonly name: string;
  /** The seconds that its runs may take. */
  readonly limit: number;
  /** The most time for opening, as a multiple of that of `REFERENCE`. */
  readonly opening?: number;
  readonly resting?: number;
}

const SIZES: readonly Size[] = [
  { name: '5x50', limit: 10 },
  { name: '50x1000-mixed', limit: 15 },
  { name: REFERENCE, limit: 30 },
  { name: '200x5000-mixed', limit: 40, opening: targets.openingOfMixed200, resting: targets.restingOfMixed200 },
  { name: '1000x10000-mixed', limit: 50, opening: targets.openingOfMixed1000 },
  { name: '1000x30000', limit: 60 },
];

export async function* libraryRows(budget: TimeBudget): AsyncGenerator<Measurement> {
  // A warm-up, so that the order of the sizes does not decide their ratio.
  await timesOf('50x1000-mixed', 0);
  let reference: readonly number[] = [];
  for (const { name, limit, opening, resting } of SIZES) {
    const rows: Target[] = [
      { what: `Opening ${name}`, unit: 'ms', better: 'less' },
      { what: `Resting, ${name}`, unit: 'times', better: 'more', ...(resting && { aim: resting }) },
      { what: `Going back ${BACK_SECONDS} s, ${name}`, unit: 'ms', better: 'less' },
    ];
    const [opened, rested, back] = (await budget.measure(limit, rows, async (seconds) => {
      const runs: number[][] = [];
      const endsAt = performance.now() + 1000 * seconds;
      // A run cannot be interrupted, so none begins that is likely to be late and disturb the next size.
      for (let last = 0; runs.length < RUNS && performance.now() + MARGIN * last < endsAt;)
        last = await millisecondsOf(async () => runs.push(await timesOf(name, runs.length)));
      return rows.map((_, row) => runs.map((times) => times[row]!));
    })) as [Measurement, Measurement, Measurement];
    if (name === REFERENCE) reference = opened.values;
    yield opened;
    if (opening) {
      const values = reference.length > 0 ? opened.values.map((time) => time / median(reference)) : [];
      yield { what: `Opening ${name}, relative to ${REFERENCE}`, unit: 'times', better: 'less', aim: opening, values };
    }
    yield rested;
    yield { ...back, aim: goingBackAim(opened) };
  }
}

/** Returns the most milliseconds for going back in a cluster that took this long to open. */
export function goingBackAim(opening: Measurement): number {
  return Math.max(targets.goingBackMilliseconds, targets.goingBackShare * median(opening.values));
}

/** Returns the milliseconds for opening, the virtual seconds per second at rest, and the milliseconds for going back. */
async function timesOf(start: string, run: number): Promise<number[]> {
  let swarm!: Swarm;
  const opening = await millisecondsOf(async () => {
    swarm = await createSwarm({ start });
  });
  const rest = async (seconds: number): Promise<void> => {
    for (let passed = 0; passed < seconds; passed += STEP_SECONDS) await swarm.time.advance(STEP_SECONDS);
  };
  const resting = await millisecondsOf(() => rest(RESTING_SECONDS));
  await rest(2 * run * STEP_SECONDS);
  const back = await millisecondsOf(() => swarm.time.look(swarm.time.now() - BACK_SECONDS));
  return [opening, (1000 * RESTING_SECONDS) / resting, back];
}

async function millisecondsOf(work: () => Promise<unknown>): Promise<number> {
  const begin = performance.now();
  await work();
  return performance.now() - begin;
}
