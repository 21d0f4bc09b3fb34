/**
 * The vocabulary of the consensus module: log entries, messages between members, and what a member asks its host to do (`Ready`).
 * Source: the Raft paper (extended version) and etcd-io/raft `raftpb/raft.proto`, `node.go`.
 * Everything here is immutable plain data: it can be shared between simulated machines, cloned, and drawn.
 */
import type { VoteRejection } from './vote-rejection.ts';

/** Identifies one membership. It is opaque, drawn for each join, and never reused after a removal. */
export type RaftId = string;

/** The fields of every log entry: its index and the term of the leader that created it (Raft 5.3). */
export interface EntryBase {
  readonly index: number;
  readonly term: number;
}

/** A command for the state machine. `data === null` is the empty entry that a new leader writes first (Raft 8). */
export interface NormalEntry extends EntryBase {
  readonly type: 'normal';
  readonly data: unknown;
}

/** A change of the membership (Raft 6; thesis 4.1: one member at a time). Takes effect when applied, see `membership.ts`. */
export interface ConfEntry extends EntryBase {
  readonly type: 'conf';
  readonly change: ConfChange;
}

export type Entry = NormalEntry | ConfEntry;

/** Adds a member, removes one, or updates one's context (such as its address). */
export interface ConfChange {
  readonly type: 'add' | 'remove' | 'update';
  readonly raftId: RaftId;
  /** The host's data about the member, such as its address. Opaque to Raft. */
  readonly context: unknown;
}

/**
 * The state that must be on disk before any message that depends on it is sent (Raft 5.1, figure 2: persistent state).
 */
export interface HardState {
  readonly term: number;
  readonly vote: RaftId | null;
  /** Only a hint that saves work after a restart; losing it is harmless. */
  readonly commit: number;
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** Volatile state that the host wants to observe. Losing it in a crash is harmless. */
export interface SoftState {
  readonly role: Role;
  readonly leader: RaftId | null;
}

export interface Member {
  readonly raftId: RaftId;
  readonly context: unknown;
}

/**
 * Replaces the applied prefix of the log up to `index`: the state machine, members and removed members as of that entry
 * (Raft 7).
 */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly members: readonly Member[];
  readonly removed: readonly RaftId[];
  /** The state machine, opaque to Raft. */
  readonly data: unknown;
}

/** Every message carries the sender's term; a pre-vote carries the term that the sender would move to. */
export interface MessageBase {
  readonly from: RaftId;
  readonly to: RaftId;
  readonly term: number;
}

/** RequestVote (Raft 5.2, 5.4.1). */
export interface VoteRequest extends MessageBase {
  readonly type: 'vote-request';
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Set by a leadership transfer: the voter must answer even if it has a current leader (thesis 3.10). */
  readonly force: boolean;
}

export interface VoteReply extends MessageBase {
  readonly type: 'vote-reply';
  readonly granted: boolean;
  readonly reasonCode?: VoteRejection;
}

