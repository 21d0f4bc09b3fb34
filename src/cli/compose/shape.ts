/**
 * Building blocks for declaring the model of a stack file, such as `struct({ image: text, dns: listOf(text) })`.
 * A shape imitates one Go type of Docker's client: how it is decoded from YAML, when it is empty, how the values of two
 * files merge, and how it is printed. A struct prints its fields in the order of their declaration.
 * Source: `go-viper/mapstructure` (reading and its errors), `dario.cat/mergo` (merging), `gopkg.in/yaml.v3: encode.go`.
 */

import { formatDuration } from '../../lib/go-template/go-duration.ts';
import { type ParseResult, parsed } from '../flags/flag.ts';
import { floatText, goText, goTypeName, isMapping, isTimestamp, type Mapping, type Value } from './value.ts';
import { bare, compareKeys, type Output } from './write-yaml.ts';

/** One Go type. An absent value decodes to the zero value, and a struct does not print fields that are zero. */
export interface Shape<T> {
  /** Decodes a value that is not null, appending any errors to `errors`. */
  read(value: Value, path: string, errors: string[]): T;
  /** Returns the zero value, which null and invalid input decode to. */
  zero(): T;
  isZero(value: T): boolean;
  /** Merges a field that both files set. */
  merge(first: T, second: T): T;
  print(value: T): Output;
}

/** The TypeScript type of a shape's values. */
export type Infer<S> = S extends Shape<infer T> ? T : never;

/** Rewrites a value before it is decoded, usually from short to long syntax. */
export type Transform = (value: Value) => ParseResult<Value>;

/** `string`. */
export const text: Shape<string> = {
  read: (value, path, errors) => (typeof value === 'string' ? value : mistyped('string', '', value, path, errors)),
  zero: () => '',
  isZero: (value) => value === '',
  merge: (first, second) => second || first,
  print: (value) => value,
};

/** `bool`. */
export const bool: Shape<boolean> = {
  read: (value, path, errors) => (typeof value === 'boolean' ? value : mistyped('bool', false, value, path, errors)),
  zero: () => false,
  isZero: (value) => !value,
  merge: (first, second) => second || first,
  print: (value) => bare(String(value)),
};

/** `int64`. */
export const integer: Shape<number> = numberShape((value) => Math.trunc(Number(value)));

/** `uint64` and `uint32`: nothing below zero. */
export const unsigned: Shape<number> = {
  ...integer,
  read(value, path, errors) {
    if ((typeof value !== 'bigint' && typeof value !== 'number') || value >= 0)
      return integer.read(value, path, errors);
    errors.push(`cannot parse '${path}', ${typeof value === 'number' ? value.toFixed(6) : value} overflows uint`);
    return 0;
  },
};

/** `float32`, with the fewest digits that identify it. */
export const ratio: Shape<number> = numberShape((value) => shortFloat(Number(value)));

function numberShape(convert: (value: bigint | number) => number): Shape<number> {
  return {
    read: (value, path, errors) =>
      typeof value === 'bigint' || typeof value === 'number'
        ? convert(value)
        : mistyped('int64', 0, value, path, errors),
    zero: () => 0,
    isZero: (value) => value === 0,
    merge: (first, second) => second || first,
    print: (value) => bare(floatOrWhole(value)),
  };
}

function floatOrWhole(value: number): string {
  return Number.isInteger(value) ? String(BigInt(value)) : floatText(value);
}

function shortFloat(value: number): number {
  const single = Math.fround(value);
  for (let digits = 1; digits < 9; digits++) {
    const short = Number(single.toPrecision(digits));
    if (Math.fround(short) === single) return short;
  }
  return single;
}

/** Any value, unchanged (`x-` fields). */
export const anything: Shape<Value> = {
  read: (value) => value,
  zero: () => null,
  isZero: (value) => value === null,
  merge: mergeAnything,
  print: printAnything,
};

