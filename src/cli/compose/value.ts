/**
 * The values of a parsed stack file, as Go holds them: integers are distinct from floats, timestamps from strings, and
 * mappings keep the file's key order.
 * Source: `gopkg.in/yaml.v3: resolve.go` (kinds), Go `fmt` (`%v`).
 */

import { quote } from '../../lib/go-template/go-strconv.ts';

/** Integers are `bigint` and floats are `number`. */
export type Value = string | boolean | null | bigint | number | Timestamp | NonStringKeyMapping | Value[] | Mapping;

/** A mapping with string keys. It is a `Map` so that keys such as `__proto__` are safe. */
export type Mapping = Map<string, Value>;

/** `2001-12-14`: yaml.v3 makes a time of it. */
export interface Timestamp {
  kind: 'timestamp';
  /** RFC 3339. */
  text: string;
}

/** A mapping with non-string keys (`80: x`), which Docker's client rejects. */
export interface NonStringKeyMapping {
  kind: 'odd-mapping';
}

export function isMapping(value: Value | undefined): value is Mapping {
  return value instanceof Map;
}

export function mappingOf(fields: Readonly<Record<string, Value>>): Mapping {
  return new Map(Object.entries(fields));
}

/** Follows the keys through nested mappings. Returns undefined if one is missing. */
export function valueAt(root: Value | undefined, ...keys: readonly string[]): Value | undefined {
  return keys.reduce<Value | undefined>((value, key) => (isMapping(value) ? value.get(key) : undefined), root);
}

/** Returns the mapping under a key, or an empty one if there is none. */
export function mappingAt(parent: Value | undefined, key: string): Mapping {
  const value = valueAt(parent, key);
  return isMapping(value) ? value : new Map();
}

export function isTimestamp(value: Value | undefined): value is Timestamp {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'timestamp';
}

export function isNonStringKeyMapping(value: Value | undefined): value is NonStringKeyMapping {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'odd-mapping';
}

/** Formats a value as Go's `fmt.Sprint` does: `[a b]`, `map[k:v]`, `<nil>`. */
export function goText(value: Value): string {
  if (typeof value === 'string') return value;
  if (value === null) return '<nil>';
  if (typeof value === 'number') return floatText(value);
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (isMapping(value)) {
    const keys = [...value.keys()].sort();
    return `map[${keys.map((key) => `${key}:${goText(value.get(key)!)}`).join(' ')}]`;
  }
  if (isTimestamp(value)) return value.text.replace('T', ' ').replace(/Z$/, ' +0000 UTC');
  return isNonStringKeyMapping(value) ? 'map[]' : String(value);
}

/** `%#v`: the value in Go syntax. */
export function goSyntax(value: Value): string {
  if (typeof value === 'string') return quote(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (value === null) return 'interface {}(nil)';
  if (!isMapping(value)) return goText(value);
  const keys = [...value.keys()].sort();
  return `map[string]interface {}{${keys.map((key) => `${quote(key)}:${goSyntax(value.get(key)!)}`).join(', ')}}`;
}

/** The name of its Go type, as errors have it. */
export function goTypeName(value: Value): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'bigint') return 'int';
  if (typeof value === 'number') return 'float64';
  if (value === null) return '<nil>';
  if (Array.isArray(value)) return '[]interface {}';
  if (isTimestamp(value)) return 'time.Time';
  return isMapping(value) ? 'map[string]interface {}' : 'map[interface {}]interface {}';
}

/** `strconv.FormatFloat(value, 'g', -1, 64)`: shortest digits, with an exponent below -4 and from 6 on. */
export function floatText(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value < 0 ? '-Inf' : '+Inf';
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const [mantissa = '', power] = value.toExponential().split('e');
  const exponent = Number(power);
  if (exponent >= -4 && exponent < 6) return String(value);
  return `${mantissa}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}
