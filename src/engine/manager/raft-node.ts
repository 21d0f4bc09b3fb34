/**
 * Runs a manager's Raft member on a machine: ticks come from the machine's clock, the log is on its disk, and messages
 * go over its links. `swarmkit: manager/state/raft/raft.go Node`
 *
 * Invariant: a message that depends on durable state is sent only after the disk has synced it (Raft 5.1, figure 2),
 * because each `Ready` is handled in that order and only one is open at a time.
 *
 * A member whose disk is full can make no promises, so it stops, as in SwarmKit (`failed to save entries to storage`).
 * Simplified: SwarmKit's log continues for a while in a preallocated 64 MB file, and in rare cases is unreadable
 * afterwards.
 *
 * As in etcd, `Raft` is the pure algorithm, and a `Ready` is its next batch of work: state to write, messages to send
 * and entries to apply. `drive` carries that out after every input. Names such as `raft-tick` are the faults with which
 * the user steps through Raft by hand.
 */

import type { EventId, Micros } from '../../protocol/events.ts';
import type { RaftDecision } from '../../protocol/raft-messages.ts';
import { majorityOf } from '../../protocol/reachability.ts';
import type { VoteRefusal } from '../../protocol/reasons.ts';
import { LEADER } from '../../protocol/replay.ts';
import type { TimingProfile } from '../../protocol/start.ts';
import { channel } from '../hardware/channel.ts';
import { type DaemonEnvironment, DaemonPart } from '../hardware/daemon-part.ts';
import { diskAppend, diskSet } from '../hardware/disk.ts';
import { faultBetween } from '../hardware/fault-origins.ts';
import type { Envelope, MessageLabel } from '../hardware/hardware.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import { lastIndex } from '../raft/log.ts';
import { Raft, SWARMKIT_RAFT_DEFAULTS } from '../raft/raft.ts';
import type {
  ConfChange,
  Entry,
  InstallSnapshot,
  Message,
  ProposalResult,
  RaftId,
  Ready,
  Snapshot,
} from '../raft/types.ts';
import type { RaftJoinRequest } from './messages.ts';
import { stepAndExplain } from './raft-decision.ts';
import { RaftExperiment } from './raft-experiment.ts';
import { DISK, type MemberContext, type Peer, type RaftNodeState } from './raft-node-state.ts';
import type { RaftMember } from './subsystem.ts';

/**
 * The tick length and the election and heartbeat timeouts of each timing profile. `swarmkit: raft.go
 * DefaultRaftConfig`; Raft paper 5.6 and 9.3 for the other profile.
 */
export const RAFT_TIMING: Readonly<
  Record<TimingProfile, { tick: Micros; electionTicks: number; heartbeatTicks: number }>
> = {
  docker: { tick: seconds(1), electionTicks: 10, heartbeatTicks: 1 },
  paper: { tick: milliseconds(15), electionTicks: 10, heartbeatTicks: 3 },
};

/** The log settings in the cluster spec. `swarmkit: raft.go getCurrentRaftConfig` */
export interface LogSettings {
  /** Entries between snapshots; 0: none are made. */
  readonly snapshotInterval: number;
  /** Entries kept behind a snapshot. */
  readonly logEntriesForSlowFollowers: number;
}
/** Used until the cluster object is known. `swarmkit: raft.go DefaultRaftConfig` */
export const DEFAULT_LOG_SETTINGS: LogSettings = { snapshotInterval: 10_000, logEntriesForSlowFollowers: 500 };
/** A snapshot beyond this size goes in several messages of one stream. `swarmkit: transport/peer.go GRPCMaxMsgSize` */
const MAX_MESSAGE_BYTES = 4 * 1024 * 1024;
/** A message that gets no reply for this long counts as failed. `swarmkit: transport/peer.go` */
const SEND_TIMEOUT: Micros = seconds(2);
/** `swarmkit: raft.go Join` */
const JOIN_CHECK_TIMEOUT: Micros = seconds(5);
/** A new member that hears from no leader for this many ticks asks to join again. */
const REJOIN_TICKS = 100;
/** Leaderless for more ticks than this: calls fail at once. `swarmkit: raft.go lostQuorumTimeout` */
const LOST_QUORUM_TICKS = 10;
/** How many handled messages `state.arrivals` keeps. */
const KEPT_ARRIVALS = 12;

