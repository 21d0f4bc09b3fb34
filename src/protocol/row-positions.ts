/**
 * Indexes the rows of a table by key. Tables are replaced, never edited, and mostly keep their order. A table therefore
 * inherits its predecessor's index, instead of rebuilding it from tens of thousands of rows for every snapshot.
 */

type Rows = readonly object[];

const known = new WeakMap<Rows, Map<string | number, number>>();

/** Returns the index of a table. It is valid until a successor inherits it. */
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

/**
 * Gives an index to a table's successor. Every row must have kept its position, and new rows must be at the end and
 * already indexed.
 */
export function reusePositions<Key extends string | number>(positions: Map<Key, number>, to: Rows): void {
  known.set(to, positions);
}

/** Returns the row with this key. An inherited index may contain later rows, which are not in this table. */
export function rowWith<Row extends object, Key extends string | number>(
  rows: readonly Row[],
  keyOf: (row: Row) => Key,
  key: Key,
): Row | undefined {
  const index = positionsOf(rows, keyOf).get(key);
  const row = index === undefined ? undefined : rows[index];
  return row !== undefined && keyOf(row) === key ? row : undefined;
}
