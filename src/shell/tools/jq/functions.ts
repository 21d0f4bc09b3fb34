/**
 * The built-in functions of jq that compute one result from the input and the values of their arguments. The tables are
 * keyed by name and arity: `'has/1'` is `has(key)`. Names with a leading `_` are internal helpers: `definitions.ts`
 * builds `sort_by` on `_sort_by`, for example.
 * Source: jq(1), version 1.6.
 * Simplified: no Bessel, gamma and error functions, no `nextafter`, `get_search_list`, `modulemeta`.
 */
import { arithmetic, splitText } from './arithmetic.ts';
import { calendarArray, parsedTime, timeText, unixSeconds } from './dates.ts';
import { formatted } from './formats.ts';
import { JsonObject } from './json-object.ts';
import { parseJson } from './json-reader.ts';
import { compactJson, textOf } from './json-writer.ts';
import { matchesOf, patternFrom, splitByPattern } from './matches.ts';
import { describe, keysIn, pathFrom, utf8Length, valueAt, withoutPaths, withValueAtPath } from './paths.ts';
import { compare, contains, isArray, isObject, isTrue, type Json, raise, sortedNames, typeOf } from './values.ts';

type ValueFunctions = Readonly<Record<string, (input: Json, ...args: Json[]) => Json>>;

/** The elements of a list, the members of an object. */
function valuesOf(value: Json): readonly Json[] {
  if (isArray(value)) return value;
  return isObject(value) ? value.values() : raise(`Cannot iterate over ${describe(value)}`);
}

const inspection: ValueFunctions = {
  'length/0': (value) => {
    if (value === null) return 0;
    if (typeof value === 'number') return Math.abs(value);
    if (typeof value === 'string') return [...value].length;
    if (isArray(value)) return value.length;
    return isObject(value) ? value.size : raise(`${describe(value)} has no length`);
  },
  'utf8bytelength/0': (value) =>
    typeof value === 'string' ? utf8Length(value) : raise(`${describe(value)} only strings have UTF-8 byte length`),
  'not/0': (value) => !isTrue(value),
  'type/0': typeOf,
  'keys/0': (value) =>
    isObject(value) ? sortedNames(value) : isArray(value) ? keysIn(value) : raise(`${describe(value)} has no keys`),
  'keys_unsorted/0': (value) =>
    isArray(value) || isObject(value) ? keysIn(value) : raise(`${describe(value)} has no keys`),
  'has/1': (value, key) => {
    if (isObject(value) && typeof key === 'string') return value.has(key);
    if (isArray(value) && typeof key === 'number') return key >= 0 && key < value.length;
    return raise(`Cannot check whether ${typeOf(value)} has a ${typeOf(key)} key`);
  },
  'contains/1': (value, wanted) =>
    typeOf(value) === typeOf(wanted)
      ? contains(value, wanted)
      : raise(`${describe(value)} and ${describe(wanted)} cannot have their containment checked`),
};

const conversions: ValueFunctions = {
  'tostring/0': textOf,
  'tojson/0': compactJson,
  'tonumber/0': (value) => {
    if (typeof value === 'number') return value;
    const parsed = typeof value === 'string' ? parseJson(value) : null;
    if (parsed && !parsed.ok) return raise(parsed.message);
    return parsed && typeof parsed.value === 'number'
      ? parsed.value
      : raise(`${describe(value)} cannot be parsed as a number`);
  },
  'fromjson/0': (value) => {
    if (typeof value !== 'string') return raise(`${describe(value)} only strings can be parsed`);
    const parsed = parseJson(value);
    return parsed.ok ? parsed.value : raise(parsed.message);
  },
  'format/1': (value, name) =>
    typeof name === 'string' ? formatted(name, value) : raise(`${describe(name)} is not a valid format`),
};

// --- lists ----------------------------------------------------------------------------------------------------------------

