/** Time limits for the steps of a benchmark, so that a slow or failing step costs only its own rows. */
import { runInNewContext } from 'node:vm';
import type { Measurement } from '../measurement.ts';

/** A row before it is measured. */
export type Target = Omit<Measurement, 'values'>;

/** A step gets the seconds that it may take, and returns the values of each of its rows. */
export type Step = (seconds: number) => number[][] | Promise<number[][]>;

export class TimeBudget {
  readonly #endsAt: number;

  constructor(seconds: number) {
    this.#endsAt = performance.now() + seconds * 1000;
  }

  /** Runs a step for at most `limit` seconds. If it fails or is late, its rows have no values and name the cause. */
  async measure(limit: number, rows: readonly Target[], step: Step): Promise<Measurement[]> {
    const seconds = Math.min(limit, Math.floor((this.#endsAt - performance.now()) / 1000));
    let timer: NodeJS.Timeout | undefined;
    try {
      if (seconds < 1) throw new Error('no time was left');
      const late = new Promise<never>((_, reject) => {
        timer = setTimeout(() => reject(new Error(`not finished within ${seconds} s`)), seconds * 1000);
      });
      const values = await Promise.race([step(seconds), late]);
      return rows.map((row, index) => ({ ...row, values: values[index]! }));
    } catch (error) {
      const [beside = ''] = String(error).split('\n');
      return rows.map((row) => ({ ...row, values: [], beside }));
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Runs synchronous work, which no timer can interrupt, and throws after `seconds`. */
export function interruptAfter<T>(seconds: number, work: () => T): T {
  return runInNewContext('work()', { work }, { timeout: seconds * 1000 }) as T;
}
