/** Reads the two timers of a node: its election timeout, and the time until the leader marks it Down. */
import type { Micros } from '../../../protocol/events.ts';
import type { MachineView, NodeView } from '../../../protocol/snapshot.ts';

export interface Timer {
  left: Micros;
  total: Micros;
  /** The longest timeout that a manager can pick at random. */
  longest?: Micros;
}

export function electionTimer(machine: MachineView | undefined, now: Micros): Timer | null {
  const raft = machine?.raft;
  if (!raft) return null;
  const elapsed = raft.heldAt ?? Math.max(0, now - raft.electionTimerStarted);
  return { left: raft.electionTimeout - elapsed, total: raft.electionTimeout, longest: 2 * raft.electionTimeoutBase };
}

export function downTimer(node: NodeView | undefined, now: Micros): Timer | null {
  const silence = node?.silence;
  return silence ? { left: silence.downAt - now, total: silence.downAt - silence.heardAt } : null;
}
