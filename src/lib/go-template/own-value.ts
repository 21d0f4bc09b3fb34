/** `table[key]` as of a map of Go, for keys that users choose: `constructor` and the like, which every object inherits, are not in it. */
export function ownValue<T>(table: Readonly<Record<string, T>> | null | undefined, key: string): T | undefined {
  return table && Object.hasOwn(table, key) ? table[key] : undefined;
}
