/**
 * Runs a bundled simulation in a worker thread under a watchdog. An event that never ends or exhausts the memory is reported as a
 * violation of S13. The thread also frees the bundle when it ends, which an import in the main thread never would.
 */
import { rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { SimulationOptions, SimulationResult } from '../simulation/simulation.ts';
import { ACTIVE_MUTATION, REACHED_MUTATIONS } from './instrument.ts';

export type RunViolation = NonNullable<SimulationResult['violation']>;

/** A finished run, or one that the watchdog aborted. `reached` is filled only by bundles that record coverage. */
export type Outcome =
  | { result: SimulationResult; violation: RunViolation | null; reached: ReadonlySet<number> }
  | { result: null; violation: RunViolation };

/** The limits at which the watchdog aborts a run. */
export interface Limits {
  /** The wall time allowed for one event. The slowest normal events take milliseconds. */
  eventMs: number;
  /** The number of events allowed in one run. */
  events?: number;
}

/** Generous enough for the largest clusters on a machine that stalls now and then. */
export const DEFAULT_LIMITS: Limits = { eventMs: 30_000 };

/** Forming the swarm happens before the first counted event, and may take this many times `eventMs`. */
const STARTUP_FACTOR = 4;

const THREAD_SOURCE = `
const { parentPort, workerData: { file, progress } } = require('node:worker_threads');
const active = globalThis.${ACTIVE_MUTATION} = new Int32Array(1);
const reached = globalThis.${REACHED_MUTATIONS} = new Set();
const simulation = import(file);
parentPort.on('message', async ({ mutation, options }) => {
  const { simulate } = await simulation;
  active[0] = mutation;
  reached.clear();
  const result = simulate({ ...options, progress });
  parentPort.postMessage({ result, violation: result.violation, reached });
});
`;

/** Calls `work` with a thread that runs the bundle in `file`, then ends the thread and deletes the file. */
export async function withWatchdog<T>(
  file: string,
  limits: Limits,
  work: (thread: WatchedThread) => Promise<T>,
): Promise<T> {
  const thread = new WatchedThread(file, limits);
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
  private readonly limits: Limits;
  /** Shared with the thread: the virtual time and the number of the current event. */
  private readonly progress = new Float64Array(new SharedArrayBuffer(16));

  constructor(file: string, limits: Limits) {
    this.file = pathToFileURL(file).href;
    this.limits = limits;
  }

  /** Runs one seed; calls must not overlap. `mutation` selects one in an instrumented bundle. Rejects if the bundle cannot run. */
  async run(options: SimulationOptions, mutation = 0): Promise<Outcome> {
    const { file, progress, limits } = this;
    this.worker ??= new Worker(THREAD_SOURCE, { eval: true, workerData: { file, progress } });
    const { worker } = this;
    worker.removeAllListeners('message').removeAllListeners('error');
    progress.fill(0);
    let timer: ReturnType<typeof setInterval> | undefined;
    const outcome = await new Promise<Outcome>((resolve, reject) => {
      worker.once('message', resolve);
      worker.once('error', (error: NodeJS.ErrnoException) =>
        error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? resolve(this.abort('ran out of memory')) : reject(error),
      );
      let [before, stalledMs] = [0, 0];
      timer = setInterval(() => {
        const event = progress[1]!;
        stalledMs = event === before ? stalledMs + limits.eventMs : 0;
        before = event;
        if (stalledMs >= limits.eventMs * (event === 0 ? STARTUP_FACTOR : 1))
          resolve(this.abort(`has not ended after ${stalledMs / 1000} s of wall time`));
        else if (event > (limits.events ?? event)) resolve(this.abort('exceeds the event limit'));
      }, limits.eventMs);
      worker.postMessage({ mutation, options });
    }).finally(() => clearInterval(timer));
    if (!outcome.result) await this.end();
    return outcome;
  }

  async end(): Promise<void> {
    await this.worker?.terminate();
    this.worker = null;
  }

  private abort(why: string): Outcome {
    const [at = 0, event = 0] = this.progress;
    const invariant = 'S13 events end';
    const what = event === 0 ? 'forming the swarm' : `event ${event}`;
    return {
      result: null,
      violation: { invariant, message: `${invariant}: ${what} ${why}`, at: at / 1e6, event },
    };
  }
}
