/**
 * Parses dates, either by format like `strptime` or in the free form of `date -d` and `touch -d`.
 * Source: strptime(3); GNU coreutils manual, "Date input formats".
 */
import { COMPOSED_FORMATS, calendarOf, days, months, unixMsOf } from '../../lib/text/date-format.ts';

// --- by a format ----------------------------------------------------------------------------------------------------------

interface DateFields {
  year: number;
  month: number;
  day: number;
  hour: number;
  minute: number;
  second: number;
  isAfternoon: boolean | null;
  yearDay: number | null;
  unixSeconds: number | null;
}

const numberFields: Readonly<Record<string, { digits: number; put(reading: DateFields, value: number): void }>> = {
  Y: { digits: 4, put: (reading, value) => void (reading.year = value) },
  y: { digits: 2, put: (reading, value) => void (reading.year = value + (value < 69 ? 2000 : 1900)) },
  m: { digits: 2, put: (reading, value) => void (reading.month = value - 1) },
  d: { digits: 2, put: (reading, value) => void (reading.day = value) },
  e: { digits: 2, put: (reading, value) => void (reading.day = value) },
  H: { digits: 2, put: (reading, value) => void (reading.hour = value) },
  I: { digits: 2, put: (reading, value) => void (reading.hour = value) },
  M: { digits: 2, put: (reading, value) => void (reading.minute = value) },
  S: { digits: 2, put: (reading, value) => void (reading.second = value) },
  j: { digits: 3, put: (reading, value) => void (reading.yearDay = value) },
  s: { digits: 12, put: (reading, value) => void (reading.unixSeconds = value) },
};

/**
 * Parses a date by format and returns it with the remaining text, or null if it does not match. Time zones are ignored.
 */
export function readDate(text: string, format: string): { unixMs: number; rest: string } | null {
  const reading: DateFields = {
    ...{ year: 1900, month: 0, day: 1, hour: 0, minute: 0, second: 0 },
    ...{ isAfternoon: null, yearDay: null, unixSeconds: null },
  };
  const rest = readFields(
    text,
    format.replace(/%([TRDFrc])/g, (_all, letter: string) => COMPOSED_FORMATS[letter]!),
    reading,
  );
  if (rest === null) return null;
  if (reading.unixSeconds !== null) return { unixMs: reading.unixSeconds * 1000, rest };
  const { isAfternoon, yearDay } = reading;
  const hour = isAfternoon === null ? reading.hour : (reading.hour % 12) + (isAfternoon ? 12 : 0);
  const date = yearDay === null ? reading : { ...reading, month: 0, day: yearDay };
  return { unixMs: unixMsOf({ ...date, hour }), rest };
}

function readFields(text: string, format: string, reading: DateFields): string | null {
  let rest = text;
  for (const part of format.match(/%[EO]?.|\s+|./gs) ?? []) {
    const letter = part.length > 1 && part.startsWith('%') ? part.at(-1)! : '';
    const found = letter === '' ? literal(rest, part) : readField(rest, letter, reading);
    if (found === null) return null;
    rest = rest.slice(found);
  }
  return rest;
}

/** Returns the number of characters matched, or null on a mismatch. */
function literal(text: string, part: string): number | null {
  if (/^\s/.test(part)) return /^\s*/.exec(text)![0].length;
  return text.startsWith(part) ? part.length : null;
}

