/** Pairs the rows of two lists by name, in the left list's order. Rows that only the right list has come last. */
export function pairByName<Row>(
  left: readonly Row[],
  right: readonly Row[],
  nameOf: (row: Row) => string,
): [name: string, left: Row | undefined, right: Row | undefined][] {
  const rightByName = new Map(right.map((row) => [nameOf(row), row]));
  const leftNames = new Set(left.map(nameOf));
  return [
    ...left.map((row): [string, Row, Row | undefined] => [nameOf(row), row, rightByName.get(nameOf(row))]),
    ...right
      .filter((row) => !leftNames.has(nameOf(row)))
      .map((row): [string, undefined, Row] => [nameOf(row), undefined, row]),
  ];
}
