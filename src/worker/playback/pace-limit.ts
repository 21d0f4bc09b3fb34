/** Reads from a snapshot what would be over in a millisecond, and how slowly time must run for it to be seen. */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import { type Highlight, isOfLog, isOfSession, type ShownMessages } from '../../protocol/highlight.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/**
 * The highest rate for each reason. The rate for a highlight follows from how long it lasts; this is its upper bound.
 * `change` is the switch that governs the reason, and `words` complete "Slow motion: ...". Those that are `relative`
 * shorten with the chosen speed.
 */
export const REASONS = {
  leaderless: { rate: 1, change: 'elections', words: t`no leader` },
  voting: { rate: 0.5, change: 'elections', words: t`election` },
  'raft message': { rate: 1, change: 'elections', words: t`message`, relative: true },
  'session message': { rate: 1, change: 'scheduling', words: t`message`, relative: true },
  deciding: { rate: 1, change: 'scheduling', words: t`scheduling`, relative: true },
} as const;

/** The activity in the swarm that limits the rate. */
export type PaceReason = keyof typeof REASONS;

/** A reason and the highest rate that it allows. */
export interface Limit {
  mood: PaceReason;
  rate: number;
  highlight?: Highlight;
}

export const limitOf = (mood: PaceReason): Limit => ({ mood, rate: REASONS[mood].rate });

/** A highlight is on screen for at least this long. */
const SCREEN_MS = { task: 1600, stages: 4500, other: 1250 } as const;

/** Without a quorum or during a hold no election succeeds by itself, so a missing leader is no reason to slow down. */
export function limitsIn(snapshot: Snapshot, { shownMessages }: { shownMessages: ShownMessages }): Limit[] {
  const { leader, hasQuorum } = assess(snapshot).quorum;
  const isElecting = leader === null && hasQuorum && !snapshot.raftHold;
  // Under overload the user waits for the queues to shrink, so scheduling is not drawn out.
  const isBehind = snapshot.taskLoads?.some(({ behind }) => behind?.until === null);
  const isShown = ({ topic }: Highlight): boolean =>
    isOfSession(topic) ? shownMessages === 'sessions' && leader !== null : !isOfLog(topic) || shownMessages === 'raft';
  return [
    ...(isElecting ? [limitOf('leaderless')] : []),
    ...(snapshot.highlights ?? []).filter(isShown).map((highlight) => limitFor(highlight, isElecting, shownMessages)),
  ].filter(({ mood }) => !isBehind || REASONS[mood].change !== 'scheduling');
}

function limitFor(highlight: Highlight, isElecting: boolean, shown: ShownMessages): Limit {
  const { topic, from, until, share } = highlight;
  const isOfTask = topic === 'decision' || topic === 'assignment';
  const ofRaft = topic === 'vote' && isElecting ? 'voting' : 'raft message';
  const mood = isOfTask ? 'deciding' : isOfSession(topic) ? 'session message' : ofRaft;
  const isStaged = topic === 'decision' && shown === 'decisions';
  const rate = (until - from) / share / (SCREEN_MS[isStaged ? 'stages' : isOfTask ? 'task' : 'other'] * 1000);
  return { mood, rate: Math.min(REASONS[mood].rate, rate), highlight };
}
