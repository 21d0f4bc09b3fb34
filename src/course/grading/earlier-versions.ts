/**
 * The versions of an assignment that were shared before its current one. Files and the browser's storage hold each text
 * once: a version lists keys, of which a plain id is that item as it is now, and `ID@N` is another text of it.
 */
import { cached } from '../../lib/cached.ts';
import type { Assignment, AssignmentItem } from './assignment.ts';

type Items = readonly AssignmentItem[];

export interface PackedVersions {
  versions: string[][];
  /** By key. A key without a text stands for a lesson of the course or an incident. */
  sources: Record<string, string>;
}

const isSameItem = (a: AssignmentItem, b: AssignmentItem): boolean => a.id === b.id && a.source === b.source;

/** The order of the items does not matter. */
export const isSameVersion = (a: Items, b: Items): boolean =>
  a.length === b.length && a.every((item) => b.some((other) => isSameItem(item, other)));

export function packVersions({ items, earlier = [] }: Pick<Assignment, 'items' | 'earlier'>): PackedVersions {
  const others: AssignmentItem[] = [];
  const sources: Record<string, string> = {};
  const keyOf = (item: AssignmentItem): string => {
    if (items.some((current) => isSameItem(current, item))) return item.id;
    if (!others.some((other) => isSameItem(other, item))) others.push(item);
    const key = `${item.id}@${others.findIndex((other) => isSameItem(other, item)) + 1}`;
    if (item.source !== undefined) sources[key] = item.source;
    return key;
  };
  return { versions: earlier.map((version) => version.map(keyOf)), sources };
}

/** Versions share the objects of their equal items. */
export function unpackVersions(items: Items, { versions, sources }: PackedVersions): Items[] {
  const known = new Map(items.map((item) => [item.id, item]));
  const read = (key: string): AssignmentItem => ({
    id: key.replace(/@\d+$/, ''),
    ...(Object.hasOwn(sources, key) && { source: sources[key]! }),
  });
  return versions.map((keys) => keys.map((key) => cached(known, key, read)));
}

/** Returns the assignment as students get it. */
export const withoutEarlierVersions = ({ earlier: _, ...assignment }: Assignment): Assignment => assignment;