/** Elements with the keys that were computed for them, in the keys' order; equal ones stay as they were. */
function sortedByKeys(value: Json, keys: Json): { each: Json; key: Json }[] {
  const list = isArray(value) ? value : raise(`${describe(value)} cannot be sorted, as it is not an array`);
  return list
    .map((each, index) => ({ each, key: (keys as readonly Json[])[index]! }))
    .sort((a, b) => compare(a.key, b.key));
}

function grouped(value: Json, keys: Json): Json[][] {
  const groups: Json[][] = [];
  let last: Json | undefined;
  for (const { each, key } of sortedByKeys(value, keys)) {
    if (last !== undefined && compare(last, key) === 0) groups.at(-1)!.push(each);
    else groups.push([each]);
    last = key;
  }
  return groups;
}

/** Returns the element with the first minimal key (`sign` 1) or the last maximal key (`sign` -1). */
function extreme(value: Json, keys: Json, sign: 1 | -1): Json {
  if (!isArray(value) || !isArray(keys))
    return raise(`${describe(value)} and ${describe(keys)} cannot be iterated over`);
  let best = 0;
  for (let at = 1; at < value.length; at++) {
    const order = compare(keys[at]!, keys[best]!);
    if (sign === 1 ? order < 0 : order >= 0) best = at;
  }
  return value[best] ?? null;
}

function sum(value: Json): Json {
  const values = valuesOf(value);
  // Concatenates arrays in one step, to avoid a copy for each addition.
  if (values.length > 0 && values.every(isArray)) return (values as readonly (readonly Json[])[]).flat();
  return values.reduce<Json>((total, each) => arithmetic('+', total, each), null);
}

function flattened(list: readonly Json[], depth: number): Json[] {
  return list.flatMap((each) => (isArray(each) && depth > 0 ? flattened(each, depth - 1) : [each]));
}

function joined(value: Json, separator: Json): Json {
  let text: Json = '';
  valuesOf(value).forEach((each, index) => {
    const isPlain = typeof each === 'number' || typeof each === 'boolean';
    if (index > 0) text = arithmetic('+', text, separator);
    text = arithmetic('+', text, isPlain ? compactJson(each) : each);
  });
  return text;
}

/** Returns the indices of an element or subarray in an array, or the byte offsets of a substring. */
function indicesOf(value: Json, wanted: Json): Json {
  if (value === null) return null;
  if (typeof value === 'string' && typeof wanted === 'string') {
    const offsets: number[] = [];
    let bytes = 0;
    for (let from = 0, at = wanted === '' ? -1 : value.indexOf(wanted); at >= 0; at = value.indexOf(wanted, from)) {
      bytes += utf8Length(value.slice(from, at));
      offsets.push(bytes);
      bytes += utf8Length(wanted);
      from = at + wanted.length;
    }
    return offsets;
  }
  return valueAt(value, isArray(value) && !isArray(wanted) ? [wanted] : wanted);
}

/** Binary search. Returns the index, or -1 minus the insertion point. */
function binarySearch(value: Json, wanted: Json): Json {
  const list = isArray(value) ? value : [valueAt(value, 0)];
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compare(list[middle]!, wanted) < 0) low = middle + 1;
    else high = middle;
  }
  return low < list.length && compare(list[low]!, wanted) === 0 ? low : -1 - low;
}

const lists: ValueFunctions = {
  'add/0': sum,
  'sort/0': (value) => sortedByKeys(value, value).map(({ each }) => each),
  '_sort_by/1': (value, keys) => sortedByKeys(value, keys).map(({ each }) => each),
  '_group_by/1': grouped,
  '_min_by/1': (value, keys) => extreme(value, keys, 1),
  '_max_by/1': (value, keys) => extreme(value, keys, -1),
  'min/0': (value) => extreme(value, value, 1),
  'max/0': (value) => extreme(value, value, -1),
  'flatten/0': (value) => flattened(valuesOf(value), Number.POSITIVE_INFINITY),
  'flatten/1': (value, depth) =>
    typeof depth === 'number' && depth < 0
      ? raise('flatten depth must not be negative')
      : flattened(valuesOf(value), typeof depth === 'number' ? depth : Number.POSITIVE_INFINITY),
  'join/1': joined,
  'indices/1': indicesOf,
  'bsearch/1': binarySearch,
  /** An object of pairs of names and values. */
  '_object/0': (pairs) => new JsonObject(pairs as unknown as [string, Json][]),
  'setpath/2': (value, path, inner) => withValueAtPath(value, pathFrom(path), inner),
  'delpaths/1': withoutPaths,
};

