/** What playing a recording on trial tells: the times of its lines, and whether it ends as it was recorded. */
import { type Decisions, PLACEMENT, type ReplayDifference } from '../../protocol/replay.ts';
import { electionsOf } from '../format/markdown/decisions.ts';
import type { RecordedLine } from '../format/recording.ts';

export interface TrialRun {
  lines: readonly RecordedLine[];
  decisions: Decisions;
}

export interface TimedRecording {
  /** Every action has a time. */
  lines: readonly RecordedLine[];
  /** Null if the engine needs no help. */
  steering: Decisions | null;
  /** Empty if it ends as it was recorded. */
  differences: ReplayDifference[];
}

/** Compares the last leader, and the last host of each recorded slot. */
export function endingDifferences(recorded: Decisions, played: Decisions): ReplayDifference[] {
  const [saved = null, now = null] = [recorded, played].map((decisions) => electionsOf(decisions).at(-1)?.host);
  const tasks = Object.entries(recorded[PLACEMENT] ?? {}).flatMap(([name, hosts]): ReplayDifference[] => {
    const [before, host] = [hosts.at(-1), played[PLACEMENT]?.[name]?.at(-1)];
    return before === host ? [] : [{ code: 'task', name, saved: String(before), now: host?.toString() ?? null }];
  });
  return saved === null || saved === now ? tasks : [{ code: 'leader', saved, now }, ...tasks];
}
