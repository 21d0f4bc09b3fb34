/**
 * Validates a value against a schema and picks the one error that the real client prints: the one with the most
 * specific path.
 * Source: `xeipuuv/gojsonschema: validation.go` (order and score of errors), `cli: cli/compose/schema/schema.go`
 * (choice).
 * Simplified: errors are in the order of the schema and the file. Docker iterates over Go maps, whose order is random.
 */

import { parseDuration } from '../../lib/go-template/go-duration.ts';
import type { ValueType } from '../../protocol/mismatch.ts';
import { parsePortSpec } from '../opts/port.ts';
import { goText, isMapping, isTimestamp, type Mapping, type Value } from './value.ts';

/** Kinds of values, as the rules name them. */
export type TypeName = ValueType;

/** A schema rule for one value. */
export interface Rule {
  /** A rule that only completion follows. */
  suggests?: Rule;
  /** Absent: anything. */
  types?: readonly TypeName[];
  oneOf?: readonly Rule[];
  properties?: Readonly<Record<string, Rule>>;
  /** For all keys that match. */
  patterns?: readonly { pattern: RegExp; rule: Rule }[];
  /** True if additional properties are errors. */
  closed?: boolean;
  required?: readonly string[];
  items?: Rule;
  uniqueItems?: boolean;
  enum?: readonly string[];
  minimum?: number;
  format?: 'duration' | 'ports';
}

interface Diagnostic {
  kind: 'type' | 'oneOf' | 'other';
  field: string;
  text: string;
  /** The types that a `type` error asks for. */
  expected?: readonly TypeName[];
}

interface Result {
  diagnostics: Diagnostic[];
  /** How well the value matched. The best-scoring alternative is taken as the intended one. */
  score: number;
}

/** Returns an error such as `services.web Additional property foo is not allowed`, or null. */
export function validate(rule: Rule, value: Value): string | null {
  const { diagnostics } = check(rule, value, '(root)');
  if (diagnostics.length === 0) return null;
  let chosen = 0;
  for (const [at, diagnostic] of diagnostics.entries()) {
    const difference = depth(diagnostic) - depth(diagnostics[chosen]!);
    const wins = diagnostic.kind === 'type' && diagnostics[chosen]!.kind !== 'type';
    if (difference > 0 || (difference === 0 && wins)) chosen = at;
  }
  const { kind, field, text, expected } = diagnostics[chosen]!;
  // Docker rewords only the chosen error. The error of an alternative keeps the library's wording.
  if (kind === 'oneOf') return `${field} ${diagnostics[chosen + 1]?.text ?? text}`;
  return `${field} ${expected ? `must be a ${humanTypes(expected)}` : text}`;
}

function depth({ field }: Diagnostic): number {
  return field.split('.').length;
}

export const typeWord = (type: TypeName): string => (type === 'object' ? 'mapping' : type === 'array' ? 'list' : type);

