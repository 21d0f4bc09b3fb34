/** Measures the tables in a terminal's output, which arrives in pieces of any length. */

const ANSI_ESCAPES = /\u001b\[[0-9;?]*[A-Za-z]/g;
/** Rows that are wider than this are wrapped. */
const MAX_COLUMNS = 400;

export class TableWidth {
  /** The length of the longest row since the last reset. */
  columns = 0;
  #unfinished = '';
  #isInTable = false;

  read(data: string): void {
    const lines = (this.#unfinished + data).split('\n');
    this.#unfinished = (lines.pop() ?? '').slice(-4 * MAX_COLUMNS);
    for (const line of lines) {
      // Only the text after the last carriage return counts. A table runs from its header while rows have column gaps.
      const row = line.replace(ANSI_ESCAPES, '').trimEnd().split('\r').at(-1) ?? '';
      this.#isInTable = isTableRow(row, this.#isInTable);
      if (this.#isInTable) this.columns = Math.max(this.columns, Math.min(row.length, MAX_COLUMNS));
    }
  }

  reset(): void {
    this.columns = 0;
    this.#isInTable = false;
  }
}

/** Docker's tables begin with a row of capitals. Their columns are at least three spaces apart. */
export const isTableRow = (row: string, followsOne: boolean): boolean =>
  row.includes('   ') && (followsOne || /^[A-Z][A-Z%/. ]*$/.test(row));
