/** The state that a manager keeps between events. It is plain data, so that a checkpoint can copy it. */
import type { EventId, Micros } from '../../protocol/events.ts';
import type { StoreChange, StoreState } from '../store/store.ts';
import type { BootstrapOptions } from './bootstrap.ts';
import type { ControlRequest } from './controlapi/control-request.ts';
import type { MembershipState } from './membership.ts';
import type { RaftNodeState } from './raft-node-state.ts';

export interface ManagerState {
  raftNode: RaftNodeState;
  store: StoreState;
  turns: Turn[];
  turnScheduled: boolean;
  inFlight: (Turn & { index: number; term: number }) | null;
  /** Term of the last applied entry. */
  appliedTerm: number;
  leading: { term: number; started: boolean; subsystems: Record<string, unknown> } | null;
  membership: MembershipState;
  waiting: Record<string, WaitingCall>;
  /** Sessions of agents of which something was lost on the way: the agent has to open another one. Oldest first. */
  brokenSessions: string[];
  /** Machines whose agents talk to this manager itself, and when each was last heard. */
  callers: Record<string, Micros>;
  /** As leader: who gets the answer to a write (null: this machine's own daemon). */
  answerTo: Record<string, string | null>;
  /** What a founding member makes the cluster from. */
  bootstrap: BootstrapOptions | null;
}

/** What every entry of the raft log carries. */
export interface StoreEntry {
  readonly changes: readonly StoreChange[];
  /** Subsystem that wrote it. */
  readonly writer: string;
  /** Trace event that it was written because of. */
  readonly cause: EventId;
  /** By object, where the writer said more precisely which event made it change that one. */
  readonly causes: Readonly<Record<string, EventId>>;
  /** What it changes, in a few words. */
  readonly note: string;
}

/** A write that waits for its turn. */
export interface Turn {
  writer: string;
  data: unknown;
  cause: EventId;
}

/** A control call of this machine's daemon that has no answer yet. */
interface WaitingCall {
  request: ControlRequest;
  deadline: Micros;
  /** Manager it was sent to; null while no leader is known, own name if answered here. */
  sentTo: string | null;
  /** It has found no leader, and looks again every second. */
  waits: boolean;
}

export function initialManager(
  raftNode: RaftNodeState,
  store: StoreState,
  bootstrap: BootstrapOptions | null,
): ManagerState {
  return {
    raftNode,
    store,
    turns: [],
    turnScheduled: false,
    inFlight: null,
    appliedTerm: 0,
    leading: null,
    membership: { queue: [], current: null },
    waiting: {},
    brokenSessions: [],
    callers: {},
    answerTo: {},
    bootstrap,
  };
}
