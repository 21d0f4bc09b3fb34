/** Reads, sets and deletes values by key, slice or path. Source: jq(1), `getpath`, `setpath`, `delpaths`. */
import { JsonObject } from './json-object.ts';
import { compactJson } from './json-writer.ts';
import { compare, isArray, isObject, type Json, raise, typeOf } from './values.ts';

/** The limit for growing an array by assigning far past its end. */
const MAX_LENGTH = 50_000_000;

/** Returns the path component for `.[from:to]`. */
export function sliceKey(from: Json, to: Json): Json {
  return JsonObject.of({ start: from, end: to });
}

function keyText(key: Json): string {
  return typeof key === 'string' ? `string "${key}"` : typeOf(key);
}

function raiseTypeError(value: Json, key: Json): never {
  return raise(`Cannot index ${typeOf(value)} with ${keyText(key)}`);
}

function isBound(value: Json | undefined): value is number | null {
  return value === null || typeof value === 'number';
}

/** Where a slice begins and ends in a list or text of this length. */
function sliceBounds(key: JsonObject, length: number): [number, number] {
  const [from, to] = [key.get('start'), key.get('end')];
  if (!isBound(from) || !isBound(to)) return raise('Start and end indices of an array slice must be numbers');
  const within = (at: number): number => Math.max(0, Math.min(length, at < 0 ? at + length : at));
  const start = Math.floor(within(from ?? 0));
  return [start, Math.max(start, Math.ceil(within(to ?? length)))];
}

/** `value[key]`. */
export function valueAt(value: Json, key: Json): Json {
  if (isObject(value) && typeof key === 'string') return value.get(key) ?? null;
  if (isArray(value)) {
    if (typeof key === 'number') return (Number.isInteger(key) ? value.at(key) : null) ?? null;
    if (isObject(key)) return value.slice(...sliceBounds(key, value.length));
    if (isArray(key)) return indicesOf(value, key);
  }
  if (typeof value === 'string' && isObject(key)) {
    const chars = [...value];
    return chars.slice(...sliceBounds(key, chars.length)).join('');
  }
  if (value === null && (typeof key === 'string' || typeof key === 'number' || isObject(key))) return null;
  return raiseTypeError(value, key);
}

/** Returns the indices at which a subarray occurs. */
function indicesOf(value: readonly Json[], wanted: readonly Json[]): number[] {
  if (wanted.length === 0) return [];
  const isAt = (at: number): boolean => wanted.every((each, i) => compare(value[at + i] ?? null, each) === 0);
  return [...value.keys()].filter((at) => at + wanted.length <= value.length && isAt(at));
}

/** The keys of a value's elements and members. */
export function keysIn(value: Json): readonly Json[] {
  if (isArray(value)) return [...value.keys()];
  return isObject(value) ? value.keys() : raise(`Cannot iterate over ${describe(value)}`);
}

/** A value as errors show it: `number (5)`. */
export function describe(value: Json): string {
  return `${typeOf(value)} (${shortened(value, 14)})`;
}

/** Formats a value as JSON, truncated to `bytes` including the ellipsis. */
export function shortened(value: Json, bytes: number): string {
  const text = compactJson(value);
  if (utf8Length(text) <= bytes) return text;
  let kept = '';
  let left = bytes - 3;
  for (const char of text) {
    left -= utf8Length(char);
    if (left < 0) break;
    kept += char;
  }
  return `${kept}...`;
}

/** Returns the text's length in UTF-8 bytes. */
export function utf8Length(text: string): number {
  let bytes = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    // Each half of a surrogate pair counts as two bytes.
    bytes += code < 0x80 ? 1 : code < 0x800 || (code >= 0xd800 && code < 0xe000) ? 2 : 3;
  }
  return bytes;
}

/** Arrays that are not shared yet, and so can be mutated instead of copied. */
export type OwnLists = Set<Json>;

/** The value with another one at a key. */
function withValueAt(value: Json, key: Json, inner: Json, own?: OwnLists): Json {
  if ((isObject(value) || value === null) && typeof key === 'string')
    return (value ?? new JsonObject()).with(key, inner);
  if ((isArray(value) || value === null) && typeof key === 'number') return withElement(value ?? [], key, inner, own);
  if ((isArray(value) || value === null) && isObject(key)) {
    if (!isArray(inner)) return raise('A slice of an array can only be assigned another array');
    const list = value ?? [];
    const [from, to] = sliceBounds(key, list.length);
    return [...list.slice(0, from), ...inner, ...list.slice(to)];
  }
  if (isObject(key) && !isObject(value)) return raise(`Cannot update field at object index of ${typeOf(value)}`);
  return raiseTypeError(value, key);
}

function withElement(list: readonly Json[], index: number, inner: Json, own?: OwnLists): Json {
  const at = Math.trunc(index < 0 ? index + list.length : index);
  if (at < 0 || at > MAX_LENGTH) return raise('Out of bounds negative array index');
  const result = own?.has(list) ? (list as Json[]) : list.concat();
  own?.add(result);
  while (result.length < at) result.push(null);
  result[at] = inner;
  return result;
}

export function pathFrom(path: Json): readonly Json[] {
  return isArray(path) ? path : raise('Path must be specified as an array');
}

/** Returns the value at a path. Every path below null gives null. */
export function valueAtPath(value: Json, path: readonly Json[]): Json {
  let at = value;
  for (const key of path) {
    if (at === null) return null;
    at = valueAt(at, key);
  }
  return at;
}

/** The value with another one at the end of a path. */
export function withValueAtPath(value: Json, path: readonly Json[], inner: Json, own?: OwnLists): Json {
  const [key, ...rest] = path;
  if (key === undefined) return inner;
  return withValueAt(value, key, withValueAtPath(valueAt(value, key), rest, inner, own), own);
}

/** Deletes the paths, last first, so that the remaining indices stay valid. */
export function withoutPaths(value: Json, paths: Json): Json {
  if (!isArray(paths)) return raise('Paths must be specified as an array');
  let result = value;
  for (const path of [...paths].sort(compare).reverse()) {
    if (!isArray(path)) return raise(`Path must be specified as array, not ${typeOf(path)}`);
    result = without(result, path);
  }
  return result;
}

function without(value: Json, path: readonly Json[]): Json {
  const [key, ...rest] = path;
  if (key === undefined || value === null) return null;
  if (rest.length > 0) {
    const inner = valueAt(value, key);
    return inner === null ? value : withValueAt(value, key, without(inner, rest));
  }
  if (isObject(value) && typeof key === 'string') return value.without(key);
  if (isArray(value) && typeof key === 'number') {
    const at = Math.trunc(key < 0 ? key + value.length : key);
    return value.filter((_, index) => index !== at);
  }
  if (isArray(value) && isObject(key)) {
    const [from, to] = sliceBounds(key, value.length);
    return [...value.slice(0, from), ...value.slice(to)];
  }
  return refuseDeletion(value, key);
}

function refuseDeletion(value: Json, key: Json): never {
  if (isArray(value)) return raise(`Cannot delete ${typeOf(key)} element of array`);
  if (isObject(value)) return raise(`Cannot delete ${typeOf(key)} field of object`);
  return raise(`Cannot delete fields from ${typeOf(value)}`);
}
