/**
 * The whole mutable state of one member. It is plain data, so it can be structured-cloned at any time.
 * Only term, vote, log, commit index and snapshot survive a crash (Raft figure 2), as far as the host has written them.
 */
import { assert } from './assert.ts';
import { applyToConfiguration, type Configuration, configurationOf, createConfiguration } from './configuration.ts';
import { appendOwn, createLog, lastIndex, lastTerm, type RaftLog } from './log.ts';
import type { Progress } from './progress.ts';
import type { ConfEntry, Entry, HardState, Member, Message, RaftId, Role, Snapshot, SoftState } from './types.ts';

export interface RaftState {
  role: Role;
  /** currentTerm */
  term: number;
  /** votedFor, in `term` */
  vote: RaftId | null;
  leader: RaftId | null;
  log: RaftLog;
  configuration: Configuration;
  /** True once another member has reported that this one was removed. */
  notifiedRemoved: boolean;

  electionElapsed: number;
  heartbeatElapsed: number;
  /** 0 until the first draw. */
  randomizedElectionTimeout: number;

  /** As (pre-)candidate: the answers so far. */
  votes: Map<RaftId, boolean>;

  /** As leader: one per member, itself included; else empty. */
  progress: Map<RaftId, Progress>;
  leadTransferee: RaftId | null;
  /** As leader: no membership change is accepted until this entry is applied. */
  pendingConfIndex: number;

  /** Waiting for the next `Ready`. */
  messages: Message[];
  readyOpen: boolean;
  reportedSoftState: SoftState;
  writtenHardState: HardState;
}

/** A member's state on disk. The host keeps it up to date from each `Ready`. */
export interface Durable {
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
  readonly snapshot: Snapshot | null;
}

/**
 * A member that starts with an empty disk. Without founders it knows nobody, never campaigns, and waits for a leader to
 * contact it. With founders (usually itself alone) the log begins with their additions, already committed, in term 1; all
 * founders must be given the same list.
 */
export function initialState(founders: readonly Member[] = []): RaftState {
  const state = emptyState();
  if (founders.length === 0) return state;
  state.term = 1;
  for (const { raftId, context } of founders) {
    const entry: ConfEntry = {
      index: lastIndex(state.log) + 1,
      term: 1,
      type: 'conf',
      change: { type: 'add', raftId, context },
    };
    appendOwn(state.log, entry);
    applyToConfiguration(state.configuration, entry);
  }
  state.log.commit = founders.length;
  return state;
}

/**
 * The state of a member that restarts from disk. `applied` starts at the snapshot: the host restores its state machine
 * from it, and the first `Ready` delivers the committed entries after it again.
 */
export function restoredState(durable: Durable): RaftState {
  const state = emptyState();
  const { hardState, snapshot } = durable;
  if (snapshot !== null) {
    state.configuration = configurationOf(snapshot);
    state.log.snapshot = snapshot;
  }
  loadLog(state.log, entriesThatFollow(durable.entries, snapshot), snapshot);
  state.log.commit = Math.max(state.log.applied, Math.min(hardState.commit, lastIndex(state.log)));
  // A torn write may have kept a term's entries without the term itself. No reply was sent in that term.
  const torn = lastTerm(state.log) > hardState.term;
  state.term = torn ? lastTerm(state.log) : hardState.term;
  state.vote = torn ? null : hardState.vote;
  state.writtenHardState = hardState;
  return state;
}

/**
 * Raft 7: entries are kept if they contain the snapshot's last entry or start right after it. Otherwise they predate
 * it.
 */
export function entriesThatFollow(entries: readonly Entry[], snapshot: Snapshot | null): readonly Entry[] {
  if (snapshot === null || entries.length === 0) return entries;
  const first = entries[0]!.index;
  assert(first <= snapshot.index + 1, `entries from ${first} leave a gap after the snapshot at ${snapshot.index}`);
  if (first === snapshot.index + 1) return entries;
  return entries[snapshot.index - first]?.term === snapshot.term ? entries : [];
}

function loadLog(log: RaftLog, entries: readonly Entry[], snapshot: Snapshot | null): void {
  const base = snapshot?.index ?? 0;
  log.applied = base;
  const first = entries[0];
  if (first === undefined || first.index === base + 1) {
    log.offset = base;
    log.offsetTerm = snapshot?.term ?? 0;
    log.entries = [...entries];
  } else if (first.index === 1) {
    log.entries = [...entries];
  } else {
    // These entries were retained from before the snapshot. The first only supplies the index and term of the log's
    // offset.
    assert(first.index <= base, `the log starts at ${first.index} without a snapshot`);
    log.offset = first.index;
    log.offsetTerm = first.term;
    log.entries = entries.slice(1);
  }
  log.stable = lastIndex(log);
}

function emptyState(): RaftState {
  return {
    role: 'follower',
    term: 0,
    vote: null,
    leader: null,
    log: createLog(),
    configuration: createConfiguration(),
    notifiedRemoved: false,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    randomizedElectionTimeout: 0,
    votes: new Map(),
    progress: new Map(),
    leadTransferee: null,
    pendingConfIndex: 0,
    messages: [],
    readyOpen: false,
    reportedSoftState: { role: 'follower', leader: null },
    writtenHardState: { term: 0, vote: null, commit: 0 },
  };
}