function readField(text: string, letter: string, reading: DateFields): number | null {
  const field = Object.hasOwn(numberFields, letter) ? numberFields[letter] : undefined;
  if (field) {
    const found = new RegExp(`^\\s*\\d{1,${field.digits}}`).exec(text);
    if (!found) return null;
    field.put(reading, Number(found[0]));
    return found[0].length;
  }
  const names = { a: days, A: days, b: months, B: months, h: months }[letter];
  if (names) {
    const index = names.findIndex((name) => text.toLowerCase().startsWith(name.slice(0, 3).toLowerCase()));
    if (index < 0) return null;
    if (names === months) reading.month = index;
    const whole = names[index]!;
    return text.toLowerCase().startsWith(whole.toLowerCase()) ? whole.length : 3;
  }
  const others: Readonly<Record<string, RegExp>> = {
    p: /^[AP]M/i,
    Z: /^[A-Za-z]+/,
    z: /^(?:Z|[-+]\d{2}:?(?:\d{2})?)/,
    n: /^\s*/,
    t: /^\s*/,
    '%': /^%/,
  };
  const found = (Object.hasOwn(others, letter) ? others[letter] : undefined)?.exec(text);
  if (!found) return null;
  if (letter === 'p') reading.isAfternoon = /^p/i.test(found[0]);
  return found[0].length;
}

// --- as people write them -------------------------------------------------------------------------------------------------

/** The parts of a free-form date that are parsed so far. */
interface ParsedDate {
  date: { year: number; month: number; day: number } | null;
  time: { hour: number; minute: number; second: number } | null;
  /** East of Greenwich; null until one is named. */
  zoneMinutes: number | null;
  weekday: { index: number; weeks: number } | null;
  /** Relative offsets, which are applied last. */
  steps: Step[];
}

interface Step {
  months: number;
  days: number;
  ms: number;
}

/** Names of zones, in hours from Greenwich. */
const zones: Readonly<Record<string, number>> = {
  ...{ utc: 0, gmt: 0, z: 0, wet: 0, bst: 1, cet: 1, cest: 2, eet: 2, eest: 3, msk: 3 },
  ...{ est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7 },
};

const units: Readonly<Record<string, { months?: number; days?: number; ms?: number }>> = {
  year: { months: 12 },
  month: { months: 1 },
  fortnight: { days: 14 },
  week: { days: 7 },
  day: { days: 1 },
  hour: { ms: 3_600_000 },
  minute: { ms: 60_000 },
  min: { ms: 60_000 },
  second: { ms: 1000 },
  sec: { ms: 1000 },
  tomorrow: { days: 1 },
  yesterday: { days: -1 },
  today: {},
  now: {},
};

const ordinals: Readonly<Record<string, number>> = {
  ...{ last: -1, this: 0, next: 1, first: 1, third: 3, fourth: 4, fifth: 5, sixth: 6 },
  ...{ seventh: 7, eighth: 8, ninth: 9, tenth: 10, eleventh: 11, twelfth: 12 },
};

/** A pattern for the start of the text, and a handler that records the match, or returns false to try the next rule. */
type Rule = [RegExp, (parsed: ParsedDate, found: RegExpExecArray, now: number) => boolean];

const rules: readonly Rule[] = [
  // `2026-01-31`, `20260131`, `2026/01/31`; `1230` as the time after a date; `1/31/2026`
  [/^(\d{4})-(\d{1,2})-(\d{1,2})(?!\d)T?/i, (parsed, [, year, month, day]) => setDate(parsed, year, month, day)],
  [/^(\d{4})(\d{2})(\d{2})(?![\d:])/, (parsed, [, year, month, day]) => setDate(parsed, year, month, day)],
  [/^(\d{4})\/(\d{1,2})\/(\d{1,2})(?!\d)/, (parsed, [, year, month, day]) => setDate(parsed, year, month, day)],
  [/^(\d{2})(\d{2})(?![\d:/])/, (parsed, found) => parsed.date !== null && setTime(parsed, found)],
  [
    /^(\d{1,2})\/(\d{1,2})(?:\/(\d{2,4}))?(?!\d)/,
    (parsed, [, month, day, year], now) => setDate(parsed, year ?? String(calendarOf(now).year), month, day),
  ],
  // `12:30:05 pm`, `5pm` (the empty groups stand for minutes and seconds); the zone `+01:00`; `-3 days`
  [/^(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,]\d+)?)?\s*([ap]\.?m\.?)?/i, setTime],
  [/^(\d{1,2})\s*()()([ap]\.?m\.?)(?![a-z])/i, setTime],
  [/^([-+])(\d{1,2}):?(\d{2})?(?!\d)/, setZone],
  [/^([-+]?)\s*(\d+)\s*([a-z]+)/i, addSteps],
  // `31 Jan 2026`, `Jan 31, 2026`
  [
    /^(\d{1,2})[\s-]*([a-z]{3,9})\.?(?:[\s,-]*(\d{4})(?!\d|:))?/i,
    (parsed, [, day, name, year], now) => setNamed(parsed, name, day, year, now),
  ],
  [
    /^([a-z]{3,9})\.?\s*(\d{1,2})(?![\d:])(?:[\s,]*(\d{4})(?!\d|:))?/i,
    (parsed, [, name, day, year], now) => setNamed(parsed, name, day, year, now),
  ],
  // `next week`; `UTC`; `ago`; `monday` or `yesterday`; separators
  [/^([a-z]+)\s+([a-z]+)/i, addOrdinal],
  [/^(utc|gmt|z|[a-z]{1,3}[sd]?t)(?![a-z])/i, setZoneByName],
  [/^ago(?![a-z])/i, applyAgo],
  [/^([a-z]+)/i, addWord],
  [/^[\s,]+/, () => true],
];