/**
 * A probe, outside Raft's own messages, that checks whether a candidate is reachable. `swarmkit: transport/peer.go
 * healthCheck`
 */
interface HealthCheck {
  readonly check: number;
}

/** The callbacks through which the Raft node reaches its manager. */
export interface RaftNodeHost {
  /** Applies a committed entry, in log order. The host recognises its own proposals by index and term. */
  applyEntry(entry: Entry): void;
  /** Replaces the state machine by a snapshot's. */
  applySnapshot(snapshot: Snapshot): void;
  /** The state machine as of now, for a snapshot. */
  saveState(): unknown;
  /** Returns the size in bytes of a saved state when it is sent. */
  sizeOf(savedState: unknown): number;
  logSettings(): LogSettings;
  /** Role, leader or commit index may have changed. */
  raftChanged(): void;
  /** This member has been removed from the group. */
  removed(): void;
  /** Returns true if the node was removed from the swarm, in which case its messages are ignored. */
  isRevoked(nodeId: string): boolean;
  /** Called when the member has stopped because the disk rejected a write. */
  failed(error: string): void;
  /** Called when this member has not learned of its own membership and has long heard from no leader. */
  forgotten(): void;
  /** Called with the result of a joining node's health check. */
  joinerChecked(request: RaftJoinRequest, answers: boolean): void;
}

export const HEALTH = { ask: 'raft.health', answer: 'raft.health-reply' } as const;

const HEALTH_QUESTIONS = channel({ quiet: true, unordered: true, persistent: true });
/** Health replies use the requester's connection. */
export const HEALTH_ANSWERS = channel({ quiet: true, unordered: true });
const CALLS = channel({ unordered: true, persistent: true });
const STREAM = channel({ persistent: true });

/** The message kind for each Raft message type. */
const KINDS: Readonly<Record<Message['type'], string>> = {
  'vote-request': 'raft.vote-request',
  'vote-reply': 'raft.vote-reply',
  'pre-vote-request': 'raft.pre-vote-request',
  'pre-vote-reply': 'raft.pre-vote-reply',
  append: 'raft.append',
  'append-reply': 'raft.append-reply',
  heartbeat: 'raft.heartbeat',
  'heartbeat-reply': 'raft.heartbeat-reply',
  snapshot: 'raft.snapshot',
  'timeout-now': 'raft.timeout-now',
  'member-removed': 'raft.member-removed',
};

export class RaftNode extends DaemonPart {
  readonly state: RaftNodeState;
  readonly raft: Raft;
  private readonly host: RaftNodeHost;
  private readonly experiment: RaftExperiment;

  constructor(environment: DaemonEnvironment, state: RaftNodeState, host: RaftNodeHost) {
    super(environment, 'manager');
    this.state = state;
    this.host = host;
    const { kernel, machine, settings } = this;
    const elections = `election.${machine}`;
    const timing = RAFT_TIMING[state.profile];
    this.experiment = new RaftExperiment(this, state);
    this.raft = new Raft(
      {
        ...SWARMKIT_RAFT_DEFAULTS,
        id: state.raftId,
        electionTicks: timing.electionTicks,
        heartbeatTicks: timing.heartbeatTicks,
        // Pre-vote (thesis 9.6) is off in SwarmKit.
        preVote: settings.preVote ?? false,
        experiment: this.experiment,
        random: (n: number) =>
          kernel.random(elections, String(state.raft.term)).int(this.hardware.state.electionSpread ?? n),
      },
      state.raft,
    );
    this.updateBatching();
  }

  /** Applies the `raft-batching` switch. One entry per message is etcd's `MaxSizePerMsg: 0`. */
  updateBatching(): void {
    const isOff = this.hardware.state.raftHold?.isBatchingOff;
    this.raft.config.maxEntriesPerAppend = isOff ? 1 : SWARMKIT_RAFT_DEFAULTS.maxEntriesPerAppend;
  }

  /** Commits the entries that Raft's commit rule alone has held back, if the user has switched that rule off. */
  recount(): void {
    this.raft.recount();
    this.drive();
  }

