/**
 * The state of a manager's Raft member, and the three ways to create it: founding a cluster, joining one, or restarting
 * from disk.
 * `swarmkit: manager/state/raft/storage.go`
 */

import type { Micros } from '../../protocol/events.ts';
import type { RaftArrival } from '../../protocol/raft-messages.ts';
import type { RaftView } from '../../protocol/snapshot.ts';
import type { TimingProfile } from '../../protocol/start.ts';
import { diskSet } from '../hardware/disk.ts';
import type { Hardware } from '../hardware/hardware.ts';
import { forceNewCluster } from '../raft/force-new-cluster.ts';
import { lastIndex } from '../raft/log.ts';
import { type Durable, initialState, type RaftState, restoredState } from '../raft/state.ts';
import type { Entry, HardState, Member, Message, RaftId, Ready, Role, Snapshot } from '../raft/types.ts';
import type { RaftJoinRequest } from './messages.ts';

/** The transport state that a member keeps for each peer, beside Raft's own. */
export interface Peer {
  machine: string;
  lastHeard: Micros;
  /** When the oldest unanswered message was sent to it. Null if it has replied since. */
  unansweredSince: Micros | null;
  refused: boolean;
}

/** Who a member is. */
export interface MemberIdentity {
  readonly raftId: RaftId;
  readonly nodeId: string;
  readonly address: string;
}

export interface RaftNodeState extends MemberIdentity {
  profile: TimingProfile;
  raft: RaftState;
  /** The `Ready` whose writes the disk is syncing. The token distinguishes incarnations. */
  open: { ready: Ready; token: number } | null;
  nextToken: number;
  /** Index of the first log entry on disk. Null if the log on disk must be started over. */
  diskFirst: number | null;
  peers: Record<RaftId, Peer>;
  lastTick: Micros;
  /** `swarmkit: raft.go ticksWithNoLeader` */
  ticksWithNoLeader: number;
  /** Host name of the last leader this member knew. */
  lastLeader: string | null;
  /** The role and term last written to the trace. */
  traced: { role: Role; term: number };
  /** The latest term in which it campaigned because the leader transferred leadership to it. */
  handoverTerm: number | null;
  /** The latest messages that it has handled, oldest first. Routine heartbeats count only while messages are held. */
  arrivals: readonly RaftArrival[];
  /** The term of the election that the user last forced with the `raft-timeout` fault. */
  forcedTerm?: number;
  /** The machines that granted their vote in the current candidacy, itself first. */
  grantedBy: string[];
  /** The machines that rejected it, and why. */
  refusals: RaftView['refusals'];
  /**
   * Vote and join requests whose sender has not answered its health check yet, by check number. `of` is the machine
   * being checked.
   */
  unchecked: Record<
    number,
    { of: string; message: Message | null; id?: number; join: RaftJoinRequest | null; until: Micros }
  >;
  nextCheck: number;
  /** The last snapshot received from a leader, and when. Null if entries have always been enough. */
  restored: { index: number; at: Micros } | null;
  /** The snapshot chunks received so far from each member. */
  parts: Record<RaftId, { index: number; count: number }>;
  /** True if the disk has rejected a write. */
  failed: boolean;
  /** True if anything on disk from an earlier membership must be discarded. */
  isNew: boolean;
  /** The members named in the join reply. It may vote for them before they appear in its log. */
  bootstrap: readonly RaftId[];
}

/** A member's context in the Raft configuration: its node id and address. */
export interface MemberContext {
  readonly nodeId: string;
  readonly address: string;
  /** The incarnation in its join request. */
  readonly incarnation?: string;
}

/** Keys on the machine's disk. */
export const DISK = { log: 'raft.log', hard: 'raft.hard-state', snapshot: 'raft.snapshot' } as const;

/** A sole founding member. */
export function foundingMember(identity: MemberIdentity, profile: TimingProfile): RaftNodeState {
  return { ...memberState(identity, profile, initialState([memberOf(identity)]), 1), isNew: true };
}

/**
 * Returns true if the disk holds a Raft log. A node with an identity but no log has lost part of its disk. It has
 * forgotten its promises, so it must not continue as that member.
 */
export function hasRaftLog(durable: Readonly<Record<string, unknown>>): boolean {
  return durable[DISK.hard] !== undefined;
}

/** Returns what a member would find on this disk when it starts. */
export function durableRaft(durable: Readonly<Record<string, unknown>>): Durable {
  return {
    hardState: (durable[DISK.hard] as HardState | undefined) ?? { term: 0, vote: null, commit: 0 },
    entries: (durable[DISK.log] as Entry[] | undefined) ?? [],
    snapshot: (durable[DISK.snapshot] as Snapshot | undefined) ?? null,
  };
}

/** A member that the leader has just added: it waits to be contacted. */
export function joiningMember(identity: MemberIdentity, profile: TimingProfile, bootstrap: RaftId[]): RaftNodeState {
  return { ...memberState(identity, profile, initialState(), 1), isNew: true, bootstrap };
}

/** A member that restarts from disk. The owner first restores its state machine from `snapshot`. */
export function returningMember(
  durable: Readonly<Record<string, unknown>>,
  identity: MemberIdentity,
  profile: TimingProfile,
): { state: RaftNodeState; snapshot: Snapshot | null } {
  const stored = durableRaft(durable);
  const { entries, snapshot } = stored;
  const raft = restoredState(stored);
  // A power cut between saving a received snapshot and deleting the old log leaves both, and that log is obsolete.
  const isOld = entries.length > 0 && lastIndex(raft.log) !== entries[entries.length - 1]!.index;
  const first = entries[0]?.index ?? (snapshot?.index ?? 0) + 1;
  return { state: memberState(identity, profile, raft, isOld ? null : first), snapshot };
}

/** Rewrites the disk so that this member restarts as the only one. `swarmkit: storage.go loadAndStart` */
export function rewriteAsOnlyMember(hardware: Hardware, machine: string, identity: MemberIdentity): void {
  hardware.flush(machine);
  const { disk } = hardware.machine(machine);
  const after = forceNewCluster(durableRaft(disk.durable), memberOf(identity));
  diskSet(disk, DISK.log, [...after.entries]);
  diskSet(disk, DISK.hard, after.hardState);
  hardware.flush(machine);
}

/** Removes the raft log from the disk: the node has left or was demoted. */
export function forgetRaft(hardware: Hardware, machine: string): void {
  const { disk } = hardware.machine(machine);
  for (const key of Object.values(DISK)) diskSet(disk, key, undefined);
}

function memberOf({ raftId, nodeId, address }: MemberIdentity): Member {
  return { raftId, context: { nodeId, address } satisfies MemberContext };
}

function memberState(
  { raftId, nodeId, address }: MemberIdentity,
  profile: TimingProfile,
  raft: RaftState,
  /** Null means that any log on disk is obsolete. */
  diskFirst: number | null,
): RaftNodeState {
  return {
    raftId,
    nodeId,
    address,
    profile,
    raft,
    open: null,
    nextToken: 1,
    diskFirst,
    peers: {},
    lastTick: 0,
    ticksWithNoLeader: 0,
    lastLeader: null,
    traced: { role: 'follower', term: raft.term },
    handoverTerm: null,
    arrivals: [],
    grantedBy: [],
    refusals: [],
    restored: null,
    unchecked: {},
    nextCheck: 1,
    parts: {},
    failed: false,
    isNew: false,
    bootstrap: [],
  };
}