// --- texts ----------------------------------------------------------------------------------------------------------------

function lettersOf(value: Json): string {
  return typeof value === 'string' ? value : raise('explode input must be a string');
}

function bothTexts(a: Json, b: Json, diagnostic: string): [string, string] {
  return typeof a === 'string' && typeof b === 'string' ? [a, b] : raise(diagnostic);
}

function imploded(value: Json): string {
  if (!isArray(value)) return raise('implode input must be an array');
  return value
    .map((code) =>
      typeof code === 'number' && code >= 0 && code <= 0x10ffff
        ? String.fromCodePoint(Math.trunc(code))
        : raise('Unicode codepoint must be numeric'),
    )
    .join('');
}

const texts: ValueFunctions = {
  'ascii_downcase/0': (value) => lettersOf(value).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  'ascii_upcase/0': (value) => lettersOf(value).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  'explode/0': (value) => [...lettersOf(value)].map((char) => char.codePointAt(0)!),
  'implode/0': imploded,
  'split/1': (value, separator) =>
    splitText(...bothTexts(value, separator, 'split input and separator must be strings')),
  'split/2': (value, pattern, flags) => splitByPattern(value, patternFrom([pattern, flags])),
  'startswith/1': (value, start) => {
    const [text, part] = bothTexts(value, start, 'startswith() requires string inputs');
    return text.startsWith(part);
  },
  'endswith/1': (value, end) => {
    const [text, part] = bothTexts(value, end, 'endswith() requires string inputs');
    return text.endsWith(part);
  },
  'ltrimstr/1': (value, start) =>
    typeof value === 'string' && typeof start === 'string' && value.startsWith(start)
      ? value.slice(start.length)
      : value,
  'rtrimstr/1': (value, end) =>
    typeof value === 'string' && typeof end === 'string' && value.endsWith(end)
      ? value.slice(0, value.length - end.length)
      : value,
  '_matches/1': (value, pattern) => matchesOf(value, patternFrom(pattern)),
  'test/1': (value, pattern) => patternFrom(pattern).isIn(value),
  'test/2': (value, pattern, flags) => patternFrom([pattern, flags]).isIn(value),
};

// --- numbers --------------------------------------------------------------------------------------------------------------

/** A number as a fraction from 0.5 up to 1 and a power of two. */
function fractionAndExponent(value: number): [number, number] {
  if (value === 0 || !Number.isFinite(value)) return [value, 0];
  let exponent = Math.floor(Math.log2(Math.abs(value))) + 1;
  let fraction = value / 2 ** exponent;
  if (Math.abs(fraction) >= 1) [fraction, exponent] = [fraction / 2, exponent + 1];
  if (Math.abs(fraction) < 0.5) [fraction, exponent] = [fraction * 2, exponent - 1];
  return [fraction, exponent];
}

/** Rounds to the nearest integer, with ties to even. */
function toEven(value: number): number {
  const rounded = Math.round(value);
  return Math.abs(value % 1) === 0.5 && rounded % 2 !== 0 ? rounded - 1 : rounded;
}

const { sqrt, floor, ceil, trunc, abs, cbrt, log, log2, log10, log1p, exp, expm1 } = Math;
const { sin, cos, tan, asin, acos, atan, sinh, cosh, tanh, asinh, acosh, atanh } = Math;

