/**
 * Runs in a thread of their own, watched from outside: an event that does not end, or fills the memory, is a broken rule too (S13). And a
 * bundle that was imported stays for as long as its thread does: hundreds of them would not fit into one.
 */
import { rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { SimulationOptions, SimulationResult } from '../simulation/simulation.ts';
import { DIFFERENCES, SWITCH } from './slips.ts';

type Broken = NonNullable<SimulationResult['violation']>;

/** A run that has come to its end, with the slips that would have changed it where those are looked for; or one that had to be ended. */
export type Outcome =
  | { result: SimulationResult; violation: Broken | null; differences: ReadonlySet<number> }
  | { result: null; violation: Broken };

/** When a run is ended. */
export interface Patience {
  /** Wall time for one event: the longest take milliseconds. */
  eventMs: number;
  /** Events of one run. */
  events?: number;
}

/** Enough for the largest swarms on a machine that stands still now and then. */
export const PATIENCE: Patience = { eventMs: 30_000 };

/** The forming of the swarm, before the first event that is counted, may take as long as so many. */
const FORMING = 4;

const IN_THREAD = `
const { parentPort, workerData: { file, progress } } = require('node:worker_threads');
const made = globalThis.${SWITCH} = new Int32Array(1);
const differences = globalThis.${DIFFERENCES} = new Set();
const simulation = import(file);
parentPort.on('message', async ({ slip, options }) => {
  const { simulate } = await simulation;
  made[0] = slip;
  differences.clear();
  const result = simulate({ ...options, progress });
  parentPort.postMessage({ result, violation: result.violation, differences });
});
`;

/** Lets `work` run seeds with the bundled simulation in `file`, and removes that afterwards. */
export async function watching<T>(
  file: string,
  patience: Patience,
  work: (thread: WatchedThread) => Promise<T>,
): Promise<T> {
  const thread = new WatchedThread(file, patience);
  try {
    return await work(thread);
  } finally {
    await thread.end();
    rmSync(file, { force: true });
  }
}

export class WatchedThread {
  private worker: Worker | null = null;
  private readonly file: string;
  private readonly patience: Patience;
  /** Virtual time, and the number of the event under way. */
  private readonly progress = new Float64Array(new SharedArrayBuffer(16));

  constructor(file: string, patience: Patience) {
    this.file = pathToFileURL(file).href;
    this.patience = patience;
  }

  /** One at a time. `slip`: which one is made, if the bundle has any. Rejects if the bundle cannot be run. */
  async run(options: SimulationOptions, slip = 0): Promise<Outcome> {
    const { file, progress, patience } = this;
    this.worker ??= new Worker(IN_THREAD, { eval: true, workerData: { file, progress } });
    const { worker } = this;
    worker.removeAllListeners('message').removeAllListeners('error');
    progress.fill(0);
    let timer: ReturnType<typeof setInterval> | undefined;
    const outcome = await new Promise<Outcome>((done, failed) => {
      worker.once('message', done);
      worker.once('error', (error: NodeJS.ErrnoException) =>
        error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? done(this.cutShort('has filled the memory')) : failed(error),
      );
      let [before, stillMs] = [0, 0];
      timer = setInterval(() => {
        const event = progress[1]!;
        stillMs = event === before ? stillMs + patience.eventMs : 0;
        before = event;
        if (stillMs >= patience.eventMs * (event === 0 ? FORMING : 1))
          done(this.cutShort(`has not ended after ${stillMs / 1000} s of wall time`));
        else if (event > (patience.events ?? event)) done(this.cutShort('is far more than a run has'));
      }, patience.eventMs);
      worker.postMessage({ slip, options });
    }).finally(() => clearInterval(timer));
    if (!outcome.result) await this.end();
    return outcome;
  }

  async end(): Promise<void> {
    await this.worker?.terminate();
    this.worker = null;
  }

  private cutShort(why: string): Outcome {
    const [at = 0, event = 0] = this.progress;
    const invariant = 'S13 events end';
    const what = event === 0 ? 'the forming of the swarm' : `event ${event}`;
    return {
      result: null,
      violation: { invariant, message: `${invariant}: ${what} ${why}`, at: at / 1e6, event },
    };
  }
}
