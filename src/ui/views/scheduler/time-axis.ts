/** Chooses the distance between the ticks of a time axis. */
import type { Micros } from '../../../protocol/events.ts';

const ROUND_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 3600, 7200, 18_000, 36_000];

/** Returns a round step of time that leaves at least 90 px between two numbers. */
export function axisStep(span: Micros, width: number): Micros {
  const least = (span / Math.max(1, width)) * 90;
  return (ROUND_SECONDS.find((seconds) => seconds * 1e6 >= least) ?? 86_400) * 1e6;
}