/** Lists types as in `string, number or null`. */
function humanTypes(types: readonly TypeName[]): string {
  const names = types.map(typeWord);
  return names.length === 1 ? names[0]! : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function check(rule: Rule, value: Value, field: string): Result {
  const result: Result = { diagnostics: [], score: 0 };
  const given = typeOf(value);
  if (rule.types && !fits(rule.types, given)) {
    reportError(result, 'type', field, `Invalid type. Expected: ${typesText(rule.types)}, given: ${given}`, rule.types);
    return result;
  }
  checkAlternatives(rule, value, field, result);
  if (Array.isArray(value)) checkArray(rule, value, field, result);
  else if (isMapping(value)) checkObject(rule, value, field, result);
  else if (given !== 'null') checkScalar(rule, value, field, result);
  checkEnum(rule, value, field, result);
  if (isMapping(value)) checkProperties(rule, value, field, result);
  result.score++;
  return result;
}

export function typeOf(value: Value): TypeName {
  if (value === null) return 'null';
  if (typeof value === 'string' || isTimestamp(value)) return 'string';
  if (typeof value === 'boolean') return 'boolean';
  if (typeof value === 'bigint') return 'integer';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return Array.isArray(value) ? 'array' : 'object';
}

export function fits(types: readonly TypeName[], given: TypeName): boolean {
  return types.includes(given) || (given === 'integer' && types.includes('number'));
}

function typesText(types: readonly TypeName[]): string {
  return types.length === 1 ? types[0]! : `[${types.join(',')}]`;
}

function reportError(
  result: Result,
  kind: Diagnostic['kind'],
  field: string,
  text: string,
  expected?: Diagnostic['expected'],
): void {
  result.diagnostics.push({ kind, field: field.replace(/^\(root\)\./, ''), text, expected });
  result.score -= 2;
}

function merge(result: Result, other: Result): void {
  result.diagnostics.push(...other.diagnostics);
  result.score += other.score;
}

function checkAlternatives(rule: Rule, value: Value, field: string, result: Result): void {
  if (rule.oneOf) {
    const results = rule.oneOf.map((alternative) => check(alternative, value, field));
    const good = results.filter(({ diagnostics }) => diagnostics.length === 0).length;
    if (good !== 1) reportError(result, 'oneOf', field, 'Must validate one and only one schema (oneOf)');
    if (good === 0)
      merge(
        result,
        results.reduce((best, other) => (other.score > best.score ? other : best)),
      );
  }
  result.score++;
}

function checkArray(rule: Rule, value: Value[], field: string, result: Result): void {
  if (rule.items) for (const [at, item] of value.entries()) merge(result, check(rule.items, item, `${field}.${at}`));
  if (rule.uniqueItems) checkUnique(value, field, result);
  result.score++;
}

/** A duplicate is reported with the index of the last equal item before it. */
function checkUnique(value: Value[], field: string, result: Result): void {
  const places = new Map<string, number>();
  for (const [at, item] of value.entries()) {
    const key = jsonKey(item);
    const twin = places.get(key);
    if (twin !== undefined) reportError(result, 'other', field, `array items[${twin},${at}] must be unique`);
    places.set(key, at);
  }
}

/** Returns a key that is equal for equal values. The order of a mapping's keys does not matter. */
function jsonKey(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(jsonKey).join(',')}]`;
  if (isMapping(value)) {
    return `{${[...value.keys()].sort().map((key) => `${JSON.stringify(key)}:${jsonKey(value.get(key)!)}`)}}`;
  }
  if (typeof value === 'string') return JSON.stringify(value);
  return isTimestamp(value) ? JSON.stringify(value.text) : goText(value);
}

function checkObject(rule: Rule, value: Mapping, field: string, result: Result): void {
  for (const name of rule.required ?? []) {
    if (value.has(name)) result.score++;
    else reportError(result, 'other', field, `${name} is required`);
  }
  for (const [key, item] of value) {
    const matches = (rule.patterns ?? []).filter(({ pattern }) => pattern.test(key));
    for (const match of matches) merge(result, check(match.rule, item, `${field}.${key}`));
    if (matches.length > 0) result.score++;
    const isKnown = matches.length > 0 || Object.hasOwn(rule.properties ?? {}, key);
    if (rule.closed && !isKnown) reportError(result, 'other', field, `Additional property ${key} is not allowed`);
  }
  result.score++;
}

function checkProperties(rule: Rule, value: Mapping, field: string, result: Result): void {
  for (const [name, property] of Object.entries(rule.properties ?? {})) {
    if (value.has(name)) merge(result, check(property, value.get(name)!, `${field}.${name}`));
  }
}

function checkEnum(rule: Rule, value: Value, field: string, result: Result): void {
  if (rule.enum && (typeof value !== 'string' || !rule.enum.includes(value))) {
    const name = field.replace(/^\(root\)\./, '');
    const allowed = rule.enum.map((text) => JSON.stringify(text)).join(', ');
    reportError(result, 'other', field, `${name} must be one of the following: ${allowed}`);
  }
  result.score++;
}

function checkScalar(rule: Rule, value: Value, field: string, result: Result): void {
  const isNumber = typeof value === 'bigint' || typeof value === 'number';
  if (isNumber && rule.minimum !== undefined && value < rule.minimum) {
    reportError(result, 'other', field, `Must be greater than or equal to ${rule.minimum}`);
  }
  if (!isNumber && typeof value !== 'string' && !isTimestamp(value)) return;
  if (rule.format && !isFormat(rule.format, value))
    reportError(result, 'other', field, `Does not match format '${rule.format}'`);
  result.score++;
}

function isFormat(format: 'duration' | 'ports', value: Value): boolean {
  if (format === 'duration') return typeof value === 'string' && parseDuration(value).ok;
  // Docker checks the numerator of a fraction.
  const text = typeof value === 'number' && /^-?\d+\.\d+$/.test(String(value)) ? numerator(value) : goText(value);
  return parsePortSpec(text).ok;
}

/** Returns the numerator of the fraction in lowest terms. */
function numerator(value: number): string {
  const [integer = '', places = ''] = String(value).split('.');
  let [top, bottom] = [BigInt(integer + places), 10n ** BigInt(places.length)];
  for (const prime of [2n, 5n]) {
    while (bottom % prime === 0n && top % prime === 0n) {
      top /= prime;
      bottom /= prime;
    }
  }
  return String(top);
}