const ofOneNumber: Readonly<Record<string, (value: number) => Json>> = {
  ...{ sqrt, floor, ceil, trunc, cbrt, log, log2, log10, log1p, exp, expm1 },
  ...{ sin, cos, tan, asin, acos, atan, sinh, cosh, tanh, asinh, acosh, atanh },
  fabs: abs,
  round: (value) => Math.sign(value) * Math.round(abs(value)),
  rint: toEven,
  nearbyint: toEven,
  exp2: (value) => 2 ** value,
  exp10: (value) => 10 ** value,
  pow10: (value) => 10 ** value,
  significand: (value) => (value === 0 ? 0 : fractionAndExponent(value)[0] * 2),
  logb: (value) => (value === 0 ? Number.NEGATIVE_INFINITY : fractionAndExponent(value)[1] - 1),
  frexp: fractionAndExponent,
  modf: (value) => [value - trunc(value), trunc(value)],
};

const ofMoreNumbers: Readonly<Record<string, (...values: number[]) => number>> = {
  'pow/2': (base = 0, exponent = 0) => base ** exponent,
  'atan2/2': (y = 0, x = 0) => Math.atan2(y, x),
  'fmod/2': (a = 0, b = 0) => a % b,
  'fmin/2': Math.min,
  'fmax/2': Math.max,
  'fdim/2': (a = 0, b = 0) => Math.max(0, a - b),
  'hypot/2': Math.hypot,
  'copysign/2': (size = 0, sign = 0) => (sign < 0 || Object.is(sign, -0) ? -abs(size) : abs(size)),
  'drem/2': (a = 0, b = 0) => a - b * toEven(a / b),
  'remainder/2': (a = 0, b = 0) => a - b * toEven(a / b),
  'ldexp/2': (value = 0, exponent = 0) => value * 2 ** exponent,
  'scalb/2': (value = 0, exponent = 0) => value * 2 ** exponent,
  'scalbln/2': (value = 0, exponent = 0) => value * 2 ** exponent,
  'fma/3': (a = 0, b = 0, c = 0) => a * b + c,
};

function numberOf(value: Json): number {
  return typeof value === 'number' ? value : raise(`${describe(value)} number required`);
}

const numbers: ValueFunctions = {
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'isinfinite/0': (value) => Math.abs(numberOf(value)) === Number.POSITIVE_INFINITY,
  'isnan/0': (value) => Number.isNaN(numberOf(value)),
  'isnormal/0': (value) => Number.isFinite(numberOf(value)) && Math.abs(numberOf(value)) >= 2 ** -1022,
  ...Object.fromEntries(
    Object.entries(ofOneNumber).map(([name, calculate]) => [`${name}/0`, (value: Json) => calculate(numberOf(value))]),
  ),
  ...Object.fromEntries(
    Object.entries(ofMoreNumbers).map(([name, calculate]) => [
      name,
      (_input: Json, ...args: Json[]) => calculate(...args.map(numberOf)),
    ]),
  ),
};

const times: ValueFunctions = {
  'gmtime/0': (value) => (typeof value === 'number' ? calendarArray(value) : raise('gmtime() requires numeric inputs')),
  'localtime/0': (value) =>
    typeof value === 'number' ? calendarArray(value) : raise('localtime() requires numeric inputs'),
  'mktime/0': (value) => unixSeconds(requireList(value, 'mktime requires array inputs'), 'mktime'),
  'strftime/1': (value, format) => timeText(value, format, 'strftime/1'),
  'strflocaltime/1': (value, format) => timeText(value, format, 'strflocaltime/1'),
  'strptime/1': parsedTime,
};

function requireList(value: Json, diagnostic: string): readonly Json[] {
  return isArray(value) ? value : raise(diagnostic);
}

/** By name and number of arguments. */
export const valueFunctions: ValueFunctions = {
  ...inspection,
  ...conversions,
  ...lists,
  ...texts,
  ...numbers,
  ...times,
};
