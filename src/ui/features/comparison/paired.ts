/** Pairs the rows of two lists by name, in the left list's order. Rows that only the right list has come last. */
export function paired<Row>(
  left: readonly Row[],
  right: readonly Row[],
  nameOf: (row: Row) => string,
): [name: string, left: Row | undefined, right: Row | undefined][] {
  const others = new Map(right.map((row) => [nameOf(row), row]));
  const own = new Set(left.map(nameOf));
  return [
    ...left.map((row): [string, Row, Row | undefined] => [nameOf(row), row, others.get(nameOf(row))]),
    ...right
      .filter((row) => !own.has(nameOf(row)))
      .map((row): [string, undefined, Row] => [nameOf(row), undefined, row]),
  ];
}
