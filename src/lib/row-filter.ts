/** Filters successive versions of a list of immutable rows. A row that has kept its place is not read again. */
import { keepList } from './keep-rows.ts';

export class RowFilter<Row> {
  #rows: readonly Row[] = [];
  #matches: readonly boolean[] = [];
  #inputs: readonly unknown[] = [];
  #selected: readonly Row[] = [];

  /** `test` may read only the row and `inputs`, which are compared by identity. */
  select(rows: readonly Row[], test: (row: Row) => unknown, inputs: readonly unknown[] = []): readonly Row[] {
    const known = keepList(this.#inputs, inputs) === this.#inputs ? this.#rows : [];
    if (known === rows) return this.#selected;
    const matches = rows.map((row, at) => (row === known[at] ? this.#matches[at]! : Boolean(test(row))));
    [this.#rows, this.#matches, this.#inputs] = [rows, matches, inputs];
    this.#selected = rows.filter((_, at) => matches[at]);
    return this.#selected;
  }
}
