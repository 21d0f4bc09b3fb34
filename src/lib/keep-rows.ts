/** Keeps the identity of plain data that has been rebuilt without changing, so that later readers can compare by `===`. */
import { deepEqual } from './deep-equal.ts';

/** Returns `known` if `fresh` equals it. */
export function keep<T>(known: T | undefined, fresh: T): T {
  return known !== undefined && deepEqual(known, fresh) ? known : fresh;
}

/** Returns `known` if `fresh` has the very same rows. */
export function keepList<List extends readonly unknown[]>(known: List, fresh: List): List {
  return known.length === fresh.length && fresh.every((row, at) => row === known[at]) ? known : fresh;
}

/** Reuses each known row that equals the fresh one with its key, and the list itself if all do. */
export function keepRows<List extends readonly unknown[]>(
  known: List,
  fresh: List,
  keyOf: (row: List[number]) => string,
): List {
  if (known.length === 0) return keepList(known, fresh);
  const byKey = new Map(known.map((row) => [keyOf(row), row]));
  const rows: readonly List[number][] = fresh.map((row) => keep(byKey.get(keyOf(row)), row));
  return keepList(known, rows as List);
}
