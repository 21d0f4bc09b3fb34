/**
 * Extrapolates virtual time between two snapshots, for drawing at display rate: the last known time plus the wall time
 * since then at the current rate. It never runs more than 200 ms of wall time past a snapshot that is due, so a slow
 * worker shows as slow time, and never runs backwards at a constant rate. After a pause or a slowdown the exact time
 * applies.
 */

import type { Micros } from '../../protocol/events.ts';
import { storyRate } from '../../protocol/request-story.ts';
import type { TimeState } from '../../protocol/worker-messages.ts';

/** How far, in wall milliseconds, drawing may run past a snapshot that is due. */
const HORIZON_MS = 200;

/** The pure calculation, exported for tests. */
export function extrapolate(time: TimeState, elapsedMs: number, shown: Micros, gap: Micros = 0): Micros {
  if (!time.playing || time.storyMs !== undefined) return time.now;
  const ahead = Math.min(Math.max(elapsedMs, 0) * 1000 * time.rate, gap + HORIZON_MS * 1000 * time.rate);
  return Math.max(shown, time.now + ahead);
}

export const timeAtStart: TimeState = {
  now: 0,
  playing: true,
  speed: 1,
  rate: 1,
  slowed: null,
  skipping: null,
  autoSlow: true,
  pace: { elections: true, scheduling: true, waiting: true },
  newest: null,
};

let last: TimeState = { ...timeAtStart, playing: false };
let receivedAt = 0;
let shown: Micros = 0;
let expectedGap: Micros = 0;

/** Notes that the worker may let this much virtual time pass between two snapshots. */
export function expectGap(gap: Micros): void {
  expectedGap = gap;
}

/** Virtual time now, in microseconds. */
export function virtualNow(): Micros {
  shown = extrapolate(last, performance.now() - receivedAt, shown, expectedGap);
  return shown;
}

/** The clock of the followed request's story. */
export function storyMsNow(): number {
  const { storyMs = 0, playing, speed } = last;
  return storyMs + (playing ? (performance.now() - receivedAt) * storyRate(speed) : 0);
}

/** Records the time state that the worker has sent. */
export function noteTime(time: TimeState): void {
  // Time that was extrapolated at a fast rate must not stall the clock after the rate has dropped.
  if (time.rate < last.rate) shown = Math.min(shown, time.now);
  // Time does jump when the user returns to the newest moment, or goes to an earlier one by a seek, a branch or Undo.
  if (time.newest !== last.newest || time.now < last.now) shown = time.now;
  last = time;
  receivedAt = performance.now();
}

/** Resets the clock when another cluster is loaded. */
export function resetVirtualNow(time: TimeState): void {
  last = time;
  receivedAt = performance.now();
  shown = time.now;
}
