/**
 * One member of a Raft cluster as a pure state machine: messages, ticks and proposals go in, `Ready` comes out; no I/O,
 * no clock.
 * Source: etcd-io/raft `rawnode.go`, `raft.go`; the Raft paper and thesis for the rules. SwarmKit runs the same module.
 *
 * Where the rules are: terms `step.ts`, timeouts `tick.ts`, roles `roles.ts`, votes `elections.ts`, the leader's side
 * of the log `replication.ts`, the follower's `follower.ts`, members `membership.ts`, leadership transfer
 * `transfer.ts`, disk and network `ready.ts`.
 */
import { assert } from './assert.ts';
import { startElection } from './elections.ts';
import { compactLog, termAt } from './log.ts';
import { proposeConfChange } from './membership.ts';
import { advance, hasReady, ready } from './ready.ts';
import { broadcastAppend, maybeCommit, reportSnapshot, reportUnreachable } from './replication.ts';
import { appendAsLeader, drawElectionTimeout } from './roles.ts';
import type { RaftState } from './state.ts';
import { statusOf } from './status.ts';
import { step } from './step.ts';
import { tick, tickWithoutElection } from './tick.ts';
import { transferLeadership } from './transfer.ts';
import type {
  ConfChange,
  Message,
  ProposalResult,
  RaftConfig,
  RaftError,
  RaftId,
  Ready,
  RequestResult,
  Snapshot,
  Status,
} from './types.ts';

/**
 * SwarmKit's settings (`manager/state/raft/raft.go` DefaultNodeConfig, DefaultRaftConfig). The caller adds an id and a
 * random source.
 */
export const SWARMKIT_RAFT_DEFAULTS: Omit<RaftConfig, 'id' | 'random'> = {
  electionTicks: 10,
  heartbeatTicks: 1,
  checkQuorum: true,
  preVote: false,
  // Simplified: SwarmKit limits an append to 64 KiB; entries are opaque here, so their number is limited.
  maxEntriesPerAppend: 64,
  maxInflight: 256,
  keepEntries: 500,
};

export class Raft {
  readonly config: RaftConfig;
  /** All mutable state. It is plain data: the host may clone it and build a `Raft` around the clone. */
  readonly state: RaftState;

  constructor(config: RaftConfig, state: RaftState) {
    assert(config.electionTicks > config.heartbeatTicks, 'the election timeout must exceed the heartbeat interval');
    this.config = config;
    this.state = state;
    if (state.randomizedElectionTimeout === 0) drawElectionTimeout(this);
  }

  /** Advances the logical clock by one tick. */
  tick(): void {
    tick(this);
  }

  /** Like `tick`, but leaves the start of an election to `campaign`. */
  tickWithoutElection(): void {
    if (this.state.role === 'leader') this.tick();
    else tickWithoutElection(this);
  }

  /** Lets a leader count its copies again, after the host has changed the `CommitExperiment`. */
  recount(): void {
    if (this.state.role === 'leader' && maybeCommit(this)) broadcastAppend(this);
  }

  /** Handles a message. Returns null, or the reason why it had no effect. */
  step(message: Message): string | null {
    return step(this, message);
  }

  /** Appends a command to the leader's log. Any other role rejects it (SwarmKit drops forwarded proposals). */
  propose(data: unknown): ProposalResult {
    const { state } = this;
    const refusal = this.#leaderError();
    if (refusal !== null) return { ok: false, error: refusal };
    if (state.leadTransferee !== null) {
      const message = `leadership is being handed to ${state.leadTransferee}`;
      return { ok: false, error: { kind: 'transferring', message } };
    }
    const proposed = appendAsLeader(this, { type: 'normal', data });
    broadcastAppend(this);
    return proposed;
  }

  /** Proposes to add, remove or update one member; refused while another change is not applied yet. */
  proposeConfChange(change: ConfChange): ProposalResult {
    const refusal = this.#leaderError();
    return refusal === null ? proposeConfChange(this, change) : { ok: false, error: refusal };
  }

  /** Starts an election at once, as a sole member does. */
  campaign(): RequestResult {
    return startElection(this, false);
  }

  /** Transfers leadership to a member once it has caught up. The transfer is abandoned after an election timeout. */
  transferLeadership(to: RaftId): RequestResult {
    const refusal = this.#leaderError();
    return refusal === null ? transferLeadership(this, to) : { ok: false, error: refusal };
  }

  /** Returns true if there is a `Ready` to handle. False until the last `Ready` is advanced. */
  hasReady(): boolean {
    return hasReady(this);
  }

  /** Returns what to write, send and apply now, in the order documented at `Ready`. */
  ready(): Ready {
    return ready(this);
  }

  /** Called once the host has persisted, sent and applied everything in `ready`. */
  advance(ready: Ready): void {
    advance(this, ready);
  }

  /**
   * Creates a snapshot of exactly the applied prefix. Call it when no `Ready` is open, so that `data` matches that
   * prefix.
   */
  createSnapshot(data: unknown): Snapshot {
    const { log, configuration, readyOpen } = this.state;
    assert(log.applied > 0, 'nothing is applied yet');
    assert(
      !readyOpen && log.pendingSnapshot === null,
      'a snapshot while a Ready is open could stand for another prefix',
    );
    return {
      index: log.applied,
      term: termAt(log, log.applied)!,
      members: [...configuration.members].map(([raftId, context]) => ({ raftId, context })),
      removed: [...configuration.removed],
      data,
    };
  }

  /** Forgets the log before a snapshot that is written, except the last `keepEntries` entries, for slow followers. */
  compact(snapshot: Snapshot, keepEntries: number = this.config.keepEntries): void {
    compactLog(this.state.log, snapshot, keepEntries);
  }

  /** Reports that the last message to the member could not be delivered. */
  reportUnreachable(id: RaftId): void {
    reportUnreachable(this, id);
  }

  /** Reports whether a snapshot was delivered to the member. */
  reportSnapshot(id: RaftId, ok: boolean): void {
    reportSnapshot(this, id, ok);
  }

  /** Returns a copy of the state for display and for checkers. Unlike the other methods, it allocates. */
  status(): Status {
    return statusOf(this);
  }

  #leaderError(): RaftError | null {
    const { role, leader } = this.state;
    if (role === 'leader') return null;
    return { kind: 'not-leader', message: leader === null ? 'there is no leader' : `the leader is ${leader}` };
  }
}
