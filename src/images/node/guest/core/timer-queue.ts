/** The timers that wait, and the host's wake-ups for them. */

import { call } from './host.ts';

export interface Timer {
  dueMs: number;
  fire(): void;
}

/** Times since the epoch lose fractions of this size. */
const ROUNDING_MS = 0.01;

export class TimerQueue {
  /** The earliest is last. */
  readonly #timers: Timer[] = [];
  /** The times of the wake-ups that are on their way. The earliest is last. */
  readonly #wakeUps: number[] = [];

  add(timer: Timer): void {
    this.#timers.splice(this.#firstDueBy(timer.dueMs), 0, timer);
  }

  remove(timer: Timer): boolean {
    const index = this.#timers.lastIndexOf(timer);
    if (index >= 0) this.#timers.splice(index, 1);
    return index >= 0;
  }

  /** The earliest is first. */
  due(untilMs: number): Timer[] {
    return this.#timers.slice(this.#firstDueBy(untilMs + ROUNDING_MS)).reverse();
  }

  /** Returns the time. */
  woken(): number {
    this.#wakeUps.pop();
    return call('now');
  }

  wakeAt(timeMs: number): void {
    if (timeMs >= (this.#wakeUps.at(-1) ?? Number.POSITIVE_INFINITY)) return;
    this.#wakeUps.push(timeMs);
    call('wakeIn', Math.max(1, timeMs - call('now')));
  }

  wakeForFirst(): void {
    const first = this.#timers.at(-1);
    if (first) this.wakeAt(first.dueMs);
  }

  #firstDueBy(timeMs: number): number {
    let low = 0;
    let high = this.#timers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#timers[middle]!.dueMs > timeMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