/** Printed as Go prints durations; nanoseconds. */
export const duration: Shape<number> = { ...integer, print: (value) => formatDuration(value) };

/** Bytes, printed as a text of digits. */
export const bytes: Shape<number> = { ...integer, print: (value) => String(value) };

/** A pointer, which distinguishes an empty value from an absent one. */
export function optional<T>(shape: Shape<T>): Shape<T | null> {
  return {
    read: (value, path, errors) => shape.read(value, path, errors),
    zero: () => null,
    isZero: (value) => value === null,
    merge: (first, second) => (first === null || second === null ? (second ?? first) : shape.merge(first, second)),
    print: (value) => (value === null ? bare('null') : shape.print(value)),
  };
}

/** A slice. Merging appends the second file's items. It is null if absent, which some callers check. */
export function listOf<T>(item: Shape<T>): Shape<T[] | null> {
  return {
    read(value, path, errors) {
      if (!Array.isArray(value)) {
        errors.push(`'${path}': source data must be an array or slice, got ${goKind(value)}`);
        return null;
      }
      return value.map((entry, at) => readOrZero(item, entry, `${path}[${at}]`, errors));
    },
    zero: () => null,
    isZero: (value) => value === null || value.length === 0,
    merge: (first, second) => (first === null && second === null ? null : [...(first ?? []), ...(second ?? [])]),
    print: (value) => (value ?? []).map((entry) => item.print(entry)),
  };
}

/** A map. Pointer and struct values are merged, and other values are replaced by the second file's. */
export function mapOf<T>(
  item: Shape<T>,
  mergeItems: (first: T, second: T) => T = (_, second) => second,
): Shape<ReadonlyMap<string, T> | null> {
  return {
    read(value, path, errors) {
      if (!isMapping(value)) {
        errors.push(`'${path}' expected a map, got '${goKind(value)}'`);
        return null;
      }
      const entries = [...value].map(
        ([key, entry]) => [key, readOrZero(item, entry, `${path}[${key}]`, errors)] as const,
      );
      return new Map(entries);
    },
    zero: () => null,
    isZero: (value) => value === null || value.size === 0,
    merge(first, second) {
      if (first === null || second === null) return first ?? second;
      const merged = new Map(first);
      for (const [key, entry] of second) merged.set(key, first.has(key) ? mergeItems(first.get(key)!, entry) : entry);
      return merged;
    },
    print(value) {
      const keys = [...(value?.keys() ?? [])].sort(compareKeys);
      return new Map(keys.map((key) => [key, item.print(value!.get(key)!)]));
    },
  };
}

/** A top-level section, such as `networks`. It is empty, and not null, if it is absent. */
export function sectionOf<T>(item: Shape<T>, mergeItems?: (first: T, second: T) => T): Shape<ReadonlyMap<string, T>> {
  const map = mapOf(item, mergeItems);
  return {
    ...map,
    read: (value, path, errors) => map.read(value, path, errors) ?? new Map(),
    zero: () => new Map(),
    merge: (first, second) => map.merge(first, second)!,
  };
}

/** A field that is printed even when it is empty or false. */
export function alwaysPrinted<T>(shape: Shape<T>): Shape<T> {
  return { ...shape, isZero: () => false };
}

const noExtras: Mapping = new Map();

type Fields = Readonly<Record<string, Shape<unknown>>>;

/** The value of a struct with these fields. */
export type StructOf<F extends Fields> = { -readonly [K in keyof F]: Infer<F[K]> } & { extras: Mapping };

/**
 * A struct. Errors name a field by its capitalised key, or by the key itself if it has an underscore, unless `goNames`
 * gives another name. `extras` are the `x-` fields, which the loader fills in.
 */
