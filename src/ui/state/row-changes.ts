/** Compares two versions of a table, so that whatever is derived from it can be updated instead of rebuilt. */

export interface ChangedRows<Row> {
  /** Rows that were removed, and the old versions of those that changed. */
  gone: Row[];
  /** Rows that were added, and the new versions of those that changed. */
  come: Row[];
}

/**
 * Returns what turns `before` into `after`. Tables keep their order and grow at the end, so one pass that compares
 * identities is enough. Rows that are out of order are reported as both gone and come.
 */
export function changedRows<Row extends { id: string }>(
  before: readonly Row[],
  after: readonly Row[],
): ChangedRows<Row> {
  if (before === after) return { gone: [], come: [] };
  const gone: Row[] = [];
  const replacements: Row[] = [];
  let next = 0;
  for (let index = 0; index < before.length; index++) {
    const old = before[index]!;
    const row = after[next];
    if (old !== row) {
      gone.push(old);
      if (old.id !== row?.id) continue;
      replacements.push(row);
    }
    next++;
  }
  return { gone, come: replacements.concat(after.slice(next)) };
}
