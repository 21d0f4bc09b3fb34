/** Reads and compares the times of the Engine API. */
import { zoneSeconds } from '../../lib/text/calendar.ts';
import { unixMsOf } from '../../lib/text/date-format.ts';

/** Milliseconds since the epoch of an RFC 3339 time of the Engine API (nanoseconds are cut); NaN for Go's zero time. */
export function epochMilliseconds(time: string | undefined): number {
  const match = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/.exec(time ?? '');
  if (!match || match[1] === '0001') return Number.NaN;
  const [, year, month, day, hour, minute, second, fraction] = match;
  const midnight = unixMsOf({ year: Number(year), month: Number(month) - 1, day: Number(day) });
  const clock = (Number(hour) * 60 + Number(minute)) * 60 + Number(second);
  const millis = Number((fraction ?? '').padEnd(3, '0').slice(0, 3));
  return midnight + (clock - zoneSeconds(match[8]!)) * 1000 + millis;
}

/** The longest age that Go's durations can hold: that of the zero time. */
const longestAge = 9_223_372_036_854;

/** Milliseconds from a time of the Engine API to `now`. */
export function ageMilliseconds(time: string | undefined, now: number): number {
  const then = epochMilliseconds(time);
  return Number.isNaN(then) ? longestAge : now - then;
}

/** Orders times of the Engine API down to the nanosecond; the zero time comes first. */
export function compareTimes(a: string, b: string): number {
  const [first, second] = [epochMilliseconds(a), epochMilliseconds(b)];
  if (Number.isNaN(first) || Number.isNaN(second)) return Number(Number.isNaN(second)) - Number(Number.isNaN(first));
  return first - second || nanosecondsOf(a) - nanosecondsOf(b);
}

function nanosecondsOf(time: string): number {
  return Number((/\.(\d+)/.exec(time)?.[1] ?? '').padEnd(9, '0').slice(0, 9));
}
