/**
 * Dates and times, as microseconds since the Unix epoch or since midnight. An interval is the text `MONTHS DAYS MICROS`.
 * Simplified: the time zone is always UTC.
 */
import { calendarOf, formatDate, unixMsOf } from '../../../lib/text/date-format.ts';
import { NotSimulated } from '../errors.ts';

export const SECOND = 1_000_000;
export const DAY = 86_400 * SECOND;

export const floorTo = (micros: number, unit: number): number => Math.floor(micros / unit) * unit;
export const calendarAt = (micros: number): ReturnType<typeof calendarOf> => calendarOf(Math.floor(micros / 1000));

/** Months count from 0, and carry over. */
export const dayAt = (year: number, month: number, day: number): number => unixMsOf({ year, month, day }) * 1000;

const CLOCK = /^(\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?$/;
const MOMENT = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[ T]([\d:.]+))? ?(Z|UTC|([+-])(\d\d):?(\d\d)?)?$/i;

export function readTime(text: string): number | null {
  const [, hour = Number.NaN, minute = 0, second = 0] = (CLOCK.exec(text) ?? []).map((part) => Number(part ?? 0));
  return hour < 24 && minute < 60 && second < 60 ? Math.round((hour * 3600 + minute * 60 + second) * SECOND) : null;
}

/** Reads the ISO forms. `local` is the time as it is written, and `offset` that of its zone. */
export function readMoment(text: string): { local: number; offset: number } | 'out of range' | null {
  const [, year, month, day, clock = '0:00', , sign, hours = 0, minutes = 0] = MOMENT.exec(text) ?? [];
  if (year === undefined) return null;
  const [midnight, time] = [dayAt(Number(year), Number(month) - 1, Number(day)), readTime(clock)];
  if (time === null || calendarAt(midnight).month !== Number(month) - 1) return 'out of range';
  return {
    local: midnight + time,
    offset: (sign === '-' ? -60 : 60) * (Number(hours) * 60 + Number(minutes)) * SECOND,
  };
}

export const dateText = (micros: number): string => formatDate(Math.floor(micros / 1000), '%Y-%m-%d');

/** Without `scale`, the seconds have as many digits as they need. */
export function timeText(micros: number, scale?: number): string {
  const whole = Math.floor(micros / SECOND);
  const clock = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60].map((part) =>
    String(part).padStart(2, '0'),
  );
  const digits = String(micros % SECOND).padStart(6, '0');
  const fraction = scale === undefined ? digits.replace(/0+$/, '') : digits.slice(0, scale);
  return clock.join(':') + (fraction && `.${fraction}`);
}

export type Interval = readonly [months: number, days: number, micros: number];

export const UNITS: ReadonlyMap<string, Interval> = new Map([
  ['millisecond', [0, 0, 1000]],
  ['second', [0, 0, SECOND]],
  ['minute', [0, 0, 60 * SECOND]],
  ['hour', [0, 0, 3600 * SECOND]],
  ['day', [0, 1, 0]],
  ['week', [0, 7, 0]],
  ['month', [1, 0, 0]],
  ['year', [12, 0, 0]],
]);

const SHORT_UNITS: Readonly<Record<string, string>> = {
  s: 'second',
  sec: 'second',
  m: 'minute',
  min: 'minute',
  h: 'hour',
  d: 'day',
  mon: 'month',
};

export const unitNamed = (name: string): string => {
  const singular = name.toLowerCase().replace(/(?<=..)s$/, '');
  return Object.hasOwn(SHORT_UNITS, singular) ? SHORT_UNITS[singular]! : singular;
};

export const intervalOf = (cell: string): Interval => cell.split(' ').map(Number) as unknown as Interval;

/** The length of an interval, in which a month has 30 days. */
export const lengthOf = ([months, days, micros]: Interval): number => (months * 30 + days) * DAY + micros;

/** Returns `base + factor * step`. Fractions of a month become days, and those of a day hours. */
export function combined(base: Interval, step: Interval, factor: number): string {
  const months = step[0] * factor;
  const days = step[1] * factor + (months % 1) * 30;
  const micros = Math.round(step[2] * factor + (days % 1) * DAY);
  return `${base[0] + Math.trunc(months)} ${base[1] + Math.trunc(days)} ${base[2] + micros}`;
}

export function readInterval(text: string): string {
  let sum = '0 0 0';
  for (const [, clock, count, name] of text.matchAll(/(\d+:[\d:.]+)|([+-]?\d*\.?\d+) *([a-z]*)|\S/gi)) {
    const time = clock ? readTime(clock) : null;
    const step = time === null ? count && UNITS.get(unitNamed(name || 's')) : ([0, 0, time] as const);
    if (!step) throw new NotSimulated(`the interval '${text}'`);
    sum = combined(intervalOf(sum), step, Number(count ?? 1));
  }
  return sum;
}

export function intervalText([months, days, micros]: Interval): string {
  const counts = { year: Math.trunc(months / 12), mon: months % 12, day: days };
  const parts = Object.entries(counts).flatMap(([unit, count]) =>
    count ? `${count} ${unit}${count === 1 ? '' : 's'}` : [],
  );
  if (micros !== 0 || parts.length === 0) parts.push(`${micros < 0 ? '-' : ''}${timeText(Math.abs(micros))}`);
  return parts.join(' ');
}

/** A month later than the 31st is the last day of that month. */
export function shifted(moment: number, [months, days, micros]: Interval, sign: number): number {
  const { year, month, day } = calendarAt(moment);
  const target = month + sign * months;
  const midnight = Math.min(dayAt(year, target, day), dayAt(year, target + 1, 1) - DAY);
  return midnight + (moment - floorTo(moment, DAY)) + sign * (days * DAY + micros);
}
