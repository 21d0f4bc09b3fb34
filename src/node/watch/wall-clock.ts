/** The watcher's source of time, which tests replace. */
export interface WallClock {
  /** Unix milliseconds. */
  now(): number;
  /** Calls back after `ms` milliseconds. Returns a function that cancels the timer. */
  later(callback: () => void, ms: number): () => void;
}