/** Unix milliseconds of a date as people write it; null if it cannot be read. A date without a time is its midnight. */
export function parseDateExpression(text: string, now: number): number | null {
  const seconds = /^\s*@(-?\d+)(?:[.,](\d+))?\s*$/.exec(text);
  if (seconds) return Number(seconds[1]) * 1000 + Number(`0.${seconds[2] ?? '0'}`) * 1000;
  const parsed: ParsedDate = { date: null, time: null, zoneMinutes: null, weekday: null, steps: [] };
  // An empty string means today's midnight.
  if (text.trim() === '') parsed.time = { hour: 0, minute: 0, second: 0 };
  for (let rest = text.trim(); rest !== '';) {
    const length = applyFirstRule(rest, parsed, now);
    if (length === 0) return null;
    rest = rest.slice(length);
  }
  return toUnixMs(parsed, now);
}

function applyFirstRule(text: string, parsed: ParsedDate, now: number): number {
  for (const [pattern, apply] of rules) {
    const found = pattern.exec(text);
    if (found && apply(parsed, found, now) !== false) return found[0].length;
  }
  return 0;
}

function toUnixMs({ date, time, zoneMinutes, weekday, steps }: ParsedDate, now: number): number {
  const today = calendarOf(now);
  const { year, month, day } = date ?? today;
  const isDayOnly = date !== null || weekday !== null;
  const { hour, minute, second } = time ?? (isDayOnly ? { hour: 0, minute: 0, second: 0 } : today);
  const subsecondMs = time === null && !isDayOnly ? now - Math.floor(now / 1000) * 1000 : 0;
  const [months, dayCount, ms] = (['months', 'days', 'ms'] as const).map((part) =>
    steps.reduce((sum, step) => sum + step[part], 0),
  ) as [number, number, number];
  const at = unixMsOf({ year, month: month + months, day: day + dayCount, hour, minute, second }) + subsecondMs;
  // A weekday is ignored if a date is given.
  const ahead = weekday && !date ? daysUntil(weekday, calendarOf(at).weekday) : 0;
  return at + ahead * 86_400_000 + ms - (zoneMinutes ?? 0) * 60_000;
}

/** From one weekday to the named one: the day itself counts unless another week was asked for. */
function daysUntil({ index, weeks }: { index: number; weeks: number }, from: number): number {
  const ahead = (index - from + 7) % 7;
  return ahead + 7 * (weeks > 0 && ahead > 0 ? weeks - 1 : weeks);
}

