/**
 * A minimal `AbortController` for Ctrl-C and broken pipes, because the shell uses no platform APIs. A source can follow
 * a parent, as the stages of a pipeline follow the terminal's interrupt.
 */
import type { CancelSignal } from '../../protocol/api.ts';

/** Owns a `CancelSignal` and can abort it, once. */
export class CancelSource {
  #aborted = false;
  #isTermination = false;
  #listeners = new Set<() => void>();
  #release: (() => void) | null = null;
  readonly signal: CancelSignal;

  constructor(parent?: CancelSignal) {
    const isAborted = (): boolean => this.#aborted;
    const isTermination = (): boolean => this.#isTermination;
    this.signal = {
      get aborted() {
        return isAborted();
      },
      get isTermination() {
        return isTermination();
      },
      addEventListener: (_type, listener) => void this.#listeners.add(listener),
      removeEventListener: (_type, listener) => void this.#listeners.delete(listener),
    };
    if (parent) this.#follow(parent);
  }

  #follow(parent: CancelSignal): void {
    if (parent.aborted) {
      this.#aborted = true;
      this.#isTermination = parent.isTermination ?? false;
      return;
    }
    const listener = (): void => this.abort(parent.isTermination);
    parent.addEventListener('abort', listener);
    this.#release = () => parent.removeEventListener('abort', listener);
  }

  abort(isTermination = false): void {
    if (this.#aborted) return;
    this.#aborted = true;
    this.#isTermination = isTermination;
    this.release();
    for (const listener of [...this.#listeners]) listener();
    this.#listeners.clear();
  }

  /** Stops following the parent. Call it when the work under this source has ended. */
  release(): void {
    this.#release?.();
    this.#release = null;
  }
}

/** Resolves when `signal` is aborted; `forget` takes the listener away again. */
export function whenAborted(signal: CancelSignal): { promise: Promise<void>; forget(): void } {
  let listener: () => void = () => {};
  const promise = new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    else {
      listener = () => resolve();
      signal.addEventListener('abort', listener);
    }
  });
  return { promise, forget: () => signal.removeEventListener('abort', listener) };
}

/** Resolves when the function that `register` gets is called, or when `signal` is aborted. */
export function whenWoken(register: (wake: () => void) => void, signal?: CancelSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = (): void => {
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    register(wake);
    signal?.addEventListener('abort', wake);
  });
}
