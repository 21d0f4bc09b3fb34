/**
 * Checks Raft's guarantees (figure 3 of the paper, and their consequences) after every event. It reads the members'
 * state, their disks and their outgoing messages, and calls no engine code. The rules are in `raft/`: elections (I1,
 * I2, I9), the log (I3-I7, I10), replication (I8, I11), membership and snapshots (I13, I14), leadership (R1-R7),
 * message handling (R8, R10) and the order on links (R11).
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { RaftNode } from '../../engine/manager/raft-node.ts';
import type { Message, RaftId } from '../../engine/raft/types.ts';
import { watchDecisions } from './raft/decision-rules.ts';
import { ElectionRules } from './raft/election-rules.ts';
import { HandlingRules } from './raft/handling-rules.ts';
import { LeadershipRules } from './raft/leadership-rules.ts';
import { watchLinkOrder } from './raft/link-order-rules.ts';
import { LogRules } from './raft/log-rules.ts';
import { MembershipRules } from './raft/membership-rules.ts';
import { isUnchanged, type ObservedMember, remember, unseen } from './raft/observed-member.ts';
import { type Member, RaftRecord } from './raft/raft-record.ts';
import { ReplicationRules } from './raft/replication-rules.ts';
import { TimerClocks } from './raft/timer-clocks.ts';
import type { RunningManagers } from './running-managers.ts';

export class RaftChecker {
  /** The number of checks of members whose state had changed. */
  checks = 0;
  /** How often a running member has replaced entries of its log. */
  overwrites = 0;
  readonly record: RaftRecord;
  private readonly runningManagers: RunningManagers;
  private readonly elections: ElectionRules;
  private readonly logs: LogRules;
  private readonly replication: ReplicationRules;
  private readonly membership: MembershipRules;
  private readonly leadership: LeadershipRules;
  private readonly handling: HandlingRules | null;
  /** The list of running managers whose message handling is instrumented. */
  private watched: RunningManagers['running'] | null = null;
  private readonly instrumented = new WeakSet<RaftNode>();
  readonly clocks: TimerClocks;
  private readonly seen = new Map<RaftId, ObservedMember>();

  /** `ignoreSteps` turns off the check of how members handle each message. */
  constructor(cluster: Cluster, runningManagers: RunningManagers, ignoreSteps = false) {
    this.runningManagers = runningManagers;
    this.handling = ignoreSteps ? null : new HandlingRules();
    this.record = new RaftRecord(cluster, runningManagers);
    this.elections = new ElectionRules(this.record);
    this.logs = new LogRules(this.record);
    this.replication = new ReplicationRules(this.record);
    this.membership = new MembershipRules(this.record);
    this.clocks = new TimerClocks(cluster);
    this.leadership = new LeadershipRules(this.record, this.clocks);
    watchLinkOrder(cluster);
  }

  /** Call after every event. Returns true if a member's state has changed. Throws `Violation`. */
  observe(): boolean {
    const { checks } = this;
    if (this.watched !== this.runningManagers.running) {
      this.watched = this.runningManagers.running;
      for (const { name, manager } of this.watched) this.instrument(name, manager.raftNode);
    }
    const members = this.record.refresh();
    for (const member of members) this.checkMember(member);
    this.checkMessages();
    for (const member of members) {
      if (member.state.role !== 'leader') continue;
      this.replication.checkLeader(member);
      this.membership.checkTransferee(member);
    }
    this.leadership.observe(members);
    return this.checks > checks;
  }

  private instrument(machine: string, node: RaftNode): void {
    this.handling?.watch(node.raft);
    if (this.instrumented.has(node)) return;
    this.instrumented.add(node);
    this.clocks.watch(machine, node);
    if (this.handling) watchDecisions(node);
  }

  private checkMessages(): void {
    for (const { payload } of this.runningManagers.sentByRaft) {
      const { message } = payload as { message?: Message };
      if (!message || this.record.abandoned.has(message.from)) continue;
      this.elections.sent(message);
      this.membership.sent(message);
    }
  }

  private checkMember(member: Member): void {
    let seen = member.seen ?? this.seen.get(member.id);
    if (!seen || (seen.incarnation !== member.state && this.record.configurations.length === 0)) {
      this.record.adopt(member);
      seen = unseen();
      this.seen.set(member.id, seen);
    } else if (isUnchanged(seen, member)) return;
    member.seen = seen;
    this.checks++;
    const isNewIncarnation = seen.incarnation !== member.state;
    if (isNewIncarnation) this.startIncarnation(member);
    this.membership.appended(member, seen);
    this.leadership.changed(member, seen);
    this.elections.changed(member, seen);
    const truncated = this.logs.changed(member, seen);
    if (truncated && !isNewIncarnation) this.overwrites++;
    const before = this.record.configurationAt(seen.configurationIndex);
    const fresh = this.logs.newlyCommitted(member, seen);
    const newest = fresh.at(-1);
    if (newest && seen.incarnation !== null) this.replication.committed(newest, [before, member.state.configuration]);
    this.membership.changed(member, seen);
    remember(seen, member);
    if (newest || truncated || isNewIncarnation) this.elections.checkUpToDate();
    if (!truncated && !isNewIncarnation) return;
    this.replication.checkStillThere();
    this.replication.checkCounted(member.id);
  }

  private startIncarnation({ id, machine }: Member): void {
    // A member that returns with an empty disk is still bound by its earlier promises.
    this.record.lost.delete(id);
    this.record.machineOf.delete(id);
    this.record.machineOf.set(id, machine);
  }
}
