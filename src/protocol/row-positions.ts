/**
 * Where each row of a table is, by its key. Tables are replaced, never edited, and mostly keep their order: the index of the table before
 * is handed on to the next, instead of being made anew from tens of thousands of rows for every picture.
 */

type Rows = readonly object[];

const known = new WeakMap<Rows, Map<string | number, number>>();

/** The index of a table. It is good until it is handed on. */
export function positionsOf<Row extends object, Key extends string | number>(
  rows: readonly Row[],
  keyOf: (row: Row) => Key,
): Map<Key, number> {
  let positions = known.get(rows) as Map<Key, number> | undefined;
  if (!positions) {
    positions = new Map(rows.map((row, index) => [keyOf(row), index]));
    known.set(rows, positions);
  }
  return positions;
}

/** The table that takes the place of another has every row where it was, and new ones at its end, which are in the index already. */
export function reusePositions<Key extends string | number>(positions: Map<Key, number>, to: Rows): void {
  known.set(to, positions);
}

/** The row with this key. An index that has been handed on may know rows that came later: those are not in this table. */
export function rowWith<Row extends object, Key extends string | number>(
  rows: readonly Row[],
  keyOf: (row: Row) => Key,
  key: Key,
): Row | undefined {
  const index = positionsOf(rows, keyOf).get(key);
  const row = index === undefined ? undefined : rows[index];
  return row !== undefined && keyOf(row) === key ? row : undefined;
}