function setDate(parsed: ParsedDate, year = '', month = '', day = ''): boolean {
  const [y, m, d] = [Number(year), Number(month), Number(day)];
  const isValid =
    m >= 1 && m <= 12 && d >= 1 && calendarOf(unixMsOf({ year: y, month: m - 1, day: d })).month === m - 1;
  if (!isValid || parsed.date) return false;
  parsed.date = { year: year.length === 2 ? y + (y < 69 ? 2000 : 1900) : y, month: m - 1, day: d };
  return true;
}

function setNamed(parsed: ParsedDate, name = '', day = '', year: string | undefined, now: number): boolean {
  const month = months.findIndex((each) => isShortFor(name, each));
  return month >= 0 && setDate(parsed, year ?? String(calendarOf(now).year), String(month + 1), day);
}

/** `Jan` and `January`; `Sept` and `Tues` are understood, too. */
function isShortFor(text: string, name: string): boolean {
  return text.length >= 3 && name.toLowerCase().startsWith(text.toLowerCase());
}

function setTime(parsed: ParsedDate, [, hourText = '', minute = '', second = '', meridiem]: RegExpExecArray): boolean {
  const given = Number(hourText);
  const isPossible = meridiem ? given >= 1 && given <= 12 : given < 24;
  if (parsed.time || !isPossible || Number(minute) > 59 || Number(second) > 60) return false;
  const hour = meridiem ? (given % 12) + (/^p/i.test(meridiem) ? 12 : 0) : given;
  parsed.time = { hour, minute: Number(minute), second: Number(second) };
  return true;
}

/** A signed number right behind a time is its zone, even where a unit follows: `12:00 -3 hours` is an hour after 12:00-03. */
function setZone(parsed: ParsedDate, [, sign, hours = '', minutes = '0']: RegExpExecArray): boolean {
  if (!parsed.time || parsed.zoneMinutes !== null || parsed.steps.length > 0) return false;
  parsed.zoneMinutes = (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -1 : 1);
  return true;
}

function setZoneByName(parsed: ParsedDate, [, name = '']: RegExpExecArray): boolean {
  const hours = Object.hasOwn(zones, name.toLowerCase()) ? zones[name.toLowerCase()] : undefined;
  if (hours === undefined || parsed.zoneMinutes !== null) return false;
  parsed.zoneMinutes = hours * 60;
  return true;
}

function unitOf(word: string): (typeof units)[string] | undefined {
  const name = word.toLowerCase().replace(/s$/, '');
  return Object.hasOwn(units, name) ? units[name] : undefined;
}

function addUnit(parsed: ParsedDate, word: string, count: number): boolean {
  const unit = unitOf(word);
  if (!unit) return false;
  const { months = 0, days: whole = 0, ms = 0 } = unit;
  parsed.steps.push({ months: months * count, days: whole * count, ms: ms * count });
  return true;
}

function addSteps(parsed: ParsedDate, [, sign, count = '', word = '']: RegExpExecArray): boolean {
  return addUnit(parsed, word, Number(count) * (sign === '-' ? -1 : 1));
}

function addOrdinal(parsed: ParsedDate, [, which = '', word = '']: RegExpExecArray): boolean {
  const name = which.toLowerCase();
  if (!Object.hasOwn(ordinals, name)) return false;
  const count = ordinals[name]!;
  const weekday = days.findIndex((name) => isShortFor(word, name));
  if (weekday < 0) return addUnit(parsed, word, count);
  parsed.weekday = { index: weekday, weeks: count };
  return true;
}

/** `3 days ago`: negates the last offset. */
function applyAgo(parsed: ParsedDate): boolean {
  const step = parsed.steps.pop();
  if (step) parsed.steps.push({ months: -step.months, days: -step.days, ms: -step.ms });
  return step !== undefined;
}

function addWord(parsed: ParsedDate, [, word = '']: RegExpExecArray): boolean {
  const weekday = days.findIndex((name) => isShortFor(word, name));
  if (weekday < 0) return addUnit(parsed, word, 1);
  parsed.weekday = { index: weekday, weeks: 0 };
  return true;
}
