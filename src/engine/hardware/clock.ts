/**
 * A machine's clock, which may run fast or slow or be set wrong. It has the usual two readings (`clock_gettime(2)`):
 * monotonic time, which drives timers and can only drift, and wall time, which also jumps when the clock is set.
 */
import type { Micros } from '../../protocol/events.ts';

export interface ClockState {
  /** Seconds on this clock per true second. */
  rate: number;
  /** The monotonic reading at `since`. */
  base: Micros;
  since: Micros;
  /** Wall time minus monotonic time. */
  offset: Micros;
}

export function trueClock(): ClockState {
  return { rate: 1, base: 0, since: 0, offset: 0 };
}

export function monotonicTime({ rate, base, since }: ClockState, now: Micros): Micros {
  return base + Math.round((now - since) * rate);
}

/** Converts a monotonic reading to the simulation's time. One from before the rate last changed is taken at true speed. */
export function trueTime({ rate, base, since }: ClockState, reading: Micros): Micros {
  return since + (reading < base ? reading - base : Math.floor((reading - base) / rate));
}

export function wallTime(clock: ClockState, now: Micros): Micros {
  return monotonicTime(clock, now) + clock.offset;
}

/** Changes the clock's rate from now on. */
export function setClockRate(clock: ClockState, rate: number, now: Micros): void {
  clock.base = monotonicTime(clock, now);
  clock.since = now;
  clock.rate = rate;
}

/** Sets the wall clock forward or back. */
export function jumpClock(clock: ClockState, by: Micros): void {
  clock.offset += by;
}

/** Restores the true rate and wall time, as a time server does. Monotonic time continues from its current value. */
export function resetClock(clock: ClockState, now: Micros): void {
  setClockRate(clock, 1, now);
  clock.offset = now - clock.base;
}

export function isClockTrue({ rate, base, since, offset }: ClockState): boolean {
  return rate === 1 && base + offset === since;
}
