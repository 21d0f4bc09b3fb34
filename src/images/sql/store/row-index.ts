/** Finds a table's rows by a column's value, so that a statement need not read a table that has grown for hours. */
import type { Cell, Row } from '../data.ts';

/** By list of rows, and then by column. A list may grow at its end. Any other change must replace it. */
const indexes = new WeakMap<readonly Row[], { covered: number; groups: Map<Cell, Row[]> }[]>();

/** MySQL ignores the case of text. */
export const folded = (cell: Cell): Cell => (typeof cell === 'string' ? cell.toLowerCase() : cell);

/** Returns the rows whose value in a column is this one, but for its case. The caller must not change the list. */
export function rowsLike(rows: readonly Row[], column: number, wanted: Cell): readonly Row[] {
  if (rows.length === 0) return rows;
  let columns = indexes.get(rows);
  if (!columns) indexes.set(rows, (columns = []));
  const index = (columns[column] ??= { covered: 0, groups: new Map<Cell, Row[]>() });
  for (; index.covered < rows.length; index.covered++) {
    const row = rows[index.covered]!;
    const value = folded(row[column] ?? null);
    const group = index.groups.get(value);
    if (group) group.push(row);
    else index.groups.set(value, [row]);
  }
  return index.groups.get(folded(wanted)) ?? [];
}

export const isSameRow = (a: Row, b: Row): boolean => a === b || a.every((cell, i) => cell === b[i]);

export const hasRow = (rows: readonly Row[], row: Row): boolean =>
  rowsLike(rows, 0, row[0] ?? null).some((other) => isSameRow(row, other));