  /** The true length of a tick, which differs if the machine's clock drifts. */
  get tickLength(): Micros {
    return Math.round(RAFT_TIMING[this.state.profile].tick / this.kernel.rateOf(this.machine));
  }

  start(): void {
    this.state.lastTick = this.kernel.now;
    this.markMembership();
    this.scheduleTick();
    this.drive();
  }

  /** Records on disk from the start that there is a member here, and discards what was there before. */
  private markMembership(): void {
    const { state, raft } = this;
    const { disk } = this;
    // `diskFirst` is the Raft index of the first log entry on disk. Null means that the log there is obsolete.
    if (state.isNew || state.diskFirst === null) diskSet(disk, DISK.log, undefined);
    state.diskFirst ??= (raft.state.log.snapshot?.index ?? 0) + 1;
    if (!state.isNew) return;
    state.isNew = false;
    const { term, vote, log } = raft.state;
    diskSet(disk, DISK.snapshot, undefined);
    if (!diskSet(disk, DISK.hard, { term, vote, commit: log.commit })) return this.fail();
    this.hardware.sync(this.machine, 'raft', 0);
  }

  /** One tick of the machine's clock. */
  tick(): void {
    if (this.state.failed) return;
    this.state.lastTick = this.kernel.now;
    this.scheduleTick();
    if (this.isHeld) return this.forgetUnchecked();
    this.raft.tick();
    // The election timer has restarted by itself, so the next election is not the forced one. (A forced pre-vote may
    // have failed to reach `forcedTerm`.)
    if (this.state.forcedTerm && this.raft.state.electionElapsed === 0) delete this.state.forcedTerm;
    this.afterTick();
  }

  /** True while the user delivers its messages and advances its timers. */
  get isHeld(): boolean {
    return this.hardware.state.raftHold !== undefined;
  }

  /** True while it waits for its disk or for a health check. */
  get isBusy(): boolean {
    return this.state.open !== null || Object.values(this.state.unchecked).some(({ until }) => until > this.kernel.now);
  }

  scheduleExtraTick(): void {
    this.schedule(0, 'manager.extra-tick');
  }

  /** One tick of `raft-tick`. */
  extraTick(): void {
    if (this.state.failed) return;
    this.raft.tickWithoutElection();
    this.afterTick();
  }

  /** Lets its election timer run out now. */
  timeOut(): void {
    this.state.forcedTerm = this.raft.state.term + 1;
    this.raft.campaign();
    this.drive();
  }

  private afterTick(): void {
    this.state.ticksWithNoLeader = this.raft.state.leader === null ? this.state.ticksWithNoLeader + 1 : 0;
    this.forgetUnchecked();
    this.drive();
    this.joinAnewIfForgotten();
  }

  /**
   * Handles a member that was added but lost contact before it learned of its membership. It may have been removed
   * since, but it never campaigns, so nobody tells it.
   * Simplified: it asks to join again, and keeps its promises until it has a new ID. SwarmKit leaves it waiting until
   * its role is changed.
   */
  private joinAnewIfForgotten(): void {
    const { configuration, electionElapsed } = this.raft.state;
    const isMember = configuration.members.has(this.state.raftId);
    // This counts the ticks since the last message from a leader: nothing else resets it on a member that does not
    // campaign.
    if (!isMember && electionElapsed > 0 && electionElapsed % REJOIN_TICKS === 0) this.host.forgotten();
  }

  get isLeader(): boolean {
    return this.raft.state.role === 'leader';
  }

  /** Returns the hostname of the leader that this member knows, or null. */
  leaderMachine(): string | null {
    const { leader } = this.raft.state;
    return leader === null ? null : this.machineOf(leader);
  }

  /** Returns the log index that the next proposal will get. */
  nextIndex(): number {
    return lastIndex(this.raft.state.log) + 1;
  }

  propose(entry: unknown): ProposalResult {
    const result = this.raft.propose(entry);
    this.drive();
    return result;
  }

  proposeConfChange(change: ConfChange): ProposalResult {
    const result = this.raft.proposeConfChange(change);
    this.drive();
    return result;
  }

