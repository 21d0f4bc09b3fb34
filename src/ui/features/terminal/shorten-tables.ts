/** Shortens the tables in a command's output to a projector's width, so that no column is lost beyond the edge. */
import { isTableRow } from './table-width.ts';

const GAP = '  ';
const MIN_COLUMN_WIDTH = 6;
/** Matches an image's digest, or the end of a long id. */
const HASH = /(?<=@)sha256:[0-9a-f]{64}|(?<=\b(?=[a-z]*\d)[0-9a-z]{6})[0-9a-z]{19,}\b/g;

/** Returns a row for each row. Those outside a table that is too wide stay as they are. */
export function shortenTables(rows: readonly string[], columns: number): string[] {
  const result: string[] = [];
  while (result.length < rows.length) {
    const start = result.length;
    let end = start;
    while (end < rows.length && isTableRow(rows[end]!, end > start)) end++;
    const block = rows.slice(start, Math.max(end, start + 1));
    result.push(...(end > start && block.some((row) => row.length > columns) ? shortened(block, columns) : block));
  }
  return result;
}

/** Drops the empty columns and the hashes, and then cuts the widest columns. */
function shortened(rows: readonly string[], room: number): string[] {
  const starts = [...rows[0]!.matchAll(/(?<=^| {3})\S/g)].map(({ index }) => index);
  const columns = starts
    .map((start, index) =>
      rows.map((row) =>
        row
          .slice(start, starts[index + 1])
          .trimEnd()
          .replace(HASH, '…'),
      ),
    )
    .filter((cells) => cells.length === 1 || cells.slice(1).some(Boolean));
  const widths = columns.map((cells) => Math.max(...cells.map(({ length }) => length)));
  const total = (): number => widths.reduce((sum, width) => sum + width + GAP.length, -GAP.length);
  while (total() > room && Math.max(...widths) > MIN_COLUMN_WIDTH) widths[widths.indexOf(Math.max(...widths))]!--;
  const fitted = (cell: string, width: number): string =>
    cell.length > width ? `${cell.slice(0, width - 1)}…` : cell.padEnd(width);
  return rows.map((_, row) =>
    columns
      .map((cells, index) => fitted(cells[row]!, widths[index]!))
      .join(GAP)
      .trimEnd(),
  );
}
