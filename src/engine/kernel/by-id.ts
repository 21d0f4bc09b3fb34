/**
 * Tables keyed by id, as plain objects. An ordinary object would get a new hidden class for each set of ids, which
 * costs more than its contents. An object without a prototype is a hash table from the start.
 */

/** Creates an empty table. */
export function byId<T>(): Record<string, T> {
  return Object.create(null) as Record<string, T>;
}
