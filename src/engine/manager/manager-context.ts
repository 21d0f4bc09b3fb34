/** The interfaces between a manager and the leader subsystems that talk to agents or change the Raft membership. */
import type { EventId, Micros, ObjectRef } from '../../protocol/events.ts';
import type { MessageLabel } from '../hardware/hardware.ts';
import type { Store } from '../store/store.ts';
import type { ManagerMessageKind, ManagerMessages, Relayed } from './messages.ts';
import type { RaftNode } from './raft-node.ts';
import type { LeaderContext, Subsystem } from './subsystem.ts';

/** What a manager's subsystems may do beyond the store: send messages and change the raft group. */
export interface ManagerContext extends LeaderContext {
  readonly raftId: string;
  readonly tickLength: Micros;
  /** Since which event nothing can be heard of a host, or 0. Only for the trace. */
  silenceOf(host: string): EventId;
  /** Sends to an agent or joining host, through the manager that passed its request on. */
  answer<K extends ManagerMessageKind>(to: Relayed, kind: K, payload: ManagerMessages[K], label?: MessageLabel): void;
  /** Whether a node is about to become a member: one that has lost its log is taken out first, and joins anew. */
  isJoining(nodeId: string): boolean;
  removeMember(raftId: string): void;
  transferLeadership(): void;
  /** Where a node's agent is, if it has a session. */
  agentOf(nodeId: string): Relayed | null;
  /** Whether a node that has no session any more has left its connection open: its machine fell silent. */
  leftOpen(nodeId: string): boolean;
  /** Does a host answer to its address? */
  answersArp(host: string): boolean;
  /** In a turn: this object is changed because of that event. `begin` says so of all the objects it names. */
  attribute(object: ObjectRef, event: EventId): void;
}

/** A subsystem that takes messages of agents. */
export interface MessageReceiver {
  receive(kind: ManagerMessageKind, payload: unknown): void;
}

/** A subsystem that knows where agents are. */
export interface AgentDirectory {
  agentOf(nodeId: string): Relayed | null;
  leftOpen(nodeId: string): boolean;
  silenceOf(nodeId: string): Silence | null;
}

/** A node whose heartbeat is overdue: when it was last heard, and when it counts as Down, so many periods later. */
export interface Silence {
  heardAt: Micros;
  downAt: Micros;
  periods: number;
}

/** The parts of a manager that `ControlCalls` and `RequestRouter` use. */
export interface ManagerView {
  readonly store: Store;
  readonly raftNode: RaftNode;
  readonly isLeading: boolean;
  subsystem<T extends Subsystem>(name: string): T | undefined;
  requestWrite(writer: string, data?: unknown): void;
}
