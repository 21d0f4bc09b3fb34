/**
 * Converts the election timer to arcs. The fixed part of the timeout is half a ring of ten marks (18 degrees per second
 * at SwarmKit's ten seconds), and the random part is a paler tail of up to the other half. The ring empties clockwise
 * from the top.
 */
import type { Micros } from '../../../../protocol/events.ts';
import type { RaftView } from '../../../../protocol/snapshot.ts';

export interface TimerArcs {
  /** The remaining fixed part, as up to ten [from, to] pairs in radians, clockwise from the top. */
  marks: [number, number][];
  /** The remaining random part. */
  tail: [number, number] | null;
  /** Where the timer ends. */
  end: number;
  elapsed: Micros;
  total: Micros;
}

/** Marks of the fixed part. */
const TIMER_MARKS = 10;

/** Returns the arcs at virtual time `now`, or null if no timer runs, as on a leader. */
export function timerArcs(raft: RaftView, now: Micros): TimerArcs | null {
  if (raft.role === 'leader' || raft.electionTimeout <= 0 || raft.electionTimeoutBase <= 0) return null;
  const total = raft.electionTimeout;
  const elapsed = Math.max(0, Math.min(total, now - raft.electionTimerStarted));
  const angle = (span: Micros) => Math.min(2 * Math.PI, (span / raft.electionTimeoutBase) * Math.PI);
  const mark = Math.PI / TIMER_MARKS;
  const gone = angle(elapsed);
  const marks: [number, number][] = [];
  for (let index = 0; index < TIMER_MARKS; index++) {
    const end = (index + 1) * mark;
    if (end > gone) marks.push([Math.max(gone, index * mark), end]);
  }
  const end = angle(total);
  const tail: [number, number] | null = end > Math.max(Math.PI, gone) + 1e-9 ? [Math.max(Math.PI, gone), end] : null;
  return { marks, tail, end, elapsed, total };
}
