/**
 * The latest decisions that settings have made (`protocol/decision.ts`). Only snapshots read the journal, so writing to
 * it changes nothing in a run. It outlives leaders and daemons, as the trace does.
 */
import type { Decision } from '../../protocol/decision.ts';
import type { Micros } from '../../protocol/events.ts';
import { LISTED_TASKS } from '../../protocol/wait.ts';

/** A decision as its component reports it. `specVersion` is that of its service, and 0 for a node. */
export type DecisionReport = Omit<Decision, 'id' | 'since' | 'at' | 'event'> & { specVersion: number };

export type JournalEntry = Decision & Pick<DecisionReport, 'specVersion'>;

export interface Journal {
  /** By id, the latest last. */
  entries: Map<string, JournalEntry>;
  /** Counts the changes. */
  version: number;
}

const MAX_ENTRIES = 500;

export const initialJournal = (): Journal => ({ entries: new Map(), version: 0 });

export function recordDecision(journal: Journal, report: DecisionReport & Pick<Decision, 'event'>, at: Micros): void {
  const { entries } = journal;
  const id = `${report.outcome} ${report.subject.id} ${report.setting.name}`;
  const known = entries.get(id);
  const earlier = known?.specVersion === report.specVersion && known.subject.kind === 'service' ? known : undefined;
  const tasks = [...new Set([...report.tasks, ...(known?.tasks ?? [])])].slice(0, LISTED_TASKS);
  entries.delete(id);
  entries.set(id, { ...report, id, tasks, since: earlier?.since ?? at, at });
  if (entries.size > MAX_ENTRIES) entries.delete(leastNeeded(entries));
  journal.version++;
}

/** Returns the oldest entry, but spares those that a finding may rest on. */
function leastNeeded(entries: Journal['entries']): string {
  for (const [id, { defeats }] of entries) if (!defeats) return id;
  return entries.keys().next().value!;
}
