/** Finds the lines that differ between two files, for `diff`. */
import { diffArrays } from 'diff';

/** Lines `from` to `to` of the first file became lines `otherFrom` to `otherTo` of the second. Ends are exclusive. */
export interface Change {
  from: number;
  to: number;
  otherFrom: number;
  otherTo: number;
}

/** The search blocks the simulation, so it gives up after this many inserted and deleted lines. */
const MAX_EDIT_LENGTH = 4000;

/**
 * Returns the smallest set of changes that turns `a` into `b`.
 * Past `MAX_EDIT_LENGTH`, everything between the common prefix and the common suffix is one change.
 */
export function changesBetween(a: readonly string[], b: readonly string[]): Change[] {
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start++;
  let [endA, endB] = [a.length, b.length];
  while (endA > start && endB > start && a[endA - 1] === b[endB - 1]) [endA, endB] = [endA - 1, endB - 1];
  const parts = diffArrays(a.slice(start, endA), b.slice(start, endB), { maxEditLength: MAX_EDIT_LENGTH });
  if (!parts) return [{ from: start, to: endA, otherFrom: start, otherTo: endB }];

  const changes: Change[] = [];
  let [lineA, lineB] = [start, start];
  for (const { added, removed, count } of parts) {
    const [from, otherFrom] = [lineA, lineB];
    if (!added) lineA += count;
    if (!removed) lineB += count;
    if (!added && !removed) continue;
    const last = changes.at(-1);
    // A deletion and an insertion that touch form one change.
    if (last?.to === from) Object.assign(last, { to: lineA, otherTo: lineB });
    else changes.push({ from, to: lineA, otherFrom, otherTo: lineB });
  }
  return changes;
}