export function struct<F extends Fields>(
  fields: F,
  goNames: Readonly<Record<string, string>> = {},
): Shape<StructOf<F>> {
  const keys = Object.keys(fields);
  const build = (make: (key: string) => unknown): StructOf<F> => {
    const value: Record<string, unknown> = { extras: noExtras };
    for (const key of keys) value[key] = make(key);
    return value as StructOf<F>;
  };
  return {
    read(value, path, errors) {
      if (!isMapping(value)) {
        errors.push(`'${path}' expected a map, got '${goKind(value)}'`);
        return this.zero();
      }
      return build((key) => {
        const name = goNames[key] ?? (key.includes('_') ? key : key[0]!.toUpperCase() + key.slice(1));
        const inner = path === '' ? name : `${path}.${name}`;
        return readOrZero(fields[key]!, value.get(key) ?? null, inner, errors);
      });
    },
    zero: () => build((key) => fields[key]!.zero()),
    isZero: (value) => value.extras.size === 0 && keys.every((key) => fields[key]!.isZero(value[key])),
    merge(first, second) {
      const merged = build((key) => fields[key]!.merge(first[key], second[key]));
      return { ...merged, extras: mergeAnything(first.extras, second.extras) as Mapping };
    },
    print(value) {
      const shown = keys.filter((key) => !fields[key]!.isZero(value[key]));
      const entries = shown.map((key): [string, Output] => [key, fields[key]!.print(value[key])]);
      return new Map([...entries, ...(printAnything(value.extras) as Map<string, Output>)]);
    },
  };
}

/** A shape that also accepts alternative syntax. */
export function transformed<T>(shape: Shape<T>, transform: Transform): Shape<T> {
  return {
    ...shape,
    read(value, path, errors) {
      const long = transform(value);
      if (long.ok) return shape.read(long.value, path, errors);
      errors.push(`error decoding '${path}': ${long.message}`);
      return shape.zero();
    },
  };
}

/** A shape that merges in its own way once the first file has a value. */
export function merging<T>(shape: Shape<T>, merge: (first: NonNullable<T>, second: T) => T): Shape<T> {
  return {
    ...shape,
    merge: (first, second) => (first === null || first === undefined ? second : merge(first, second)),
  };
}

/** Decodes a value. The error message lists all errors. */
export function decode<T>(shape: Shape<T>, value: Value): ParseResult<T> {
  const errors: string[] = [];
  const result = readOrZero(shape, value, '', errors);
  if (errors.length === 0) return parsed(result);
  return { ok: false, message: `decoding failed due to the following error(s):\n\n${errors.join('\n')}` };
}

function readOrZero<T>(shape: Shape<T>, value: Value, path: string, errors: string[]): T {
  return value === null ? shape.zero() : shape.read(value, path, errors);
}

function mistyped<T>(wanted: string, zero: T, value: Value, path: string, errors: string[]): T {
  const given = goTypeName(value);
  errors.push(`'${path}' expected type '${wanted}', got unconvertible type '${given}', value: '${goText(value)}'`);
  return zero;
}

function goKind(value: Value): string {
  if (Array.isArray(value)) return 'slice';
  return isTimestamp(value) ? 'struct' : goTypeName(value).replace(/\[.*/, '');
}

/** Maps merge, lists are joined, anything else is replaced. */
function mergeAnything(first: Value, second: Value): Value {
  if (Array.isArray(first) && Array.isArray(second)) return [...first, ...second];
  if (!isMapping(first) || !isMapping(second)) return second;
  const merged = new Map(first);
  for (const [key, value] of second) merged.set(key, first.has(key) ? mergeAnything(first.get(key)!, value) : value);
  return merged;
}

function printAnything(value: Value): Output {
  if (typeof value === 'string') return value;
  if (Array.isArray(value)) return value.map(printAnything);
  if (isMapping(value)) {
    const keys = [...value.keys()].sort(compareKeys);
    return new Map(keys.map((key) => [key, printAnything(value.get(key)!)]));
  }
  if (value === null) return bare('null');
  return bare(isTimestamp(value) ? value.text : goText(value));
}
