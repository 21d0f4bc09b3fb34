/**
 * Formats virtual time as Docker does: RFC 3339 in UTC without trailing zeros (`time.RFC3339Nano`).
 */
import { clockOf, dateOf, zoneSeconds } from '../../../lib/text/calendar.ts';
import { calendarOf, days, months, unixMsOf } from '../../../lib/text/date-format.ts';
import type { Micros } from '../../../protocol/events.ts';

/** Go's zero time. */
export const ZERO_TIME = '0001-01-01T00:00:00Z';

/** Milliseconds since the Unix epoch at virtual time zero. */
export type EpochMs = number;

/** Formats a virtual time. */
export function rfc3339(epochMs: EpochMs, at: Micros): string {
  const wholeMs = Math.floor(at / 1000);
  const ms = epochMs + wholeMs;
  const seconds = Math.floor(ms / 1000);
  const micros = (ms - seconds * 1000) * 1000 + (at - wholeMs * 1000);
  const fraction = micros === 0 ? '' : `.${decimals(micros, 6)}`;
  return `${dateOf(seconds)}T${clockOf(seconds)}${fraction}Z`;
}

/** Formats a virtual time as `Thu, 01 Jan 2026 00:00:00 UTC`. */
export function rfc1123(epochMs: EpochMs, at: Micros): string {
  const [year, month, date, time] = rfc3339(epochMs, at).split(/[-T.Z]/);
  const weekday = days[calendarOf(unixSeconds(epochMs, at) * 1000).weekday]!;
  return `${weekday.slice(0, 3)}, ${date} ${months[Number(month) - 1]!.slice(0, 3)} ${year} ${time} UTC`;
}

/** Converts a duration to nanoseconds. */
export function nanos(span: Micros): number {
  return Math.round(span * 1000);
}

/** Converts nanoseconds to a duration, which may be fractional. Timers round it. */
export function fromNanos(span: number): Micros {
  return span / 1000;
}

/**
 * Converts a duration that dates are computed from. A non-zero value never rounds to 0, because limits and signs are
 * checked later. Simplified: dates are whole microseconds.
 */
export function wholeMicros(span: number): Micros {
  return Math.trunc(span / 1000) || Math.sign(span);
}

/** Seconds since the Unix epoch. */
export function unixSeconds(epochMs: EpochMs, at: Micros): number {
  return Math.floor((epochMs + at / 1000) / 1000);
}

/** Parses fractional Unix seconds or RFC 3339 into virtual time. Returns null for anything else. */
export function parseTimestamp(epochMs: EpochMs, text: string): Micros | null {
  if (/^-?\d+(\.\d+)?$/.test(text)) return Math.round((Number(text) * 1000 - epochMs) * 1000);
  const match = /^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?)?(Z|[+-]\d\d:\d\d)?$/.exec(text);
  if (!match) return null;
  const [, year, month, day, hours = '0', minutes = '0', seconds = '0', zone = 'Z'] = match;
  const midnight = unixMsOf({ year: Number(year), month: Number(month) - 1, day: Number(day) }) / 1000;
  const local = midnight + Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
  return Math.round(((local - zoneSeconds(zone)) * 1000 - epochMs) * 1000);
}

/** Formats a fraction of `digits` digits without trailing zeros. */
function decimals(fraction: number, digits: number): string {
  if (fraction % 10 === 0) return decimals(fraction / 10, digits - 1);
  return String(fraction).padStart(digits, '0');
}
