/**
 * The leader's view of one member's log (Raft 5.3: nextIndex, matchIndex), and how it sends to that member.
 * Source: etcd-io/raft `tracker/progress.go`, `tracker/inflights.go`.
 * Invariant: match < next; match never decreases while the leader leads.
 *
 *   probe      the match is unknown: one append at a time, the next after a reply or a heartbeat reply
 *   replicate  the match is known: appends are pipelined, up to a limit
 *   snapshot   the entries that it needs are compacted: a snapshot is in transit, and no appends are sent
 */
import type { ProgressState } from './types.ts';

export interface Progress {
  state: ProgressState;
  /** The highest index known to be durable on the member and to match the leader's log. */
  match: number;
  /** The next entry to send. */
  next: number;
  recentActive: boolean;
  /** In `probe`: an append is unanswered. */
  probeSent: boolean;
  /** In `snapshot`: the index of the snapshot in transit. */
  pendingSnapshot: number;
  /** In `snapshot`: election timeouts that have passed since it was sent. */
  snapshotPeriods: number;
  /** In `replicate`: the last index of each unanswered append, ascending. */
  inflight: number[];
}

export function createProgress(next: number, recentActive: boolean): Progress {
  return {
    state: 'probe',
    match: 0,
    next,
    recentActive,
    probeSent: false,
    pendingSnapshot: 0,
    snapshotPeriods: 0,
    inflight: [],
  };
}

export function becomeProbe(progress: Progress): void {
  // After a snapshot that was reported as delivered, the entries right after it are the best guess.
  const afterSnapshot = progress.state === 'snapshot' ? progress.pendingSnapshot + 1 : 0;
  enter(progress, 'probe');
  progress.next = Math.max(progress.match + 1, afterSnapshot);
}

export function becomeReplicate(progress: Progress): void {
  enter(progress, 'replicate');
  progress.next = progress.match + 1;
}

export function becomeSnapshot(progress: Progress, index: number): void {
  enter(progress, 'snapshot');
  progress.pendingSnapshot = index;
  progress.next = index + 1;
}

function enter(progress: Progress, state: ProgressState): void {
  progress.state = state;
  progress.probeSent = false;
  progress.pendingSnapshot = 0;
  progress.snapshotPeriods = 0;
  progress.inflight.length = 0;
}

export function isPaused(progress: Progress, maxInflight: number): boolean {
  switch (progress.state) {
    case 'probe':
      return progress.probeSent;
    case 'replicate':
      return progress.inflight.length >= maxInflight;
    case 'snapshot':
      return true;
  }
}

/** Records that an append ending at `last` was sent. In `replicate` it is assumed to arrive. */
export function recordAppendSent(progress: Progress, count: number, last: number): void {
  if (progress.state === 'probe') progress.probeSent = true;
  else if (count > 0) {
    progress.next = last + 1;
    progress.inflight.push(last);
  }
}

/** Records that the member holds everything up to `index`. Returns true if that is new. */
export function recordMatch(progress: Progress, index: number): boolean {
  const news = index > progress.match;
  if (news) {
    progress.match = index;
    progress.probeSent = false;
  }
  if (progress.next <= index) progress.next = index + 1;
  return news;
}

/** Forgets the unanswered appends that end at or before `index`. */
export function freeInflight(progress: Progress, index: number): void {
  const { inflight } = progress;
  while (inflight.length > 0 && inflight[0]! <= index) inflight.shift();
}

/**
 * Records that the member rejected an append after `rejected`; the logs may match at `hint`. Returns false if the
 * rejection is stale.
 */
export function recordRejection(progress: Progress, rejected: number, hint: number): boolean {
  switch (progress.state) {
    case 'snapshot':
      return false;
    case 'replicate':
      if (rejected <= progress.match) return false;
      becomeProbe(progress);
      return true;
    case 'probe':
      if (progress.next - 1 !== rejected) return false;
      progress.next = Math.max(Math.min(rejected, hint + 1), progress.match + 1);
      progress.probeSent = false;
      return true;
  }
}