  /**
   * Transfers leadership to a reachable member. `swarmkit: raft.go TransferLeadership` intends to pick the longest
   * active one, but never updates the value it compares with, so it takes whichever a Go map yields last.
   */
  transferLeadership(): void {
    const others = this.members().filter((member) => member.raftId !== this.state.raftId && member.reachable);
    if (others.length === 0) return;
    const target = others[this.kernel.random('transfers').int(others.length)]!;
    this.raft.transferLeadership(target.raftId);
    this.drive();
  }

  /** Handles a Raft message or health check from another machine. */
  receive(envelope: Envelope): void {
    if (this.state.failed) return;
    if (envelope.kind === HEALTH.ask)
      return this.sendHealth(HEALTH.answer, envelope.from, envelope.payload as HealthCheck);
    if (envelope.kind === HEALTH.answer) return this.checked((envelope.payload as HealthCheck).check, envelope);
    const { message, parts, nodeId } = envelope.payload as { message: Message; parts?: number; nodeId: string };
    // The sender's certificate is revoked, so it does not even learn that it is no longer a member. `swarmkit:
    // ca/auth.go`
    if (this.raft.state.configuration.removed.has(message.from) && this.host.isRevoked(nodeId)) return;
    const peer = this.peer(message.from, envelope.from);
    peer.lastHeard = this.kernel.now;
    if (this.isAnswer(message)) {
      peer.unansweredSince = null;
      peer.refused = false;
    }
    if (parts !== undefined && !this.isComplete(message as InstallSnapshot, parts)) return;
    if (this.isSteeredAway(message, envelope.from)) return;
    if (message.type === 'vote-request') this.checkCandidate(message, envelope);
    else this.step(message, envelope);
  }

  /**
   * Returns true for a vote message that a replay must drop, so that it elects the same leader as the saved run did. If
   * node2 won there, node3 gets no replies to its vote requests. Just before node2's win, node3's requests are dropped
   * too, so that they use up no votes of that term. This is safe, because Raft tolerates lost messages.
   */
  private isSteeredAway({ type }: Message, from: string): boolean {
    // While the user delivers the messages by hand, the recording already says which votes arrive.
    if (this.isHeld) return false;
    const { decisions, now } = this.kernel;
    if (type === 'vote-request') return decisions.expectsOtherLeader(from, now, this.tickLength);
    return type === 'vote-reply' && decisions.expectsOtherLeader(this.machine, now);
  }

  /**
   * Returns true if the message proves that its sender receives ours. A member that only requests votes, or still
   * believes that it leads, may receive nothing from this one. For a follower, the leader's next message counts as the
   * reply. `swarmkit: transport/peer.go run, setActive`
   */
  private isAnswer(message: Message): boolean {
    const { type } = message;
    if (type === 'append' || type === 'heartbeat' || type === 'snapshot') return !this.isLeader;
    // The request behind a reply from an earlier term says nothing about the messages that a leader sends now.
    if (this.isLeader && message.term < this.raft.state.term) return false;
    return isReply(message);
  }

  private step(message: Message, envelope: Envelope): void {
    this.traceReceived(message, envelope);
    const { term } = this.raft.state;
    const isRoutine = message.type.startsWith('heartbeat') && message.term === term && !this.isHeld;
    if (isRoutine) this.raft.step(message);
    else this.noteArrival(message, envelope, term, stepAndExplain(this, message));
    if (message.type === 'timeout-now' && this.raft.state.role === 'candidate' && this.raft.state.term > term)
      this.state.handoverTerm = this.raft.state.term;
    this.drive();
    // A removal notice leaves nothing to write or send, so it produces no `Ready`.
    if (this.raft.state.notifiedRemoved) this.host.removed();
  }

  private noteArrival(
    { type }: Message,
    { id, from }: Envelope,
    termBefore: number,
    decision: RaftDecision | null,
  ): void {
    if (decision === null || type === 'member-removed') return;
    const arrivals = this.state.arrivals.filter((arrival) => arrival.id !== id);
    const { term } = this.raft.state;
    arrivals.push({ id, from, type, at: this.kernel.now, termBefore, term, decision });
    if (arrivals.length > KEPT_ARRIVALS) arrivals.shift();
    this.state.arrivals = arrivals;
    this.hardware.onDecided(this.state.arrivals.at(-1)!);
  }

