/**
 * The interface of a leader's subsystems (allocator, scheduler, orchestrators ...), and the context that their manager
 * provides.
 * Subsystems do not know each other: they meet in the store, as in `swarmkit: manager/`. They start when leadership is
 * gained and all committed entries are applied, and stop when it is lost.
 *
 * Subsystems write in turns, one Raft entry at a time. A subsystem requests a turn (`requestWrite`), gets a transaction
 * that starts from the latest applied state, and is notified of the commit like every other.
 *
 * Everything that a subsystem keeps between events is plain data in its `state`. Each new leadership starts with a
 * fresh state (`start`). When a checkpoint is restored, the state is passed to the constructor and `start` is not
 * called.
 */

import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { EventId, EventKind, Micros, ObjectRef } from '../../protocol/events.ts';
import type { Wait } from '../../protocol/wait.ts';
import type { DecisionLog } from '../kernel/decisions.ts';
import type { DecisionReport } from '../kernel/journal.ts';
import type { Random } from '../kernel/random.ts';
import type { Store, StoreEvent, Transaction } from '../store/store.ts';

/** Records an event on the manager's host and returns its id. */
export type Emit = <Kind extends EventKind>(
  kind: Kind,
  objects: ObjectRef[],
  data: EventPayloads[Kind],
  cause?: EventId,
) => EventId;

/** A member of the raft group as the leader sees it. */
export interface RaftMember {
  readonly raftId: string;
  readonly nodeId: string;
  /** `ip:port` */
  readonly address: string;
  readonly leader: boolean;
  /** True if the last message to it succeeded. */
  readonly reachable: boolean;
}

/** The context that a manager gives to each of its leader-only subsystems. */
export interface LeaderContext {
  readonly store: Store;
  /** Host name of the leading machine. */
  readonly machine: string;
  /** Node id of the leading machine. */
  readonly nodeId: string;
  /** The machine's monotonic time, for delays and timers. */
  readonly now: Micros;
  /**
   * The machine's wall time, for values in the store or in certificates, which other machines and later leaders read.
   */
  readonly wallClock: Micros;
  /** The rate of both clocks, which is 1 unless a fault has changed it. It is used only in event payloads. */
  readonly clockRate: number;
  /** The current cause. A subsystem that defers or batches work stores it with that work. */
  readonly cause: EventId;
  /**
   * Requests a write turn for subsystem `name`. Requests without `data` are merged until the turn runs; with `data`,
   * every call gets its own turn, in order. The current cause becomes the turn's cause.
   */
  requestWrite(name: string, data?: unknown): void;
  /** Calls `timer(kind, data)` of subsystem `name` after `delay`, unless leadership has ended. Returns a handle for `cancel`. */
  schedule(name: string, delay: Micros, kind: string, data?: unknown): number;
  cancel(handle: number): void;
  /** Returns the random stream for a purpose (`scheduler.ties`, `ids` ...). For `subject`, see `Kernel.random`. */
  random(purpose: string, subject?: string): Random;
  /** A fresh id of 25 base36 characters. `subject` names the object, such as `service web`. */
  newId(subject?: string): string;
  readonly decisions: DecisionLog;
  /** In a prebuilt scenario, the number of endpoints that its nodes share. */
  readonly sharedEndpoints?: number | undefined;
  /** Traces what a subsystem did; see `Kernel.emit` and `Kernel.begin`. */
  emit: Emit;
  begin: Emit;
  /** Reports what a setting has decided. A decision of a turn counts only once the turn's entry is committed. */
  decided(report: DecisionReport): void;
  /** Members of the raft group. */
  members(): RaftMember[];
  /** Returns true if this member could be removed without losing the quorum. `swarmkit: raft.go CanRemoveMember` */
  canRemoveMember(raftId: string): boolean;
}

/** One leader-only part of a manager. */
export interface Subsystem<State = unknown> {
  readonly name: string;
  readonly state: State;
  /** Called when leadership begins. The subsystem scans the store, requests turns and sets timers. */
  start?(): void;
  /**
   * Called for every applied entry, including this subsystem's own, in the order in which the subsystems were started.
   */
  onCommit?(events: readonly StoreEvent[]): void;
  /** Runs the subsystem's write turn. If it changes nothing, nothing is proposed. */
  write(transaction: Transaction, data: unknown): void;
  /** Called when the entry of the turn with this `data` was applied, or abandoned because leadership was lost. */
  written?(data: unknown, ok: boolean): void;
  /** Called when leadership is lost while the manager keeps running. The subsystem may only send final messages. */
  stop?(): void;
  /** Called when a change of the Raft membership has been applied. */
  membersChanged?(): void;
  /** Handles a timer that the subsystem set. */
  timer?(kind: string, data: unknown): void;
  /** Returns what it is waiting for, with times on the clock of `LeaderContext.now`. It must change nothing. */
  waits?(): readonly Wait[];
}
