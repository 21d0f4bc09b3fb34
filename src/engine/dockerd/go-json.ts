/**
 * Builds JSON as Go's `encoding/json` does: `omitempty` drops empty values and map keys are sorted. Struct fields keep
 * the order of the object literal.
 */

/** Implements `omitempty`: returns undefined for `''`, 0, false, null and an empty list or map. */
export function filled<T>(value: T): NonNullable<T> | undefined {
  if (value === null || value === undefined || value === '' || value === 0 || value === false) return undefined;
  if (Array.isArray(value)) return value.length === 0 ? undefined : value;
  if (typeof value === 'object' && Object.keys(value).length === 0) return undefined;
  return value;
}

/** Returns the value only if the spec had the field. */
export function when<T>(present: boolean, value: T): T | undefined {
  return present ? value : undefined;
}

/**
 * Merges the literals in order and drops undefined fields. Object spread would produce a dictionary-mode object,
 * several times larger and slower, and task lists call this thousands of times.
 */
export function struct<A extends object, B extends object = object, C extends object = object>(
  ...parts: [first: A, second?: B, third?: C]
): Defined<A & B & C> {
  const result: Record<string, unknown> = {};
  for (const part of parts as Record<string, unknown>[])
    for (const name in part) if (part[name] !== undefined) result[name] = part[name];
  return result as Defined<A & B & C>;
}

/** Fields that may be undefined become optional. */
type Defined<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T as undefined extends T[K] ? K : never]?: Exclude<T[K], undefined>;
};

/** Returns a copy with sorted keys. */
export function sortedMap<T>(map: Readonly<Record<string, T>>): Record<string, T> {
  const result: Record<string, T> = {};
  const keys = Object.keys(map);
  if (keys.length > 1) keys.sort();
  for (const key of keys) result[key] = map[key]!;
  return result;
}

/** Converts a read-only list to a mutable one. */
export function list<T>(items: readonly T[]): T[] {
  return [...items];
}
