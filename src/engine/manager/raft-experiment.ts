/**
 * Supports the experiment in which the user switches off Raft's commit rule, by which a leader commits only entries of
 * its own term by counting replicas (Raft 5.4.2, figure 8). It records the entries committed against the rule, and
 * reports when a later leader overwrites one. The record (`unsafeCommits`) is kept outside the managers, because a
 * crash can make a leader forget its commit index.
 */

import { type DaemonEnvironment, DaemonPart } from '../hardware/daemon-part.ts';
import type { HardwareState } from '../hardware/hardware.ts';
import { entriesBetween } from '../raft/log.ts';
import type { CommitExperiment, Entry } from '../raft/types.ts';
import type { RaftNodeState } from './raft-node-state.ts';

export class RaftExperiment extends DaemonPart implements CommitExperiment {
  private readonly shared: HardwareState;
  private readonly node: RaftNodeState;

  constructor(environment: DaemonEnvironment, node: RaftNodeState) {
    super(environment);
    this.shared = environment.hardware.state;
    this.node = node;
  }

  get wasWaived(): boolean {
    return this.shared.unsafeCommits !== undefined;
  }

  /** Returns true if the rule is off, and then records the uncommitted entries through `upTo` as unsafe commits. */
  waiveRule(upTo: number): boolean {
    const { shared, machine: leader } = this;
    if (!shared.raftHold?.isCommitRuleOff) return false;
    const { log, term: leaderTerm, configuration } = this.node.raft;
    const memberIds = [...configuration.members.keys()];
    for (const { index, term } of entriesBetween(log, log.commit + 1, upTo)) {
      shared.unsafeCommits = [...(shared.unsafeCommits ?? []), { index, term, leader, leaderTerm, memberIds }];
      this.emit('raft.experiment.committed', { index, term });
    }
    return true;
  }

  /** An entry is lost once a later leader has committed another in its place. */
  noteApplied(entries: readonly Entry[]): void {
    const { shared, machine } = this;
    const { raft, raftId } = this.node;
    if (!shared.unsafeCommits || raft.role !== 'leader') return;
    for (const [position, commit] of shared.unsafeCommits.entries()) {
      const { index, term, leader } = commit;
      if (commit.replacedBy || commit.leaderTerm >= raft.term || !commit.memberIds.includes(raftId)) continue;
      if (!entries.some((entry) => entry.index === index && entry.term !== term)) continue;
      shared.unsafeCommits = shared.unsafeCommits.with(position, { ...commit, replacedBy: machine });
      this.emit('raft.experiment.lost', { index, term, leader });
    }
  }
}
