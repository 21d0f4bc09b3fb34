/** Chooses the entries that get a column of the log table, and collapses the rest into ranges. */
import { entryAt, equalUpTo, versionsAt } from '../../../docker/raft-logs.ts';
import type { RaftLogView } from '../../../protocol/snapshot.ts';

export interface LogColumn {
  /** A `prefix` is the collapsed range at the start, and a `gap` is any later one. */
  kind: 'entry' | 'prefix' | 'gap';
  from: number;
  to: number;
  /** There are several logs, and they are proven to be equal in this range. */
  isEqual: boolean;
}

/** Important entries, such as conflicts, get up to `most` columns. Others only fill up to `preferred`. */
export interface ColumnCounts {
  most: number;
  preferred: number;
}

/** Matches the note of an entry that adds or removes a manager, or creates or scales a service. */
const COMMAND_NOTE = /^[+−] | created$| → /;

export const highestCommit = (logs: readonly RaftLogView[]): number =>
  Math.max(0, ...logs.map(({ commitIndex }) => commitIndex));

/**
 * The columns cover every index once, and one of them ends at the commit index. If entries 7 and 9 of a committed log
 * of 9 are chosen, the columns are 1–6 (prefix), 7, 8 (gap) and 9.
 */
export function logColumns(logs: readonly RaftLogView[], counts: ColumnCounts): LogColumn[] {
  const shown = chooseIndexes(logs, counts);
  const last = Math.max(0, ...logs.map(({ lastIndex }) => lastIndex));
  const equalUpToIndex = logs.length > 1 ? equalUpTo(logs) : 0;
  const ends = ascending([...shown, ...shown.map((index) => index - 1), highestCommit(logs), last]);
  return ends.map((to, at) => {
    const collapsed = at === 0 ? 'prefix' : 'gap';
    return {
      kind: shown.includes(to) ? 'entry' : collapsed,
      from: (ends[at - 1] ?? 0) + 1,
      to,
      isEqual: to <= equalUpToIndex,
    };
  });
}

/**
 * Returns the indexes that get a column, most important first: where the logs differ, uncommitted entries, those that
 * the user has written (`label`) or else the newest term's first, and the last. Recent ones fill the rest.
 */
function chooseIndexes(logs: readonly RaftLogView[], { most, preferred }: ColumnCounts): number[] {
  const entries = logs.flatMap((log) => log.entries);
  const allIndexes = ascending(entries.map(({ index }) => index));
  const commit = highestCommit(logs);
  const conflicting = allIndexes.filter((index) => versionsAt(logs, index).length > 1);
  const firstMissing = allIndexes.filter((index) => logs.some(({ lastIndex }) => lastIndex === index - 1));
  const diverging = ascending([...conflicting, ...firstMissing]);
  const uncommitted = allIndexes.filter((index) => index > commit);
  // False if a log reaches this index but no longer lists the entry. Its cell would be grey, as if it were lost.
  const isListed = (index: number): boolean => logs.every((log) => log.lastIndex < index || entryAt(log, index));
  const labelled = ascending(
    entries.filter(({ label, index }) => label && isListed(index)).map(({ index }) => index),
  ).reverse();
  // The newest term's first entry is of interest, because that is where an overwritten entry stood.
  const termAt = (index: number): number => versionsAt(logs, index).at(-1)?.term ?? Number.NaN;
  const newTerm = allIndexes.filter((index) => termAt(index) > termAt(index - 1)).slice(-1);
  // Each reason gets one column before any gets a second, so a long uncommitted tail cannot crowd out the others.
  const indexesByReason = [
    conflicting.length > 0 ? conflicting : diverging,
    uncommitted,
    labelled.length > 0 ? labelled : newTerm,
    allIndexes.slice(-1),
    diverging,
  ];
  const important = unique([...indexesByReason.flatMap((indexes) => indexes.slice(0, 1)), ...indexesByReason.flat()]);
  const count = Math.min(most, Math.max(preferred, important.length));
  // Once the user has written an entry, those before the important ones are left out, because they would distract.
  const fillers = labelled.length > 0 ? allIndexes.filter((index) => index > Math.min(...important)) : allIndexes;
  // The latest command's entry is the first filler, or the entries that follow from it would push it out of sight.
  const isCommand = (index: number): boolean =>
    isListed(index) && versionsAt(logs, index).some(({ note }) => COMMAND_NOTE.test(note));
  return unique([...important, ...fillers.filter(isCommand).slice(-1), ...fillers.toReversed()]).slice(0, count);
}

const unique = (indexes: readonly number[]): number[] => [...new Set(indexes)];

const ascending = (indexes: readonly number[]): number[] =>
  unique(indexes.filter((index) => index > 0)).sort((a, b) => a - b);
