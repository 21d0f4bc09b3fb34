/** The state that a manager keeps between events. It is plain data, so that a checkpoint can copy it. */

import type { EventId, Micros } from '../../protocol/events.ts';
import type { DecisionReport } from '../kernel/journal.ts';
import type { StoreChange, StoreState } from '../store/store.ts';
import type { BootstrapOptions } from './bootstrap.ts';
import type { ControlRequest } from './controlapi/control-request.ts';
import type { MembershipState } from './membership.ts';
import type { RaftNodeState } from './raft-node-state.ts';

export interface ManagerState {
  raftNode: RaftNodeState;
  store: StoreState;
  /** The write turns that wait to run, oldest first. See `subsystem.ts`. */
  turns: Turn[];
  turnScheduled: boolean;
  /** The turn whose Raft entry is proposed but not applied yet. No other turn runs meanwhile. */
  inFlight: (Turn & { index: number; term: number; decisions: TurnDecision[] }) | null;
  /** Term of the last applied entry. */
  appliedTerm: number;
  /** Null unless this manager leads. `subsystems` has their states by name, once they have `started`. */
  leading: { term: number; started: boolean; subsystems: Record<string, unknown> } | null;
  membership: MembershipState;
  /** By token. */
  waiting: Record<string, WaitingCall>;
  /** Agent sessions that lost a message, oldest first. Their agents must open new ones. */
  brokenSessions: string[];
  /** The machines whose agents connect directly to this manager, with the time of their last heartbeat. */
  callers: Record<string, Micros>;
  /** On the leader: the machine that gets the reply to each write. Null means this machine's own daemon. */
  answerTo: Record<string, string | null>;
  /** The options from which the first manager creates the cluster. */
  bootstrap: BootstrapOptions | null;
}

/** The payload of a normal Raft log entry. */
export interface StoreEntry {
  readonly changes: readonly StoreChange[];
  /** The subsystem that wrote it. */
  readonly writer: string;
  /** The trace event that caused the write. */
  readonly cause: EventId;
  /** By object id, a more specific cause where the writer gave one. */
  readonly causes: Readonly<Record<string, EventId>>;
  /** A short description of the changes. */
  readonly note: string;
  /** See `LogEntryView`. */
  readonly label?: string;
}

/** A write that waits for its turn. */
export interface Turn {
  writer: string;
  data: unknown;
  cause: EventId;
}

/** A decision of a turn, with its cause. */
export type TurnDecision = readonly [DecisionReport, EventId];

/** An unanswered control call from this machine's daemon. */
interface WaitingCall {
  request: ControlRequest;
  /** The manager it was sent to, which is this machine if it is served locally. Null while no leader is known. */
  sentTo: string | null;
  /** True once it has found no leader and retries every second. */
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
