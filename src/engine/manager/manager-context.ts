/** The interfaces between a manager and the leader subsystems that talk to agents or change the Raft membership. */
import type { EventId, Micros, ObjectRef } from '../../protocol/events.ts';
import type { MessageLabel } from '../hardware/hardware.ts';
import type { ManagerMessageKind, ManagerMessages, Relayed } from './messages.ts';
import type { LeaderContext } from './subsystem.ts';

/** Extends `LeaderContext` with sending messages and changing the Raft membership. */
export interface ManagerContext extends LeaderContext {
  readonly raftId: string;
  readonly tickLength: Micros;
  /** Returns the event that made a host unreachable, or 0. Only for the trace. */
  silenceOf(host: string): EventId;
  /** Returns the fault that has kept a host from this manager. Only for the trace. */
  faultOf(host: string, traffic: 'agent' | 'raft', since: Micros): EventId | undefined;
  /** Replies to an agent or joining host, through the manager that relayed its request. */
  answer<K extends ManagerMessageKind>(to: Relayed, kind: K, payload: ManagerMessages[K], label?: MessageLabel): void;
  /**
   * Returns true if the node is about to become a member. One that lost its log is removed first and then joins again.
   */
  isJoining(nodeId: string): boolean;
  removeMember(raftId: string): void;
  transferLeadership(): void;
  /** Returns the route to a node's agent, or null if it has no session. */
  agentOf(nodeId: string): Relayed | null;
  /** Returns true if the host would answer an ARP request. */
  answersArp(host: string): boolean;
  /**
   * Within a turn, records the event that causes this object's change. `begin` does so for all the objects it names.
   */
  attribute(object: ObjectRef, event: EventId): void;
}

/** An overdue node: its last heartbeat, and when it will be marked Down, `periods` heartbeat periods later. */
export interface Silence {
  heardAt: Micros;
  downAt: Micros;
  periods: number;
}
