/** Tracks what the current command line of a terminal is waiting for. */
import type { CancelSignal } from '../../protocol/api.ts';
import { whenWoken } from '../../shell/os/cancel.ts';

/** Time has to pass at the `live end` or at the `playhead`. A `copy` answers by itself. */
type Awaited = 'live end' | 'playhead' | 'copy';

export class CommandWaits {
  readonly #pending = new Map<Promise<unknown>, Awaited>();
  readonly #conditions = new Map<() => boolean, () => void>();
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Counts a promise as a wait until it settles, and returns it. The caller handles a rejection. */
  on<Result>(awaited: Awaited, promise: Promise<Result>): Promise<Result> {
    const end = (): void => {
      if (this.#pending.delete(promise)) this.#onChange();
    };
    this.#pending.set(promise, awaited);
    promise.then(end, end);
    this.#onChange();
    return promise;
  }

  has(awaited: Awaited): boolean {
    return [...this.#pending.values()].includes(awaited);
  }

  /** Stops counting the waits so far, which belong to background jobs and interrupted commands. */
  forget(): void {
    this.#pending.clear();
  }

  /** Resolves when `check` finds the condition met, or the signal is aborted. */
  async until(isMet: () => boolean, signal?: CancelSignal): Promise<void> {
    if (!signal?.aborted) await whenWoken((wake) => this.#conditions.set(isMet, wake), signal);
    this.#conditions.delete(isMet);
  }

  check(): void {
    for (const [isMet, wake] of this.#conditions) if (isMet()) wake();
  }
}
