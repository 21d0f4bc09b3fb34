/** Sorts by a key, stably. Texts are compared by code unit and not by locale. */
export function sortedBy<Item>(items: Iterable<Item>, keyOf: (item: Item) => string | number): Item[] {
  return [...items].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : keyOf(a) > keyOf(b) ? 1 : 0));
}

export function sortedEntries<Value>(entries: Iterable<[string, Value]>): [string, Value][] {
  return sortedBy(entries, ([key]) => key);
}
