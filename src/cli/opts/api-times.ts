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
  return first - second || Number(nanosecondDigits(a)) - Number(nanosecondDigits(b));
}

/** Returns the fraction of a time's seconds as nine digits. */
export function nanosecondDigits(time: string): string {
  return (/\.(\d+)/.exec(time)?.[1] ?? '').padEnd(9, '0').slice(0, 9);
}

/** Returns the name of the date's part that is out of range, or null. */
export function partOutOfRange(date: string): string | null {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = date.match(/\d+/g)!.map(Number);
  if (month < 1 || month > 12) return 'month';
  const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const days = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1]!;
  if (day < 1 || day > days) return 'day';
  if (hour > 23) return 'hour';
  if (minute > 59) return 'minute';
  return second > 59 ? 'second' : null;
}