  /**
   * Votes are granted only to reachable members, so that one that receives nothing cannot disrupt the others.
   * `swarmkit: raft.go ProcessRaftMessage`
   */
  private checkCandidate(message: Message, envelope: Envelope): void {
    const { from, id } = envelope;
    const { members } = this.raft.state.configuration;
    if (!members.has(message.from) && !this.state.bootstrap.includes(message.from)) {
      // Raft itself tells a removed member that it was removed.
      if (this.raft.state.configuration.removed.has(message.from)) this.raft.step(message);
      return this.drive();
    }
    const check = this.state.nextCheck++;
    this.state.unchecked[check] = { of: from, message, id, join: null, until: this.kernel.now + SEND_TIMEOUT };
    this.noteArrival(message, envelope, this.raft.state.term, { code: 'checks-candidate' });
    this.sendHealth(HEALTH.ask, from, { check });
  }

  /**
   * A node can join only if it is reachable at the address that it advertises. `swarmkit: raft.go Join, checkHealth`
   */
  checkJoiner(join: RaftJoinRequest): void {
    const to = this.hardware.hostAt(join.address, this.machine);
    if (to === null) return this.host.joinerChecked(join, false);
    const check = this.state.nextCheck++;
    this.state.unchecked[check] = { of: to, message: null, join, until: this.kernel.now + JOIN_CHECK_TIMEOUT };
    this.sendHealth(HEALTH.ask, to, { check });
  }

  /** Handles the reply to a health check: the vote request or the join that waited for it in `unchecked` goes on. */
  private checked(check: number, envelope: Envelope): void {
    const waiting = this.state.unchecked[check];
    // Before a restart the same number may have stood for another machine.
    if (waiting?.of !== envelope.from) return;
    delete this.state.unchecked[check];
    if (this.kernel.now >= waiting.until) return;
    if (waiting.message) this.step(waiting.message, { ...envelope, id: waiting.id ?? envelope.id });
    if (waiting.join) this.host.joinerChecked(waiting.join, true);
  }

  /** Gives up the health checks that have timed out. */
  private forgetUnchecked(): void {
    const { unchecked } = this.state;
    for (const check in unchecked) if (this.kernel.now >= unchecked[check]!.until) this.forget(Number(check));
  }

  private forget(check: number): void {
    const waiting = this.state.unchecked[check];
    delete this.state.unchecked[check];
    if (waiting?.join) this.host.joinerChecked(waiting.join, false);
  }

  private sendHealth(kind: string, to: string, payload: HealthCheck): void {
    const healthChannel = kind === HEALTH.ask ? HEALTH_QUESTIONS : HEALTH_ANSWERS;
    this.transmit(healthChannel, { to, kind, payload });
  }

  /**
   * Returns true if the last chunk of a snapshot has arrived and none is missing. `swarmkit: raft.go StreamRaftMessage`
   */
  private isComplete({ from, snapshot }: InstallSnapshot, parts: number): boolean {
    const received = this.state.parts[from];
    const count = received?.index === snapshot.index ? received.count + 1 : 1;
    if (count < parts) this.state.parts[from] = { index: snapshot.index, count };
    else delete this.state.parts[from];
    return count >= parts;
  }

  /** Handles a Raft message from this member that found nobody listening. */
  refused(envelope: Envelope): void {
    if (this.state.failed) return;
    if (envelope.kind === HEALTH.ask) this.forget((envelope.payload as HealthCheck).check);
    if (envelope.kind === HEALTH.ask || envelope.kind === HEALTH.answer) return;
    // Join replies are not Raft messages; the joining node asks again.
    const { message } = envelope.payload as { message?: Message };
    const peer = message && this.state.peers[message.to];
    if (!peer) return;
    peer.refused = true;
    this.raft.reportUnreachable(message.to);
    if (message.type === 'snapshot') this.raft.reportSnapshot(message.to, false);
    this.drive();
  }

  /** Called when the disk has synced the writes of the open `Ready`. */
  synced(token: number): void {
    const { open } = this.state;
    if (!open || open.token !== token) return;
    this.finish(open.ready);
    this.drive();
  }

