/**
 * Reads a table's rows. As in PostgreSQL's heap, a change adds a row and marks the old one as removed. The lists only
 * grow, so a write costs the same in a table of any size, and a past state is a pair of lengths. A row's id is its
 * position. The indexes here are caches, by list, and read only what has been added since their last use.
 */
import type { Cell, Draft, Heap, Row, Version } from '../data.ts';

/** The ids of a transaction's own rows start here. */
export const FIRST_OWN = 2 ** 30;

const positions = new WeakMap<readonly unknown[], { covered: number; places: Map<unknown, number> }>();

/** Returns the position of an item's first occurrence, or infinity. */
export function positionIn<Item>(list: readonly Item[], item: Item): number {
  if (list.length === 0) return Number.POSITIVE_INFINITY;
  let known = positions.get(list);
  if (!known) positions.set(list, (known = { covered: 0, places: new Map() }));
  for (; known.covered < list.length; known.covered++)
    if (!known.places.has(list[known.covered])) known.places.set(list[known.covered], known.covered);
  return known.places.get(item) ?? Number.POSITIVE_INFINITY;
}

export const isIn = <Item>(list: readonly Item[], item: Item): boolean => positionIn(list, item) < list.length;

export const isSameRow = (a: Row, b: Row): boolean => a === b || a.every((cell, i) => cell === b[i]);

export const versionOf = ({ rows, removed }: Heap): Version => ({ rows: rows.length, removed: removed.length });

export const countOf = ({ rows, removed }: Heap): number => rows.length - removed.length;

/** The columns of an index. MySQL ignores the case of text. */
export interface Key {
  readonly places: readonly number[];
  readonly ignoresCase: boolean;
}

export function entryOf(values: readonly Cell[], { ignoresCase }: Key): Cell {
  const cells = values.map((cell) => (ignoresCase && typeof cell === 'string' ? cell.toLowerCase() : cell));
  return cells.length === 1 ? cells[0]! : JSON.stringify(cells);
}

export const entryOfRow = (row: Row, key: Key): Cell =>
  entryOf(
    key.places.map((place) => row[place] ?? null),
    key,
  );

type Index = Version & { readonly groups: Map<Cell, Set<number>> };

const indexes = new WeakMap<readonly Row[], Map<string, Index>>();

/** Groups the ids of the rows that have not been removed, in their order. `first` is the id of the first row. */
export function indexOf({ rows, removed }: Heap, key: Key, first = 0): ReadonlyMap<Cell, ReadonlySet<number>> {
  const byKey = indexes.get(rows) ?? indexes.set(rows, new Map()).get(rows)!;
  const name = `${key.places} ${key.ignoresCase}`;
  const index = byKey.get(name) ?? byKey.set(name, { rows: 0, removed: 0, groups: new Map() }).get(name)!;
  const { groups } = index;
  for (; index.rows < rows.length; index.rows++) {
    const entry = entryOfRow(rows[index.rows]!, key);
    (groups.get(entry) ?? groups.set(entry, new Set()).get(entry)!).add(first + index.rows);
  }
  for (; index.removed < removed.length; index.removed++) {
    const id = removed[index.removed]!;
    const row = rows[id - first];
    const entry = row && entryOfRow(row, key);
    if (entry !== undefined && groups.get(entry)?.delete(id) && groups.get(entry)!.size === 0) groups.delete(entry);
  }
  return groups;
}

/** A list as it was when it had this length. */
interface Prefix<Item> {
  readonly list: readonly Item[];
  readonly length: number;
}

/** The rows that a statement sees: a version of the committed ones, with the changes of its own transaction. */
export interface View {
  readonly rows: Prefix<Row>;
  readonly removed: Prefix<number>;
  readonly ownRows: Prefix<Row>;
  readonly ownRemoved: Prefix<number>;
}

const NONE: never[] = [];
const prefixOf = <Item>(list: readonly Item[] = NONE, length = list.length): Prefix<Item> => ({ list, length });

export const viewOf = (heap?: Heap, version?: Version, draft?: Draft): View => ({
  rows: prefixOf(heap?.rows, version?.rows),
  removed: prefixOf(heap?.removed, version?.removed),
  ownRows: prefixOf(draft?.rows),
  ownRemoved: prefixOf(draft?.removed),
});

export function rowIn(view: View, id: number): Row | undefined {
  const has = ({ list, length }: Prefix<number>): boolean => positionIn(list, id) < length;
  const [{ list, length }, place] = id < FIRST_OWN ? [view.rows, id] : [view.ownRows, id - FIRST_OWN];
  return place < length && !has(view.removed) && !has(view.ownRemoved) ? list[place] : undefined;
}

/** Returns the first rows. The caller must not change the list. */
export function rowsIn(view: View, limit = Number.POSITIVE_INFINITY): readonly Row[] {
  const { rows, removed, ownRows, ownRemoved } = view;
  if (rows.length === rows.list.length && removed.length + ownRows.length + ownRemoved.length === 0) return rows.list;
  const found: Row[] = [];
  for (let i = 0; i < rows.length + ownRows.length && found.length < limit; i++) {
    const row = rowIn(view, i < rows.length ? i : FIRST_OWN + i - rows.length);
    if (row) found.push(row);
  }
  return found;
}

/** Returns the ids of all rows in which two views may differ. */
export function idsBetween(a: View, b: View): Set<number> {
  const ids = new Set<number>();
  const add = <Item>(one: Prefix<Item>, other: Prefix<Item>, idOf: (item: Item, place: number) => number): void => {
    const shared = one.list === other.list ? Math.min(one.length, other.length) : 0;
    for (const { list, length } of [one, other]) for (let i = shared; i < length; i++) ids.add(idOf(list[i]!, i));
  };
  add(a.rows, b.rows, (_, place) => place);
  add(a.ownRows, b.ownRows, (_, place) => FIRST_OWN + place);
  add(a.removed, b.removed, (id) => id);
  add(a.ownRemoved, b.ownRemoved, (id) => id);
  return ids;
}
