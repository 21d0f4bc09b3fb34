/** Finds a table's rows by a column's value, so that a query need not read a table that has grown for hours. */

export type Cell = string | number | null;
type Rows = readonly Cell[][];

/** By list of rows, and then by column. A list may grow at its end. Any other change must replace it. */
const indexes = new WeakMap<Rows, { covered: number; groups: Map<Cell, Cell[][]> }[]>();

/** The groups are in the order of their first rows. The caller must not change them. */
export function rowsByValue(rows: Rows, column: number): ReadonlyMap<Cell, Cell[][]> {
  let columns = indexes.get(rows);
  if (!columns) indexes.set(rows, (columns = []));
  const index = (columns[column] ??= { covered: 0, groups: new Map<Cell, Cell[][]>() });
  for (; index.covered < rows.length; index.covered++) {
    const row = rows[index.covered]!;
    const value = row[column] ?? null;
    const group = index.groups.get(value);
    if (group) group.push(row);
    else index.groups.set(value, [row]);
  }
  return index.groups;
}
