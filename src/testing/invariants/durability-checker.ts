/**
 * I12: nothing is acknowledged before it is durable (Raft 5.1, figure 2), and a member restarts with exactly the state
 * that it wrote. Each outgoing Raft message is compared with the data that would survive a power cut at that instant:
 * terms, votes (including a candidate's own), acknowledged entries with their terms, and snapshots.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { RaftNode } from '../../engine/manager/raft-node.ts';
import type { RaftState } from '../../engine/raft/state.ts';
import type { AppendReply, Message, RaftId } from '../../engine/raft/types.ts';
import { type DurableRaft, durableRaft, isDurable, lastDurable, lastOf, termIn } from './raft/raft-record.ts';
import type { RunningManager, RunningManagers } from './running-managers.ts';
import { Violation } from './violation.ts';

interface Written {
  readonly name: string;
  readonly raft: RaftState;
  stable: number;
}

const unwritten = ({ name, raft }: RunningManager): Written => ({ name, raft, stable: -1 });

export class DurabilityChecker {
  private readonly cluster: Cluster;
  private readonly runningManagers: RunningManagers;
  /** The list of running managers at the last check. */
  private listed: RunningManagers['running'];
  /** The Raft state of each machine's member. Each incarnation has its own object. */
  private readonly incarnations = new Map<string, { id: RaftId; state: RaftState }>();
  /** The stable log index of each running member at the last check. */
  private written: Written[];
  /** The highest term in which each member has sent a message. */
  private readonly highestSentTerm = new Map<RaftId, number>();

  constructor(cluster: Cluster, runningManagers: RunningManagers) {
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    this.listed = runningManagers.running;
    this.written = this.listed.map(unwritten);
    for (const { name, manager } of runningManagers.running)
      this.incarnations.set(name, incarnationOf(manager.raftNode));
  }

  /** Call after every event. Throws `Violation`. */
  observe(): void {
    if (this.listed !== this.runningManagers.running) this.checkRestarts();
    for (const envelope of this.runningManagers.sentByRaft) this.check(envelope);
    for (const known of this.written) {
      if (known.stable === known.raft.log.stable) continue;
      known.stable = known.raft.log.stable;
      this.checkWritten(known.name, known.raft);
    }
  }

  /**
   * Checks that the entry that a member considers stable is on its disk: the same entry, not just one with that index.
   */
  private checkWritten(machine: string, { log }: RaftState): void {
    const { stable } = log;
    const entry = log.entries[stable - log.offset - 1];
    if (!entry || isDurable(durableRaft(this.cluster.hardware.machine(machine)), entry)) return;
    throw new Violation('I12 durable', `${machine} takes (${entry.term},${stable}) for written, its disk has it not`);
  }

  private checkRestarts(): void {
    this.listed = this.runningManagers.running;
    this.written = this.listed.map(unwritten);
    for (const { name, manager } of this.listed) {
      const node = manager.raftNode;
      const before = this.incarnations.get(name);
      if (before?.state === node.raft.state) continue;
      this.incarnations.set(name, incarnationOf(node));
      // With a new ID it is a different member, and the data on disk does not apply to it.
      if (!before || before.id === node.state.raftId) this.checkRestart(name, node.raft.state);
    }
  }

  /**
   * Checks that a restarted member's term, vote and log match its disk. If a torn write saved entries but not their
   * term, the member adopts that term.
   */
  private checkRestart(machine: string, state: RaftState): void {
    const durable = durableRaft(this.cluster.hardware.machine(machine));
    const { hardState } = durable;
    const last = lastDurable(durable);
    // Skip a member that never wrote anything, and a sole member, which campaigns at once.
    if (hardState.term === 0 || state.role !== 'follower') return;
    const came = (what: string, there: unknown, here: unknown): Violation =>
      new Violation('I12 durable', `${machine} came back with ${what} ${here}, its disk has ${there}`);
    const term = Math.max(hardState.term, last.term);
    if (state.term !== term) throw came('term', term, state.term);
    const vote = hardState.term === term ? hardState.vote : null;
    if (state.vote !== vote) throw came(`in term ${term} the vote`, vote, state.vote);
    const mine = lastOf(state);
    if (mine.index !== last.index || mine.term !== last.term)
      throw came('a log that ends at', `(${last.term},${last.index})`, `(${mine.term},${mine.index})`);
    if (state.log.applied > Math.max(hardState.commit, durable.snapshot?.index ?? 0))
      throw came('applied', hardState.commit, state.log.applied);
  }

  private check({ from, payload }: Envelope): void {
    const { message } = payload as { message?: Message };
    // Join requests are `raft.` messages too, and a pre-vote promises nothing.
    if (!message || message.type === 'pre-vote-request' || message.type === 'pre-vote-reply') return;
    const durable = durableRaft(this.cluster.hardware.machine(from));
    const { hardState } = durable;
    const broken = (sent: string, held: string): Violation =>
      new Violation('I12 durable', `${from} sent ${sent} in term ${message.term}, its disk has ${held}`);
    this.checkLogAndSnapshot(from, durable);
    const before = this.highestSentTerm.get(message.from) ?? 0;
    if (message.term < before) throw broken(`a ${message.type}`, `term ${hardState.term}: it has spoken in ${before}`);
    this.highestSentTerm.set(message.from, message.term);
    if (hardState.term < message.term && message.type !== 'member-removed')
      throw broken(`a ${message.type}`, `term ${hardState.term}`);
    const vote =
      message.type === 'vote-request'
        ? message.from
        : message.type === 'vote-reply' && message.granted
          ? message.to
          : null;
    if (vote !== null && hardState.term === message.term && hardState.vote !== vote)
      throw broken(`a vote for ${vote}`, `a vote for ${hardState.vote}`);
    if (message.type === 'append-reply' && message.ok) this.checkAcknowledged(message, durable, broken);
  }

  /**
   * A log that does not reach its snapshot's index is stale, and would be mistaken for the entries after the snapshot.
   */
  private checkLogAndSnapshot(machine: string, { entries, snapshot }: DurableRaft): void {
    const [first, last] = [entries[0], entries[entries.length - 1]];
    // A pending write may repair it.
    if (!snapshot || !first || !last || this.cluster.hardware.machine(machine).disk.pending.length > 0) return;
    if (first.index > snapshot.index + 1 || last.index < snapshot.index)
      throw new Violation(
        'I12 durable',
        `the disk of ${machine} has a log from ${first.index} to ${last.index}, and a snapshot at ${snapshot.index}`,
      );
  }

  /** An acknowledgement may be for the previous leader, while the next one has already replaced the entry in memory. */
  private checkAcknowledged(
    { from: id, index, term: promisedIn }: AppendReply,
    durable: DurableRaft,
    broken: (sent: string, held: string) => Violation,
  ): void {
    const last = lastDurable(durable);
    if (index > last.index) throw broken(`an acknowledgement up to ${index}`, `entries up to ${last.index}`);
    for (const { swarm } of this.cluster.machines) {
      const node = swarm.manager?.raftNode;
      if (node?.state.raftId !== id) continue;
      const term = termIn(node.raft.state, index);
      const entry =
        term === undefined ? undefined : node.raft.state.log.entries[index - node.raft.state.log.offset - 1];
      if (entry && entry.term <= promisedIn && !isDurable(durable, entry))
        throw broken(`an acknowledgement up to (${term},${index})`, 'another entry there');
    }
  }
}

function incarnationOf({ state, raft }: RaftNode): { id: RaftId; state: RaftState } {
  return { id: state.raftId, state: raft.state };
}
