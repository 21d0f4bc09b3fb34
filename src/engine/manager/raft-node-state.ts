/**
 * What a manager's member of the raft group remembers, and how it comes by it: as a founder, as one who joins, or from its disk.
 * `swarmkit: manager/state/raft/storage.go`
 */

import type { Micros } from '../../protocol/events.ts';
import type { RaftView } from '../../protocol/snapshot.ts';
import type { TimingProfile } from '../../protocol/start.ts';
import { diskSet } from '../hardware/disk.ts';
import type { Hardware } from '../hardware/hardware.ts';
import { forceNewCluster } from '../raft/force-new-cluster.ts';
import { lastIndex } from '../raft/log.ts';
import { type Durable, initialState, type RaftState, restoredState } from '../raft/state.ts';
import type { Entry, HardState, Message, RaftId, Ready, Role, Snapshot } from '../raft/types.ts';
import type { RaftJoinRequest } from './messages.ts';

/** What a member remembers of another one besides Raft's own book-keeping. */
export interface Peer {
  machine: string;
  lastHeard: Micros;
  /** Since when a message to it has had no answer; null when it has answered since. */
  unansweredSince: Micros | null;
  refused: boolean;
}

export interface RaftNodeState {
  raftId: RaftId;
  nodeId: string;
  address: string;
  profile: TimingProfile;
  raft: RaftState;
  /** The `Ready` whose writes the disk is syncing; the token tells lives apart. */
  open: { ready: Ready; token: number } | null;
  nextToken: number;
  /** Index of the first entry of the log on disk; null if that log is to be begun anew. */
  diskFirst: number | null;
  peers: Record<RaftId, Peer>;
  lastTick: Micros;
  /** `swarmkit: raft.go ticksWithNoLeader` */
  ticksWithNoLeader: number;
  /** Host name of the last leader this member knew. */
  lastLeader: string | null;
  /** Last role and term told to the trace. */
  traced: { role: Role; term: number };
  /** Machines that have said yes in the present candidacy, itself first. */
  grantedBy: string[];
  /** Machines that have said no, and why. */
  refusals: RaftView['refusals'];
  /** Votes and places asked for by who has not yet answered to a health check, by its number. `of`: the machine that was asked. */
  unchecked: Record<number, { of: string; message: Message | null; join: RaftJoinRequest | null; until: Micros }>;
  nextCheck: number;
  /** The last snapshot that it got in place of entries, and when; null while entries were enough. */
  restored: { index: number; at: Micros } | null;
  /** Parts of a snapshot that have come from a member. */
  parts: Record<RaftId, { index: number; count: number }>;
  /** The disk has refused a write. */
  failed: boolean;
  /** What the disk may hold of an earlier membership is void. */
  isNew: boolean;
  /** Members of which it was told when it joined: it may vote for them before it has heard of them in the log. */
  bootstrap: readonly RaftId[];
}

/** Context of a member in the membership: who it is and where. */
export interface MemberContext {
  readonly nodeId: string;
  readonly address: string;
  /** Of its request to join. */
  readonly incarnation?: string;
}

/** Keys on the machine's disk. */
export const DISK = { log: 'raft.log', hard: 'raft.hard-state', snapshot: 'raft.snapshot' } as const;

/** A sole founding member. */
export function foundingMember(raftId: RaftId, nodeId: string, address: string, profile: TimingProfile): RaftNodeState {
  const context: MemberContext = { nodeId, address };
  return { ...memberState(raftId, nodeId, address, profile, initialState([{ raftId, context }]), 1), isNew: true };
}

/**
 * Whether a disk holds a member's log. A node that has an identity but no log has lost part of its disk: what it has promised as a
 * member is forgotten, so it must not go on as that member.
 */
export function hasRaftLog(durable: Readonly<Record<string, unknown>>): boolean {
  return durable[DISK.hard] !== undefined;
}

/** A member that the leader has just added: it waits to be contacted. */
export function joiningMember(
  raftId: RaftId,
  nodeId: string,
  address: string,
  profile: TimingProfile,
  bootstrap: readonly RaftId[],
): RaftNodeState {
  return { ...memberState(raftId, nodeId, address, profile, initialState(), 1), isNew: true, bootstrap };
}

/** A member that comes back from its disk. The owner restores its state machine from `snapshot` first. */
export function returningMember(
  durable: Readonly<Record<string, unknown>>,
  identity: { raftId: RaftId; nodeId: string; address: string; profile: TimingProfile },
): { state: RaftNodeState; snapshot: Snapshot | null } {
  const snapshot = (durable[DISK.snapshot] as Snapshot | undefined) ?? null;
  const entries = (durable[DISK.log] as Entry[] | undefined) ?? [];
  const hardState = (durable[DISK.hard] as HardState | undefined) ?? { term: 0, vote: null, commit: 0 };
  const raft = restoredState({ hardState, entries, snapshot });
  // A power cut between a received snapshot and the end of the old log leaves both: nothing follows that log any more.
  const isOld = entries.length > 0 && lastIndex(raft.log) !== entries[entries.length - 1]!.index;
  const first = entries[0]?.index ?? (snapshot?.index ?? 0) + 1;
  return {
    state: memberState(
      identity.raftId,
      identity.nodeId,
      identity.address,
      identity.profile,
      raft,
      isOld ? null : first,
    ),
    snapshot,
  };
}

/** The disk rewritten so that this member wakes up as the only one. `swarmkit: storage.go loadAndStart` */
export function rewriteAsOnlyMember(
  hardware: Hardware,
  machine: string,
  { raftId, nodeId, address }: { raftId: RaftId; nodeId: string; address: string },
): void {
  hardware.flush(machine);
  const { disk } = hardware.machine(machine);
  const before: Durable = {
    hardState: (disk.durable[DISK.hard] as HardState | undefined) ?? { term: 0, vote: null, commit: 0 },
    entries: (disk.durable[DISK.log] as Entry[] | undefined) ?? [],
    snapshot: (disk.durable[DISK.snapshot] as Snapshot | undefined) ?? null,
  };
  const context: MemberContext = { nodeId, address };
  const after = forceNewCluster(before, { raftId, context });
  diskSet(disk, DISK.log, [...after.entries]);
  diskSet(disk, DISK.hard, after.hardState);
  hardware.flush(machine);
}

/** Removes the raft log from the disk: the node has left or was demoted. */
export function forgetRaft(hardware: Hardware, machine: string): void {
  const { disk } = hardware.machine(machine);
  for (const key of Object.values(DISK)) diskSet(disk, key, undefined);
}

function memberState(
  raftId: RaftId,
  nodeId: string,
  address: string,
  profile: TimingProfile,
  raft: RaftState,
  /** Null: what log there is on disk is void. */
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
