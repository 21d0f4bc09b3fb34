/** Runs all checkers after every event of a simulation. */

import type { Cluster } from '../../engine/cluster.ts';
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import { AddressChecker } from './address-checker.ts';
import { AddressReuseChecker } from './address-reuse-checker.ts';
import { AgentChecker } from './agent-checker.ts';
import { AllocationRetries } from './allocation-retries.ts';
import { ApiResponseChecker } from './api-response-checker.ts';
import { ApiRulesChecker } from './api-rules-checker.ts';
import { CertificateChecker } from './certificate-checker.ts';
import { CommittedHistory } from './committed-history.ts';
import { DispatcherChecker } from './dispatcher-checker.ts';
import { DurabilityChecker } from './durability-checker.ts';
import { GossipChecker } from './gossip-checker.ts';
import { HealthChecker } from './health-checker.ts';
import { HeartbeatChecker } from './heartbeat-checker.ts';
import { JobChecker } from './job-checker.ts';
import { KeyChecker } from './key-checker.ts';
import { PacketChecker } from './packet-checker.ts';
import { PlacementChecker } from './placement-checker.ts';
import { ProgressChecker } from './progress-checker.ts';
import { RaftChecker } from './raft-checker.ts';
import { RankingChecker } from './ranking-checker.ts';
import { RejectionChecker } from './rejection-checker.ts';
import { ReplicaChecker } from './replica-checker.ts';
import { isGossip, RunningManagers } from './running-managers.ts';
import { SlotChecker } from './slot-checker.ts';
import { SlotLedger } from './slot-ledger.ts';
import { SnapshotChecker } from './snapshot-checker.ts';
import { StopReasonChecker } from './stop-reason-checker.ts';
import { TaskChecker } from './task-checker.ts';
import { TaskHistoryChecker } from './task-history-checker.ts';
import { UpdateChecker } from './update-checker.ts';

export class Invariants {
  readonly history: CommittedHistory;
  readonly addresses: AddressChecker;
  readonly packets: PacketChecker;
  private readonly api: ApiResponseChecker;
  private readonly keys: KeyChecker;
  private readonly runningManagers: RunningManagers;
  private readonly replicas: ReplicaChecker;
  private readonly snapshots: SnapshotChecker;
  private readonly dispatcher: DispatcherChecker;
  private readonly agents: AgentChecker;
  private readonly health: HealthChecker;
  private readonly heartbeats: HeartbeatChecker;
  private readonly progress: ProgressChecker;
  private readonly gossip: GossipChecker;
  private readonly cluster: Cluster;
  readonly raft: RaftChecker;
  private readonly durability: DurabilityChecker | null;
  /** True in Raft stress tests. Other profiles check the machines' workloads, with correct clocks. */
  private readonly raftOnly: boolean;

  constructor(cluster: Cluster, options: { ignoreDisks?: boolean; ignoreSteps?: boolean; raftOnly?: boolean } = {}) {
    this.cluster = cluster;
    this.raftOnly = options.raftOnly ?? false;
    const unwatched = cluster.hardware.onMessage;
    this.runningManagers = new RunningManagers(cluster);
    this.raft = new RaftChecker(cluster, this.runningManagers, options.ignoreSteps);
    this.durability = options.ignoreDisks ? null : new DurabilityChecker(cluster, this.runningManagers);
    const history = new CommittedHistory(cluster, this.runningManagers, this.raft.record.committed);
    this.history = history;
    this.addresses = new AddressChecker(cluster, history);
    this.replicas = new ReplicaChecker(cluster, this.runningManagers, history);
    this.snapshots = new SnapshotChecker(cluster, this.runningManagers);
    this.api = new ApiResponseChecker(cluster, this.runningManagers, history, this.raft.clocks);
    this.packets = new PacketChecker(cluster, history);
    this.dispatcher = new DispatcherChecker(cluster, this.runningManagers, history);
    this.heartbeats = new HeartbeatChecker(cluster, history);
    this.gossip = new GossipChecker(cluster, history);
    this.keys = new KeyChecker(cluster);
    const ledger = new SlotLedger(history);
    const verdicts = new RejectionChecker(history);
    this.progress = new ProgressChecker(cluster, history, ledger, verdicts);
    this.agents = new AgentChecker(cluster, history);
    this.health = new HealthChecker(cluster, history);
    if (this.raftOnly) {
      history.listen(new ApiRulesChecker(cluster, history));
      history.listen(this.replicas);
      history.listen(this.api);
      return;
    }
    for (const rule of [
      ledger,
      new AllocationRetries(history),
      this.replicas,
      new TaskChecker(history),
      new PlacementChecker(history),
      new SlotChecker(history, ledger),
      new StopReasonChecker(history, ledger),
      verdicts,
      new UpdateChecker(history, ledger),
      new JobChecker(history),
      new RankingChecker(history, ledger),
      new ApiRulesChecker(cluster, history),
      new CertificateChecker(cluster, history),
      new AddressReuseChecker(history),
      new TaskHistoryChecker(history),
      this.keys,
      this.agents,
      this.heartbeats,
      this.addresses,
      this.api,
    ])
      history.listen(rule);
    const watched = cluster.hardware.onMessage;
    cluster.hardware.onMessage = (envelope) => {
      if (!isGossip(envelope)) return watched(envelope);
      this.runningManagers.gossipArrives();
      unwatched(envelope);
    };
  }

  /** Call with every API request. */
  asked(id: number, host: string, request: ApiRequest): void {
    this.api.asked(id, host, request);
    this.keys.asked(host, request);
  }

  /** Call with every API response, or with null if none will come. */
  answered(id: number, response: ApiResponse | null): void {
    this.api.answered(id, response);
  }

  /** Call after every event. Throws `Violation`. */
  observe(): void {
    this.runningManagers.observe();
    if (this.runningManagers.wasIdleGossip) {
      if (!this.raftOnly && !this.raft.record.hasForked) this.gossip.observe();
      return;
    }
    const hasLogMoved = this.raft.observe();
    this.durability?.observe();
    if (this.raft.record.hasForked) return;
    // These checkers depend only on committed and applied entries.
    if (hasLogMoved) {
      this.history.observe();
      this.replicas.observe();
      this.snapshots.observe();
    }
    this.api.observe();
    if (this.raftOnly) return;
    this.dispatcher.observe();
    this.agents.observe();
    this.health.observe();
    this.heartbeats.observe();
    this.keys.observe();
    this.progress.observe();
    this.gossip.observe();
    this.packets.observe();
  }

  /** Compares the whole store of every manager that has caught up. This is slow, so call it rarely. */
  compare(): void {
    if (!this.raft.record.hasForked) this.replicas.compare();
  }

  /** Like `Cluster.advance`, but runs the checkers after every event. */
  advance(until: Micros): void {
    const { kernel } = this.cluster;
    while (kernel.runNext(until)) this.observe();
    kernel.passTo(until);
  }
}
