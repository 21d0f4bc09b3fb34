/**
 * Decides how much virtual time a shell's work takes. Work is counted in slices of about a millisecond of real time.
 * Simplified: commands that compute for long without a pause are slowed down, so that minutes of an endless loop can be
 * simulated in seconds.
 */
import type { CancelSignal } from '../../protocol/api.ts';
import type { HostContext } from '../process.ts';

/** The slices that a command line may use at full speed. */
const BURST = 1500;
const SLOW_SLICE_MS = 1000;

/** A pause of at least `MIN_PAUSE_MS` earns a slice back for each `PAUSE_PER_SLICE_MS`. */
const MIN_PAUSE_MS = 10;
const PAUSE_PER_SLICE_MS = 40;

/** The length of a rest at full speed. */
export const REST_MS = 1;

const NOTE = 'swarmscope: this command computes without a pause, so it is slowed down.\n';

export class Throttle {
  #used = 0;
  #busyUntil = Number.NEGATIVE_INFINITY;
  #warn: ((note: string) => void) | null = null;

  /** Every command line starts at full speed. `warn` is called when it is first slowed down. */
  reset(warn: (note: string) => void): void {
    this.#used = 0;
    this.#busyUntil = Number.NEGATIVE_INFINITY;
    this.#warn = warn;
  }

  /** Returns the milliseconds to wait after this work, beyond the usual. */
  charge(slices: number, nowMs: number): number {
    const pause = nowMs - this.#busyUntil;
    if (pause >= MIN_PAUSE_MS) this.#used = Math.max(0, this.#used - pause / PAUSE_PER_SLICE_MS);
    const delay = this.#used >= BURST ? slices * SLOW_SLICE_MS : 0;
    this.#used = Math.min(BURST, this.#used + slices);
    this.#busyUntil = Math.max(this.#busyUntil, nowMs + delay);
    if (delay > 0) {
      this.#warn?.(NOTE);
      this.#warn = null;
    }
    return delay;
  }
}

/** Yields to the simulation after `slices` of work. */
export function rest({ clock, throttle }: HostContext, signal?: CancelSignal, slices = 1): Promise<void> {
  return clock.sleep(REST_MS + (throttle?.charge(slices, clock.now()) ?? 0), signal);
}
