/** Dates, numbers and the order of words, in a few locales and in UTC. Anything else is a gap. */

import { gap } from '../gaps.ts';

interface Locale {
  date(day: number, month: number, year: number): string;
  hour12: boolean;
  group: string;
  point: string;
}

const two = (value: number): string => String(value).padStart(2, '0');

const AMERICAN: Locale = { date: (d, m, y) => `${m}/${d}/${y}`, hour12: true, group: ',', point: '.' };
const GERMAN: Locale = { date: (d, m, y) => `${d}.${m}.${y}`, hour12: false, group: '.', point: ',' };

const LOCALES: Readonly<Record<string, Locale>> = {
  en: AMERICAN,
  'en-US': AMERICAN,
  'en-GB': { ...AMERICAN, date: (d, m, y) => `${two(d)}/${two(m)}/${y}`, hour12: false },
  de: GERMAN,
  'de-DE': GERMAN,
};

function localeOf(name: string | string[] = []): Locale {
  const first = [name].flat()[0] ?? 'en-US';
  return LOCALES[first] ?? gap(`the locale ${first}`);
}

function refuse(options: object, method: string): void {
  for (const name of Object.keys(options)) gap(`the option ${name} of ${method}`);
}

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

function dateInWords(date: Date, { weekday, year, month, day, ...others }: Intl.DateTimeFormatOptions): string {
  refuse(others, 'toLocaleDateString');
  if (year !== 'numeric' || day !== 'numeric' || (weekday ?? 'long') !== 'long') gap('this format of a date');
  const start = weekday ? `${WEEKDAYS[date.getUTCDay()]}, ` : '';
  return `${start}${MONTHS[date.getUTCMonth()]} ${date.getUTCDate()}, ${date.getUTCFullYear()}`;
}

function formatDate(
  date: Date,
  parts: 'date' | 'time' | 'both',
  name?: string,
  { timeZone = 'UTC', hour12: wanted, ...others }: Intl.DateTimeFormatOptions = {},
): string {
  if (Number.isNaN(date.getTime())) return 'Invalid Date';
  if (timeZone !== 'UTC') gap('time zones');
  const locale = localeOf(name);
  if (parts === 'date' && locale === AMERICAN && others.month === 'long') return dateInWords(date, others);
  refuse(others, 'toLocaleString');
  if (wanted && !locale.hour12) refuse({ hour12: true }, 'toLocaleString');
  const hours = date.getUTCHours();
  const rest = `${two(date.getUTCMinutes())}:${two(date.getUTCSeconds())}`;
  const time =
    (wanted ?? locale.hour12) ? `${hours % 12 || 12}:${rest} ${hours < 12 ? 'AM' : 'PM'}` : `${two(hours)}:${rest}`;
  const day = locale.date(date.getUTCDate(), date.getUTCMonth() + 1, date.getUTCFullYear());
  return { date: day, time, both: `${day}, ${time}` }[parts];
}

function formatNumber(
  value: number,
  name?: string,
  {
    minimumFractionDigits: least = 0,
    maximumFractionDigits: most = Math.max(3, least),
    ...others
  }: Intl.NumberFormatOptions = {},
): string {
  refuse(others, 'toLocaleString');
  if (!Number.isFinite(value)) return String(value).replace('Infinity', '∞');
  const { group, point } = localeOf(name);
  const [whole = '', digits = ''] = value.toFixed(most).split('.');
  const fraction = digits.replace(/0+$/, '').padEnd(least, '0');
  return whole.replace(/\B(?=(\d{3})+$)/g, group) + (fraction && point + fraction);
}

/** Letters decide first, then accents, then case. Simplified: all locales sort alike. */
function compare(
  a: string,
  b: string,
  { numeric, sensitivity = 'variant', ...others }: Intl.CollatorOptions = {},
): number {
  refuse(others, 'localeCompare');
  const keysOf = (text: string): string[] => {
    const letters = (numeric ? text.replace(/\d+/g, (digits) => digits.padStart(20, '0')) : text).normalize('NFD');
    const lower = letters.toLowerCase();
    return [
      lower.replace(/\p{M}/gu, ''),
      sensitivity === 'accent' || sensitivity === 'variant' ? lower : '',
      sensitivity === 'case' || sensitivity === 'variant' ? letters.replace(/\p{Lu}/gu, '\uffff') : '',
    ];
  };
  const [first, second] = [keysOf(a), keysOf(b)];
  const level = first.findIndex((key, index) => key !== second[index]);
  return level < 0 ? 0 : first[level]! < second[level]! ? -1 : 1;
}

export default { formatDate, formatNumber, compare };
