/** Compares the Raft logs in a snapshot, which holds only the newest entries of each. */
import type { MachineView, RaftLogView } from '../protocol/snapshot.ts';

export type LogEntry = RaftLogView['entries'][number];

/** Returns the log of a running manager, or else the one on its disk. */
export const logOf = ({ raft, storedLog }: MachineView): RaftLogView | null => raft ?? storedLog ?? null;

/** Returns the different entries that the logs have at this index, by ascending term. */
export function versionsAt(logs: readonly RaftLogView[], index: number): LogEntry[] {
  const found = logs.flatMap(({ entries }) => entries.filter((entry) => entry.index === index));
  return [...new Map(found.map((entry) => [entry.term, entry])).values()].sort((a, b) => a.term - b.term);
}