  /** Returns the members in the configuration that this member has applied. */
  members(): RaftMember[] {
    const { leader } = this.raft.state;
    return [...this.raft.state.configuration.members].map(([raftId, context]) => {
      const { nodeId, address } = context as MemberContext;
      const reachable = raftId === this.state.raftId || this.isReachable(raftId);
      return { raftId, nodeId, address, leader: raftId === leader, reachable };
    });
  }

  contextOf(raftId: RaftId): MemberContext | undefined {
    return this.raft.state.configuration.members.get(raftId) as MemberContext | undefined;
  }

  /** `swarmkit: raft.go CanRemoveMember`: reachable members without the target make a quorum of the group without it. */
  canRemoveMember(raftId: RaftId): boolean {
    const members = this.members();
    if (members.length <= 1) return false;
    const reachable = members.filter((member) => member.raftId !== raftId && member.reachable).length;
    return reachable >= majorityOf(members.length - 1);
  }

  /** Leaderless for more than ten ticks. */
  get lostQuorum(): boolean {
    return this.state.ticksWithNoLeader > LOST_QUORUM_TICKS;
  }

  machineOf(raftId: RaftId): string | null {
    if (raftId === this.state.raftId) return this.machine;
    const context = this.contextOf(raftId);
    if (context) return this.hardware.hostAt(context.address, this.machine);
    return this.state.peers[raftId]?.machine ?? null;
  }

  /** True if a connection to another member cannot be closed, because its machine no longer responds. */
  get hasSilentPeer(): boolean {
    for (const raftId of this.raft.state.configuration.members.keys()) {
      const to = this.machineOf(raftId);
      const isClosed = this.state.peers[raftId]?.refused ?? false;
      if (to !== null && !isClosed && !this.hardware.answersArp(this.machine, to)) return true;
    }
    return false;
  }

  private isReachable(raftId: RaftId): boolean {
    const peer = this.state.peers[raftId];
    if (!peer || peer.refused) return false;
    return peer.unansweredSince === null || this.kernel.now - peer.unansweredSince < SEND_TIMEOUT;
  }

  private scheduleTick(): void {
    const { tick } = RAFT_TIMING[this.state.profile];
    this.schedule(tick, 'manager.tick');
  }

  /** Handles each `Ready` until there is none left or the disk is syncing. */
  private drive(): void {
    while (this.state.open === null && !this.state.failed && this.raft.hasReady()) {
      this.traceRole();
      const ready = this.raft.ready();
      const token = this.state.nextToken++;
      this.state.open = { ready, token };
      if (!this.write(ready)) return this.fail();
      if (ready.mustSync) {
        this.hardware.sync(this.machine, 'raft', token);
        return;
      }
      this.finish(ready);
    }
    this.traceRole();
  }

  /** Writes a `Ready`'s snapshot, entries and hard state to the disk. Returns false if the disk is full. */
  private write({ snapshot, entries, hardState }: Ready): boolean {
    const { disk } = this;
    let hasSpace = true;
    if (snapshot) {
      hasSpace = diskSet(disk, DISK.snapshot, snapshot) && diskSet(disk, DISK.log, []);
      this.state.diskFirst = snapshot.index + 1;
    }
    // The log on disk starts at the Raft index `diskFirst`, so the difference is a position in it.
    if (entries.length > 0)
      hasSpace = diskAppend(disk, DISK.log, entries, entries[0]!.index - this.state.diskFirst!) && hasSpace;
    if (hardState) hasSpace = diskSet(disk, DISK.hard, hardState) && hasSpace;
    return hasSpace;
  }

  /** Stops the member: it can make no more promises, so it sends nothing more. */
  private fail(): void {
    this.state.failed = true;
    this.host.failed('failed to save entries to storage: no space left on device');
  }

  /** Completes a `Ready` once its writes are durable: sends its messages and applies its committed entries. */
  private finish(ready: Ready): void {
    for (const message of ready.messages) this.send(message);
    if (ready.snapshot) {
      this.host.applySnapshot(ready.snapshot);
      this.state.restored = { index: ready.snapshot.index, at: this.kernel.now };
    }
    for (const entry of ready.committed) this.host.applyEntry(entry);
    this.experiment.noteApplied(ready.committed);
    this.state.open = null;
    this.raft.advance(ready);
    // Snapshots now, while the store matches the applied index. The host may propose next, which opens another
    // `Ready`.
    this.maybeSnapshot();
    this.campaignIfAlone();
    this.noteLeader();
    this.host.raftChanged();
    const { notifiedRemoved, configuration } = this.raft.state;
    if (notifiedRemoved || configuration.removed.has(this.state.raftId)) this.host.removed();
  }

