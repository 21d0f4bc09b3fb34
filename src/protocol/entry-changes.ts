/** Compares two sets of labels or variables. */
import type { EntryChanges } from './event-payloads.ts';

/** Returns the names of the entries that differ, or null if none does. */
export function entryChanges(
  old: Readonly<Record<string, string>>,
  next: Readonly<Record<string, string>>,
): EntryChanges | null {
  const added = Object.keys(next).filter((name) => !Object.hasOwn(old, name));
  const removed = Object.keys(old).filter((name) => !Object.hasOwn(next, name));
  const changed = Object.keys(next).filter((name) => Object.hasOwn(old, name) && old[name] !== next[name]);
  if (added.length + removed.length + changed.length === 0) return null;
  return {
    ...(added.length > 0 && { added }),
    ...(removed.length > 0 && { removed }),
    ...(changed.length > 0 && { changed }),
  };
}
