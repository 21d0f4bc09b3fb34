/** The JSON values of jq, and their ordering. Source: jq(1), version 1.6. */
import { JsonObject } from './json-object.ts';

/** An immutable JSON value. jq uses identity to tell whether a value is still the one at a path. */
export type Json = null | boolean | number | string | readonly Json[] | JsonObject;

/** A type error in a filter, or a call of `error`. `try` catches its value. */
export class JqError extends Error {
  override name = 'JqError';
  readonly value: Json;

  constructor(value: Json) {
    super(typeof value === 'string' ? value : 'not a string');
    this.value = value;
  }
}

export function raise(message: string): never {
  throw new JqError(message);
}

export function isObject(value: Json | undefined): value is JsonObject {
  return value instanceof JsonObject;
}

/** A type guard that also narrows read-only arrays. */
export function isArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

export function typeOf(value: Json): string {
  if (value === null) return 'null';
  if (isArray(value)) return 'array';
  return isObject(value) ? 'object' : typeof value;
}

export function isTrue(value: Json): boolean {
  return value !== null && value !== false;
}

/** The very same value, not just an equal one; simple values are the same when they are equal. */
export function isSame(a: Json, b: Json): boolean {
  return Object.is(a, b);
}

// --- order ----------------------------------------------------------------------------------------------------------------

const ORDER = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];

function rank(value: Json): number {
  return ORDER.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value));
}

/** jq's order of all values. `nan` is less than any number, itself included. */
export function compare(a: Json, b: Json): number {
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : a > b ? 1 : 0;
  if (typeof a === 'number' && typeof b === 'number') return a < b || Number.isNaN(a) ? -1 : a === b ? 0 : 1;
  if (isArray(a) && isArray(b)) return compareArrays(a, b);
  if (isObject(a) && isObject(b)) {
    const [namesOfA, namesOfB] = [sortedNames(a), sortedNames(b)];
    const order = compareArrays(namesOfA, namesOfB);
    return (
      order ||
      compareArrays(
        namesOfA.map((name) => a.get(name)!),
        namesOfB.map((name) => b.get(name)!),
      )
    );
  }
  return rank(a) - rank(b);
}

function compareArrays(a: readonly Json[], b: readonly Json[]): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const order = compare(a[i]!, b[i]!);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

export function sortedNames(object: JsonObject): string[] {
  return object.keys().sort((a, b) => compare(a, b));
}

/** Implements `contains`: a substring, or elements and members that are recursively contained. */
export function contains(value: Json, wanted: Json): boolean {
  if (isObject(value) && isObject(wanted))
    return [...wanted].every(([name, one]) => value.has(name) && contains(value.get(name)!, one));
  if (isArray(value) && isArray(wanted))
    return wanted.every((one) => value.some((other) => typeOf(one) === typeOf(other) && contains(other, one)));
  if (typeof value === 'string' && typeof wanted === 'string') return value.includes(wanted);
  return compare(value, wanted) === 0;
}
