/** Formats times as `strftime` does, always in UTC and in English. It has its own calendar and does not use `Date`. */

export const days = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
export const months = 'January February March April May June July August September October November December'.split(
  ' ',
);

const DAY_MS = 86_400_000;

/** A broken-down UTC time. `month` and `weekday` (0 = Sunday) count from 0, and `yearDay` from 1. */
export interface Calendar {
  unixMs: number;
  year: number;
  month: number;
  day: number;
  weekday: number;
  yearDay: number;
  hour: number;
  minute: number;
  second: number;
}

/** The fields of a date and time. Months and days that are out of range carry over. */
export interface DateParts {
  year: number;
  /** From 0. */
  month: number;
  day: number;
  hour?: number;
  minute?: number;
  second?: number;
}

/** Unix milliseconds of a date and time in UTC. */
export function unixMsOf({ year, month, day, hour = 0, minute = 0, second = 0 }: DateParts): number {
  const monthInYear = ((month % 12) + 12) % 12;
  const days = daysBefore(year + Math.floor(month / 12), monthInYear) + day - 1;
  return days * DAY_MS + ((hour * 60 + minute) * 60 + second) * 1000;
}

/** Days since 1970-01-01 of the first day of a month in the Gregorian calendar. */
function daysBefore(year: number, month: number): number {
  // Years are counted from March, so that the leap day is the last one of its year.
  const shifted = month < 2 ? year - 1 : year;
  const monthFromMarch = (month + 10) % 12;
  const leapDays = Math.floor(shifted / 4) - Math.floor(shifted / 100) + Math.floor(shifted / 400);
  // From March on, every five months have 153 days. 719,468 days lie between 0000-03-01 and 1970-01-01.
  return shifted * 365 + leapDays + Math.floor((monthFromMarch * 153 + 2) / 5) - 719_468;
}

export function calendarOf(unixMs: number): Calendar {
  const days = Math.floor(unixMs / DAY_MS);
  const msOfDay = unixMs - days * DAY_MS;
  let year = 1970 + Math.floor(days / 365.2425);
  if (daysBefore(year + 1, 0) <= days) year++;
  if (daysBefore(year, 0) > days) year--;
  // Starts from an estimate, because this runs for every task. Dividing by 29 never gives too early a month.
  let month = Math.min(11, Math.floor((days - daysBefore(year, 0)) / 29));
  while (daysBefore(year, month) > days) month--;
  return {
    unixMs,
    year,
    month,
    day: days - daysBefore(year, month) + 1,
    weekday: (((days + 4) % 7) + 7) % 7,
    yearDay: days - daysBefore(year, 0) + 1,
    hour: Math.floor(msOfDay / 3_600_000),
    minute: Math.floor(msOfDay / 60_000) % 60,
    second: Math.floor(msOfDay / 1000) % 60,
  };
}

/** One field's text and its padding. */
interface Field {
  text: string;
  width: number;
  fill: '0' | ' ';
}

/**
 * Formats Unix milliseconds. Between `%` and the letter may stand GNU's flags (`-` no filling, `_` blanks, `0` zeros, `^` capitals,
 * `#` the other case) and a width.
 */
