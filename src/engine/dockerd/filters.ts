/**
 * Parses the `filters` parameter: JSON of `{key: [values]}`, or `{key: {value: true}}` from older clients.
 * Source: `moby: api/types/filters/parse.go`.
 */
import { parseJson } from '../../lib/parse-json.ts';
import type { Filters } from '../manager/controlapi/control-request.ts';
import { invalidParameter } from './errors.ts';

/** Parses filters and rejects keys that are not in the list. `any` accepts every key. */
export function parseFilters(text: string | undefined, accepted: readonly string[] | 'any'): Filters {
  const filters = read(text);
  if (!filters) throw invalidParameter('invalid filter');
  const unknown = accepted === 'any' ? undefined : Object.keys(filters).find((key) => !accepted.includes(key));
  if (unknown !== undefined) throw invalidParameter(`invalid filter '${unknown}'`);
  return filters;
}

function read(text: string | undefined): Record<string, string[]> | null {
  if (!text) return {};
  const json = parseJson(text);
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return null;
  const filters: Record<string, string[]> = {};
  for (const [key, values] of Object.entries(json)) {
    if (typeof values !== 'object' || values === null) return null;
    filters[key] = Array.isArray(values)
      ? values.map(String)
      : Object.entries(values).flatMap(([value, wanted]) => (wanted ? [value] : []));
  }
  return filters;
}

/**
 * Returns true if the key is unset or one of its values matches, as a substring or regular expression. `filters.Match`
 */
export function matches(filters: Filters, key: string, value: string): boolean {
  const wanted = filters[key];
  if (!wanted?.length) return true;
  return wanted.some((pattern) => pattern === value || matchesExpression(pattern, value));
}

function matchesExpression(pattern: string, value: string): boolean {
  if (/^[\w-]*$/.test(pattern)) return value.includes(pattern);
  try {
    return new RegExp(pattern).test(value);
  } catch {
    return value.includes(pattern); // An invalid pattern is matched literally.
  }
}

/** Returns true if the key is unset or one of its values equals `value`. */
export function exactly(filters: Filters, key: string, value: string): boolean {
  const wanted = filters[key];
  return !wanted?.length || wanted.includes(value);
}

/** Parses a boolean filter (`true` and `1` are true). Gives null if it is unset. `filters.GetBoolOrDefault` */
export function boolFilter(filters: Filters, key: string): boolean | null {
  const values = filters[key] ?? [];
  if (values.length === 0) return null;
  const [hasTrue, hasFalse] = [
    ['1', 'true'],
    ['0', 'false'],
  ].map((words) => words.some((word) => values.includes(word)));
  if (hasTrue === hasFalse) throw invalidParameter(`invalid filter '${key}=[${values.join(' ')}]'`);
  return hasTrue!;
}

/** Parses a query parameter like Go's `strconv.ParseBool`. Invalid values count as false. */
export function isTrue(text: string | undefined): boolean {
  return text !== undefined && ['1', 't', 'T', 'true', 'TRUE', 'True'].includes(text);
}
