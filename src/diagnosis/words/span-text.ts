/** Formats durations of simulated time for display. */
import { plural } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';

/** Formats a duration: `13.4 s`, `350 ms`, `2 min 5 s`, `90 days`. */
export function spanText(span: Micros): string {
  if (span < 1000) return `${Math.round(span)} µs`;
  if (span < 1e6) return `${Number((span / 1000).toPrecision(3))} ms`;
  const seconds = span / 1e6;
  if (seconds < 60) return `${seconds < 10 ? seconds.toFixed(1) : Number(seconds.toFixed(1))} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${Math.floor(seconds % 60)} s`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h ${minutes % 60} min`;
  const days = Math.floor(hours / 24);
  return plural(days, { one: '# day', other: '# days' }) + (hours % 24 > 0 ? ` ${hours % 24} h` : '');
}