export function formatDate(unixMs: number, format: string): string {
  const date = calendarOf(unixMs);
  return format.replace(
    /%([-_0^#]*)(\d*)[EO]?(:{0,3}z|[A-Za-z%])/g,
    (all, flags: string, width: string, conversion: string) => {
      const field = fieldOf(date, conversion);
      if (!field) return all;
      if (conversion === 'N' && width !== '')
        return field.text.slice(0, Number(width)).padEnd(Math.min(9, Number(width)), '0');
      const fill = flags.includes('_') ? ' ' : flags.includes('0') ? '0' : field.fill;
      const text = cased(field.text, conversion, flags);
      if (flags.includes('-') && conversion !== 'N') return text;
      return text.padStart(Math.min(MAX_WIDTH, width === '' ? field.width : Number(width)), fill);
    },
  );
}

const MAX_WIDTH = 1000;

function cased(text: string, conversion: string, flags: string): string {
  if (flags.includes('^')) return text.toUpperCase();
  if (!flags.includes('#')) return text;
  return conversion === 'Z' || conversion === 'p' ? text.toLowerCase() : text.toUpperCase();
}

/** The week of the year that ISO 8601 counts, and the year it belongs to: the one that has its Thursday. */
function isoWeek({ unixMs, weekday }: Calendar): { year: number; week: number } {
  const thursday = calendarOf(unixMs + (4 - (weekday || 7)) * DAY_MS);
  return { year: thursday.year, week: Math.ceil(thursday.yearDay / 7) };
}

const number = (value: number, width = 2, fill: Field['fill'] = '0'): Field => ({ text: String(value), width, fill });
const word = (text: string): Field => ({ text, width: 0, fill: ' ' });

/** The letters that stand for several others. */
export const COMPOSED_FORMATS: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  R: '%H:%M',
  r: '%I:%M:%S %p',
  T: '%H:%M:%S',
  X: '%H:%M:%S',
  x: '%m/%d/%y',
};

const FIELDS: Readonly<Record<string, (date: Calendar) => Field>> = {
  Y: ({ year }) => number(year, 1),
  y: ({ year }) => number(year % 100),
  C: ({ year }) => number(Math.floor(year / 100)),
  G: (date) => number(isoWeek(date).year, 1),
  g: (date) => number(isoWeek(date).year % 100),
  V: (date) => number(isoWeek(date).week),
  q: ({ month }) => number(Math.floor(month / 3) + 1, 1),
  m: ({ month }) => number(month + 1),
  d: ({ day }) => number(day),
  e: ({ day }) => number(day, 2, ' '),
  H: ({ hour }) => number(hour),
  I: ({ hour }) => number(hour % 12 || 12),
  k: ({ hour }) => number(hour, 2, ' '),
  l: ({ hour }) => number(hour % 12 || 12, 2, ' '),
  U: ({ yearDay, weekday }) => number(Math.floor((yearDay + 6 - weekday) / 7)),
  W: ({ yearDay, weekday }) => number(Math.floor((yearDay + 6 - ((weekday + 6) % 7)) / 7)),
  M: ({ minute }) => number(minute),
  S: ({ second }) => number(second),
  N: ({ unixMs }) => word(String(Math.floor((unixMs - Math.floor(unixMs / 1000) * 1000) * 1e6)).padStart(9, '0')),
  p: ({ hour }) => word(hour < 12 ? 'AM' : 'PM'),
  P: ({ hour }) => word(hour < 12 ? 'am' : 'pm'),
  s: ({ unixMs }) => number(Math.floor(unixMs / 1000), 1),
  a: ({ weekday }) => word(days[weekday]!.slice(0, 3)),
  A: ({ weekday }) => word(days[weekday]!),
  b: ({ month }) => word(months[month]!.slice(0, 3)),
  h: ({ month }) => word(months[month]!.slice(0, 3)),
  B: ({ month }) => word(months[month]!),
  j: ({ yearDay }) => number(yearDay, 3),
  u: ({ weekday }) => number(weekday || 7, 1),
  w: ({ weekday }) => number(weekday, 1),
  Z: () => word('UTC'),
  z: () => word('+0000'),
  ':z': () => word('+00:00'),
  '::z': () => word('+00:00:00'),
  ':::z': () => word('+00'),
  n: () => word('\n'),
  t: () => word('\t'),
  '%': () => word('%'),
};

function fieldOf(date: Calendar, letter: string): Field | undefined {
  const composed = COMPOSED_FORMATS[letter];
  return composed ? word(formatDate(date.unixMs, composed)) : FIELDS[letter]?.(date);
}

/** The formats of `date -I`, by their precision. */
export const ISO_FORMATS: Readonly<Record<string, string>> = {
  date: '%F',
  hours: '%FT%H%:z',
  minutes: '%FT%R%:z',
  seconds: '%FT%T%:z',
  ns: '%FT%T,%N%:z',
};
