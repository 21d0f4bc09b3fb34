/**
 * Runs in a thread of their own. A bundle that was imported stays for as long as its thread does, and hundreds would fill the memory; and a
 * thread can be watched from outside: an event that does not end is a broken rule too (S13).
 */
import { once } from 'node:events';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { SimulationOptions, SimulationResult } from '../simulation.ts';

type Broken = SimulationResult['violation'];

export type Found = Pick<SimulationResult, 'seed' | 'violation'>;

/** Wall time for one event: the longest take milliseconds. */
const LONGEST_EVENT_MS = 5_000;

const IN_THREAD = `
const { parentPort, workerData: { file, progress } } = require('node:worker_threads');
const simulation = import(file);
parentPort.on('message', async (options) => {
  const { simulate } = await simulation;
  parentPort.postMessage(simulate({ ...options, progress }).violation);
});
`;

/** The first of the runs that breaks a rule with the bundled simulation in `file`, or null. `mayHang`: they are watched. */
export async function firstBroken(
  file: string,
  runs: readonly SimulationOptions[],
  mayHang: boolean,
): Promise<Found | null> {
  const progress = new Float64Array(new SharedArrayBuffer(16));
  const worker = new Worker(IN_THREAD, { eval: true, workerData: { file: pathToFileURL(file).href, progress } });
  const watch = mayHang ? watchOver(progress) : null;
  try {
    for (const options of runs) {
      worker.postMessage(options);
      const answer = once(worker, 'message').then(([violation]): Broken => violation);
      const violation = await (watch ? Promise.race([answer, watch.stuck]) : answer);
      if (violation) return { seed: options.seed, violation };
    }
    return null;
  } finally {
    watch?.end();
    await worker.terminate();
  }
}

/** Notices when a run stays at one event. */
function watchOver(progress: Float64Array): { stuck: Promise<Broken>; end(): void } {
  let timer: ReturnType<typeof setInterval> | undefined;
  const stuck = new Promise<Broken>((done) => {
    let before = -1;
    timer = setInterval(() => {
      const [at = 0, event = 0] = progress;
      if (event > 0 && event === before) {
        const message = `event ${event} has not ended after ${LONGEST_EVENT_MS / 1000} s of wall time`;
        done({ invariant: 'S13 events end', message, at: at / 1e6, event });
      }
      before = event;
    }, LONGEST_EVENT_MS);
  });
  return { stuck, end: () => clearInterval(timer) };
}
