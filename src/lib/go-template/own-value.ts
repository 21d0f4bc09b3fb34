/** Looks up a user-supplied key as in a Go map, ignoring inherited properties such as `constructor`. */
export function ownValue<T>(table: Readonly<Record<string, T>> | null | undefined, key: string): T | undefined {
  return table && Object.hasOwn(table, key) ? table[key] : undefined;
}
