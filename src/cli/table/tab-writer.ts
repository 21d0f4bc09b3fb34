/**
 * Aligns text whose cells end with tabs into columns: as wide as the widest cell of the lines around it, plus padding.
 * A column reaches over consecutive lines that have a cell in it; the last cell of a line belongs to no column.
 * Source: Go `text/tabwriter`, as docker configures it (minimum width 10, padding 3).
 */
import { textWidth } from '../../shell/text/character-width.ts';

/** Widths of the columns. */
export interface TabOptions {
  /** Columns are never narrower, padding included. */
  minimum: number;
  padding: number;
}

/** The column widths of docker's listings. */
const listingTabs: TabOptions = { minimum: 10, padding: 3 };

/** Replaces the tabs of `text` by blanks. */
export function alignTabs(text: string, options: TabOptions = listingTabs): string {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const widths = lines.map(() => [] as number[]);
  // A fast path for ASCII avoids scanning thousands of cells for wide characters.
  const widthOf = /^[\n\t -~]*$/.test(text) ? (cell: string) => cell.length : textWidth;
  measure(lines, widths, 0, lines.length, { ...options, widthOf });
  return lines.map((cells, line) => padded(cells, widths[line]!, widthOf)).join('\n');
}

interface Measure extends TabOptions {
  widthOf(cell: string): number;
}

/** Finds the columns that begin in lines `from` to `to`, right of those already measured there. */
function measure(lines: readonly string[][], widths: number[][], from: number, to: number, options: Measure): void {
  const column = widths[from]?.length ?? 0;
  for (let line = from; line < to;) {
    const end = columnEnd(lines, column, line, to);
    if (end === line) {
      line++;
      continue;
    }
    let width = options.minimum;
    for (let row = line; row < end; row++)
      width = Math.max(width, options.widthOf(lines[row]![column]!) + options.padding);
    for (let row = line; row < end; row++) widths[row]!.push(width);
    measure(lines, widths, line, end, options);
    line = end;
  }
}

/** The first line from `line` on that has no cell ended by a tab in this column. */
function columnEnd(lines: readonly string[][], column: number, line: number, to: number): number {
  let end = line;
  while (end < to && column < lines[end]!.length - 1) end++;
  return end;
}

function padded(cells: readonly string[], widths: readonly number[], widthOf: Measure['widthOf']): string {
  let text = '';
  for (let column = 0; column < widths.length; column++)
    text += cells[column]! + ' '.repeat(widths[column]! - widthOf(cells[column]!));
  return text + cells.slice(widths.length).join('');
}