  /** A sole member campaigns without waiting for a timeout. `swarmkit: raft.go Run` */
  private campaignIfAlone(): void {
    const { role, configuration } = this.raft.state;
    const { members } = configuration;
    if (role === 'follower' && members.size === 1 && members.has(this.state.raftId)) this.raft.campaign();
  }

  private noteLeader(): void {
    const { leader } = this.raft.state;
    if (leader !== null) this.state.lastLeader = this.machineOf(leader);
  }

  /** `swarmkit: storage.go triggerSnapshot`. A snapshot that cannot be saved is skipped, and the log keeps growing. */
  private maybeSnapshot(): void {
    const { log } = this.raft.state;
    const { snapshotInterval, logEntriesForSlowFollowers } = this.host.logSettings();
    const sinceLast = log.applied - (log.snapshot?.index ?? 0);
    if (snapshotInterval === 0 || sinceLast < snapshotInterval || log.pendingSnapshot !== null) return;
    const { disk } = this;
    if (disk.full) return;
    const snapshot = this.raft.createSnapshot(this.host.saveState());
    this.raft.compact(snapshot, logEntriesForSlowFollowers);
    const written = log.entries.filter(({ index }) => index <= log.stable);
    diskSet(disk, DISK.snapshot, snapshot);
    diskSet(disk, DISK.log, written);
    this.state.diskFirst = log.offset + 1;
    this.hardware.sync(this.machine, 'raft', 0);
    this.emit('raft.snapshot', { index: snapshot.index, first: log.offset + 1 });
  }

  private send(message: Message): void {
    const to = this.machineOf(message.to);
    if (to === null) return;
    const peer = this.peer(message.to, to);
    // A reply gets no reply of its own, so it never counts as unanswered.
    if (!isReply(message)) peer.unansweredSince ??= this.kernel.now;
    const kind = KINDS[message.type];
    const bytes = message.type === 'snapshot' ? this.host.sizeOf(message.snapshot.data) : 0;
    const { nodeId } = this.state;
    const label = labelOf(message);
    if (bytes <= MAX_MESSAGE_BYTES) return this.transmit(CALLS, { to, kind, payload: { message, nodeId }, label });
    // The chunks travel on one stream, so they keep their order.
    const parts = Math.ceil(bytes / MAX_MESSAGE_BYTES);
    for (let part = 1; part <= parts; part++) {
      const note = `${label.note}, part ${part} of ${parts}`;
      this.transmit(STREAM, { to, kind, payload: { message, parts, nodeId }, label: { ...label, note } });
    }
  }

  private peer(raftId: RaftId, machine: string): Peer {
    const peer = (this.state.peers[raftId] ??= { machine, lastHeard: 0, unansweredSince: null, refused: false });
    peer.machine = machine;
    return peer;
  }

  private traceReceived(message: Message, envelope: Envelope): void {
    if (message.type !== 'vote-reply' && message.type !== 'vote-request') return;
    const objects = [`machine:${envelope.from}`, `machine:${this.machine}`] as const;
    if (message.type === 'vote-request') {
      this.kernel.begin('raft.vote.asked', this.machine, [...objects], {
        candidate: envelope.from,
        term: message.term,
        lastIndex: message.lastIndex,
        lastTerm: message.lastTerm,
      });
      return;
    }
    const refusal = message.reasonCode && this.withHostName(message.reasonCode);
    if (message.term === this.raft.state.term) {
      if (message.granted) this.state.grantedBy.push(envelope.from);
      else if (refusal) this.state.refusals = [...this.state.refusals, { machine: envelope.from, reasonCode: refusal }];
    }
    const payload = {
      voter: envelope.from,
      candidate: this.machine,
      term: message.term,
      granted: message.granted,
      reasonCode: refusal ?? null,
    };
    this.kernel.begin('raft.vote', this.machine, [...objects], payload);
  }