/** Asks whether a vote would be granted, without anyone moving to the new term (thesis 9.6). */
export interface PreVoteRequest extends MessageBase {
  readonly type: 'pre-vote-request';
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** Granted: `term` is the one asked for. Refused: it is the voter's own. */
export interface PreVoteReply extends MessageBase {
  readonly type: 'pre-vote-reply';
  readonly granted: boolean;
  readonly reasonCode?: VoteRejection;
}

/** AppendEntries (Raft 5.3). Without entries it probes for the match or announces a new commit index. */
export interface AppendRequest extends MessageBase {
  readonly type: 'append';
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
}

export interface AppendReply extends MessageBase {
  readonly type: 'append-reply';
  readonly ok: boolean;
  /** If ok: the log agrees with the leader's up to here, durably. Else: the `prevIndex` that was refused. */
  readonly index: number;
  /** If refused: the last index that may agree, and its term here (Raft 5.3, the optimisation at its end). */
  readonly hintIndex: number;
  readonly hintTerm: number;
  readonly reason?: string;
}

/** Kept apart from `append` so that it never carries more than the member is known to hold. */
export interface Heartbeat extends MessageBase {
  readonly type: 'heartbeat';
  readonly commit: number;
}

export interface HeartbeatReply extends MessageBase {
  readonly type: 'heartbeat-reply';
}

/** InstallSnapshot (Raft 7), in one piece. Answered by an `append-reply`. */
export interface InstallSnapshot extends MessageBase {
  readonly type: 'snapshot';
  readonly snapshot: Snapshot;
}

/** Leadership transfer: campaign now, do not wait for the timeout (thesis 3.10). */
export interface TimeoutNow extends MessageBase {
  readonly type: 'timeout-now';
}

/** The answer to anything that a removed member sends (SwarmKit: `raft: member was removed`). */
export interface MemberRemoved extends MessageBase {
  readonly type: 'member-removed';
}

export type Message =
  | VoteRequest
  | VoteReply
  | PreVoteRequest
  | PreVoteReply
  | AppendRequest
  | AppendReply
  | Heartbeat
  | HeartbeatReply
  | InstallSnapshot
  | TimeoutNow
  | MemberRemoved;

/**
 * The work that the host must do next, in this order:
 * 1. write `snapshot` (it replaces the whole log), `entries` (first dropping every stored entry from
 *    `entries[0].index` on) and `hardState`, all or nothing; wait until they are durable if `mustSync`;
 * 2. send `messages`;
 * 3. apply `snapshot`, then `committed`, to the state machine;
 * 4. call `Raft.advance(ready)`.
 * Messages may be stepped and ticks may pass between `ready` and `advance`; their effects come with the next one.
 */
export interface Ready {
  readonly softState: SoftState | null;
  readonly hardState: HardState | null;
  readonly entries: readonly Entry[];
  readonly snapshot: Snapshot | null;
  readonly committed: readonly Entry[];
  readonly messages: readonly Message[];
  readonly mustSync: boolean;
}

export interface RaftConfig {
  readonly id: RaftId;
  /** A follower that hears nothing for electionTicks..2*electionTicks-1 ticks, drawn at each reset, campaigns. SwarmKit: 10. */
  readonly electionTicks: number;
  /** SwarmKit: 1. */
  readonly heartbeatTicks: number;
  /** A leader cut off from the majority steps down; a follower that hears its leader ignores votes. SwarmKit: on. */
  readonly checkQuorum: boolean;
  /** Ask before raising the term (thesis 9.6). SwarmKit: off. */
  readonly preVote: boolean;
  /** The most entries in one append. The host may change it at any time. */
  maxEntriesPerAppend: number;
  /** The most unanswered appends to one member. SwarmKit: 256. */
  readonly maxInflight: number;
  /** Entries kept behind a snapshot for slow followers. SwarmKit: 500. */
  readonly keepEntries: number;
  /** Returns an integer 0..n-1. This is the only source of randomness. */
  random(n: number): number;
  readonly experiment?: CommitExperiment;
}

/** Lets the host waive the commit rule of Raft 5.4.2, to show what it prevents. Simplified: etcd has no such switch. */
export interface CommitExperiment {
  /** Called when only the rule keeps a leader from committing up to `index`. If it returns true, the leader commits. */
  waiveRule(index: number): boolean;
  /** True once the rule was waived for any member, so that committed entries may differ. */
  readonly wasWaived: boolean;
}

export type RaftErrorKind =
  | 'not-leader'
  | 'transferring'
  | 'not-member'
  | 'already-member'
  | 'removed'
  | 'last-member'
  | 'conf-change-pending'
  | 'term-not-committed'
  | 'not-promotable';

export interface RaftError {
  readonly kind: RaftErrorKind;
  readonly message: string;
}

/**
 * The proposal's position in the log. It has taken effect only once an entry with this index *and term* is committed.
 */
export interface Proposed {
  readonly ok: true;
  readonly index: number;
  readonly term: number;
}

export type ProposalResult = Proposed | { readonly ok: false; readonly error: RaftError };
export type RequestResult = { readonly ok: true } | { readonly ok: false; readonly error: RaftError };

export type ProgressState = 'probe' | 'replicate' | 'snapshot';

export interface ProgressStatus {
  readonly match: number;
  readonly next: number;
  readonly state: ProgressState;
  /** True if the member has responded since the last quorum check. */
  readonly recentActive: boolean;
  readonly inflight: number;
}

/** A copy of one member's state, for display and for checkers. */
export interface Status {
  readonly id: RaftId;
  readonly role: Role;
  readonly term: number;
  readonly vote: RaftId | null;
  readonly leader: RaftId | null;
  readonly commit: number;
  readonly applied: number;
  readonly first: number;
  readonly last: number;
  /** The last index that is durable here. */
  readonly stable: number;
  readonly electionElapsed: number;
  readonly randomizedElectionTimeout: number;
  readonly heartbeatElapsed: number;
  /** Votes received so far as (pre-)candidate. */
  readonly votes: ReadonlyMap<RaftId, boolean>;
  readonly members: ReadonlyMap<RaftId, unknown>;
  /** This member has learnt that it was removed. */
  readonly removed: boolean;
  readonly leadTransferee: RaftId | null;
  /** On a leader, the progress of every member including itself. Otherwise empty. */
  readonly progress: ReadonlyMap<RaftId, ProgressStatus>;
}