  /** Replaces the Raft id in a refusal by the member's host name. */
  private withHostName(refusal: VoteRefusal): VoteRefusal {
    return 'member' in refusal ? { ...refusal, member: this.machineOf(refusal.member) ?? refusal.member } : refusal;
  }

  /** Traces a new role or term. */
  private traceRole(): void {
    const { role, term } = this.raft.state;
    const { traced } = this.state;
    if (traced.role === role && traced.term === term) return;
    const was = traced.role;
    const isNewTerm = traced.term !== term;
    this.state.traced = { role, term };
    if (role === 'candidate') {
      this.state.grantedBy = [this.machine];
      this.state.refusals = [];
      const { lastLeader } = this.state;
      const isForced = this.state.forcedTerm === term;
      const silenceCause = lastLeader === null || isForced ? 0 : this.hardware.silenceBetween(lastLeader, this.machine);
      const payload = {
        term,
        silentFor: this.silence(),
        lastLeader,
        members: this.raft.state.configuration.members.size,
        ...(this.state.handoverTerm === term
          ? { isHandover: true as const }
          : isForced
            ? { isForced: true as const }
            : { fault: this.faultBehindElection() }),
      };
      if (silenceCause) this.kernel.cause = silenceCause;
      this.begin('raft.election.started', payload);
    } else if (role === 'leader') {
      if (!this.state.grantedBy.includes(this.machine)) this.state.grantedBy = [this.machine];
      this.kernel.decisions.note(LEADER, this.machine, Math.floor(this.kernel.now / 1000));
      this.begin('raft.leader', {
        term,
        // Late votes are still added to the list, and must not change the event.
        votes: [...this.state.grantedBy],
        members: this.raft.state.configuration.members.size,
      });
    } else if (was !== 'follower') {
      const isMember = this.raft.state.configuration.members.has(this.raft.config.id);
      // A leader that is still a member and steps down within its own term has lost contact with the majority.
      const reason = was === 'leader' &&
        !isNewTerm &&
        isMember && { lostMajority: true as const, fault: this.faultBehindMinority() };
      this.begin('raft.stepped-down', { term, was, ...reason });
    } else if (isNewTerm) {
      this.emit('raft.term', { term });
    }
  }

  /** Returns the seconds since the last message from any peer, for the trace. */
  private silence(): number {
    let last = 0;
    for (const id in this.state.peers) last = Math.max(last, this.state.peers[id]!.lastHeard);
    return last === 0 ? 0 : (this.kernel.now - last) / 1e6;
  }

  /** For the trace: the fault that cut this member off from its last leader or, if it led, from the majority. */
  private faultBehindElection(): EventId | undefined {
    const { lastLeader } = this.state;
    return lastLeader === this.machine ? this.faultBehindMinority() : this.faultTo(lastLeader);
  }

  private faultTo(host: string | null): EventId | undefined {
    return faultBetween(this.hardware, host ?? '', this.machine, 'raft', this.kernel.now - this.silence() * 1e6);
  }

  /** Returns the fault that cost this member its majority: with five members, the one that cut off the third peer. */
  private faultBehindMinority(): EventId | undefined {
    const hosts = [...this.raft.state.configuration.members.keys()].map((id) => this.machineOf(id));
    const faults = hosts.flatMap((host) => this.faultTo(host) ?? []).sort((a, b) => a - b);
    return faults[hosts.length - majorityOf(hosts.length)];
  }
}

/** The host part of `ip:port`. */
export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':'));
}

/** The port of `ip:port`. */
export function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(':') + 1));
}

const isReply = ({ type }: Message): boolean =>
  type === 'append-reply' || type === 'heartbeat-reply' || type === 'vote-reply' || type === 'pre-vote-reply';

function labelOf(message: Message): MessageLabel {
  switch (message.type) {
    case 'vote-reply':
    case 'pre-vote-reply':
      return { term: message.term, ok: message.granted };
    case 'append':
      return { term: message.term, note: message.entries.length > 0 ? String(message.entries.length) : undefined };
    case 'append-reply':
      return { term: message.term, ok: message.ok };
    case 'snapshot':
      return { term: message.term, note: `to ${message.snapshot.index}` };
    default:
      return { term: message.term };
  }
}
