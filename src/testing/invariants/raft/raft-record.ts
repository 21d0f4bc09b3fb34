/**
 * The observed history of a Raft group: leaders by term, votes, entries, commits and configurations. It outlives
 * restarts and removals of members, so it also catches conflicts between events far apart in time. The rules in this
 * folder read and write it.
 *
 * Entries are immutable and shared between simulated machines, so `===` usually holds. After a restore they are equal
 * copies.
 */
import type { Cluster } from '../../../engine/cluster.ts';
import type { MachineHardware } from '../../../engine/hardware/hardware.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import type { Entry, HardState, RaftId, Snapshot } from '../../../engine/raft/types.ts';
import type { RunningManagers } from '../running-managers.ts';
import type { ObservedMember } from './observed-member.ts';

/** The group's members after one committed change. */
export interface KnownConfiguration {
  readonly index: number;
  readonly members: ReadonlySet<RaftId>;
  readonly removed: ReadonlySet<RaftId>;
}

export interface KnownEntry {
  readonly entry: Entry;
  /** Term of the entry before it. */
  readonly previousTerm: number;
}

export interface KnownCommit {
  readonly entry: Entry;
  /** The term in which it was first seen committed. */
  readonly inTerm: number;
}

/** A running member. */
export interface Member {
  readonly id: RaftId;
  readonly machine: string;
  readonly state: RaftState;
  /** Its state at the last check. */
  seen: ObservedMember | null;
}

/** The part of a member's state that would survive a power cut now. */
export interface DurableRaft {
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
  readonly snapshot: Snapshot | null;
}

export class RaftRecord {
  readonly leaderOfTerm = new Map<number, RaftId>();
  /** By voter and term. */
  readonly voteOf = new Map<string, RaftId>();
  /** The voters, by candidate and term. */
  readonly votersFor = new Map<string, Set<RaftId>>();
  /** By term, then index. */
  private readonly entries = new Map<number, Map<number, KnownEntry>>();
  /** By index. */
  readonly committed = new Map<number, KnownCommit>();
  highestCommitted = 0;
  /** Oldest first. */
  configurations: KnownConfiguration[] = [];
  /** The machine that last ran a member. */
  readonly machineOf = new Map<RaftId, string>();
  /** Members whose disk was lost. They are exempt from checks unless they return. */
  readonly lost = new Set<RaftId>();
  /** Members left behind by `--force-new-cluster`. */
  readonly abandoned = new Set<RaftId>();
  readonly cluster: Cluster;
  private members: Member[] = [];
  /** The list of running managers from which `members` was built. */
  private listed: RunningManagers['running'] | null = null;
  readonly runningManagers: RunningManagers;

  constructor(cluster: Cluster, runningManagers: RunningManagers) {
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    this.begin();
    // A forced leave wipes the disk too.
    for (const kind of ['disk.lost', 'swarm.leave'] as const)
      cluster.kernel.onEventOf(kind, ({ machine }) => this.diskLost(machine!));
    cluster.kernel.onEventOf('swarm.force-new-cluster', ({ data }) => this.forced(data.raftId as RaftId));
  }

  /** Records the initial state without checking it. */
  private begin(): void {
    for (const member of this.runningMembers()) {
      const { log, role, term, configuration } = member.state;
      this.machineOf.set(member.id, member.machine);
      if (role === 'leader') this.leaderOfTerm.set(term, member.id);
      for (const [i, entry] of log.entries.entries()) {
        const previousTerm = i === 0 ? log.offsetTerm : log.entries[i - 1]!.term;
        this.noteEntry(entry, previousTerm);
        if (entry.index <= log.commit) this.committed.set(entry.index, { entry, inTerm: entry.term });
      }
      this.highestCommitted = Math.max(this.highestCommitted, log.commit);
      if (configuration.index <= (this.configurations[0]?.index ?? -1)) continue;
      const { index, members, removed } = configuration;
      this.configurations = [{ index, members: new Set(members.keys()), removed: new Set(removed) }];
    }
  }

  /** Returns the entry that was first seen with this index and term. */
  entryAt(index: number, term: number): KnownEntry | undefined {
    return this.entries.get(term)?.get(index);
  }

  /** Records an entry that is seen for the first time. */
  noteEntry(entry: Entry, previousTerm: number): void {
    let ofTerm = this.entries.get(entry.term);
    if (!ofTerm) this.entries.set(entry.term, (ofTerm = new Map()));
    ofTerm.set(entry.index, { entry, previousTerm });
  }

  /** Returns the running members as of the last `refresh`. */
  running(): readonly Member[] {
    return this.members;
  }

  /** Updates the list of running members. Call before each round of checks. */
  refresh(): readonly Member[] {
    if (this.listed !== this.runningManagers.running) {
      this.listed = this.runningManagers.running;
      this.members = [...this.runningMembers()];
    }
    return this.members;
  }

  private *runningMembers(): Generator<Member> {
    for (const { name, swarm } of this.cluster.machines) {
      const node = swarm.manager?.raftNode;
      if (!node || this.abandoned.has(node.state.raftId)) continue;
      yield { id: node.state.raftId, machine: name, state: node.raft.state, seen: null };
    }
  }

  /** Returns the configuration that was active when this entry was applied. */
  configurationAt(index: number): KnownConfiguration | undefined {
    for (let i = this.configurations.length - 1; i >= 0; i--)
      if (this.configurations[i]!.index <= index) return this.configurations[i];
    return undefined;
  }

  /** Records a newly committed membership change. */
  changeConfiguration(entry: Entry): void {
    if (entry.type !== 'conf') return;
    const before = this.configurations[this.configurations.length - 1];
    if (!before || entry.index <= before.index) return;
    const members = new Set(before.members);
    const removed = new Set(before.removed);
    const { type, raftId } = entry.change;
    if (type === 'add' && !removed.has(raftId)) members.add(raftId);
    if (type === 'remove') {
      members.delete(raftId);
      removed.add(raftId);
    }
    this.configurations.push({ index: entry.index, members, removed });
  }

  /** Returns a member's durable state, or null if its disk was lost or now belongs to another member. */
  durableOf(id: RaftId): DurableRaft | null {
    const machine = this.machineOf.get(id);
    if (machine === undefined || this.lost.has(id)) return null;
    for (const [other, where] of this.machineOf)
      if (where === machine && other !== id && this.isNewer(other, id)) return null;
    return durableRaft(this.cluster.hardware.machine(machine));
  }

  private isNewer(one: RaftId, than: RaftId): boolean {
    let seen = false;
    for (const id of this.machineOf.keys()) {
      if (id === than) seen = true;
      else if (id === one) return seen;
    }
    return false;
  }

  private diskLost(machine: string): void {
    for (const [id, where] of this.machineOf) if (where === machine) this.lost.add(id);
  }

  /** Handles a forced new cluster: only the surviving member's log counts from now on. */
  private forced(only: RaftId): void {
    const [survivor, ...others] = this.runningMembers();
    if (!survivor || others.length > 0 || survivor.state.log.commit < this.highestCommitted) this.hasForked = true;
    for (const id of this.machineOf.keys()) if (id !== only) this.abandoned.add(id);
    for (const { id } of [...this.runningMembers()]) if (id !== only) this.abandoned.add(id);
    for (const ledger of [this.leaderOfTerm, this.voteOf, this.votersFor, this.entries, this.committed]) ledger.clear();
    this.highestCommitted = 0;
    this.configurations = [];
    this.members = [];
    this.listed = null;
  }

  /**
   * True if a new cluster was forced by a member that lacked entries, or while others ran, so that histories have
   * diverged.
   */
  hasForked = false;

  /** Records the state of a forced cluster's member, unchecked, when it is first seen. */
  adopt(member: Member): void {
    if (this.configurations.length > 0) return;
    const { log, configuration } = member.state;
    for (const [i, entry] of log.entries.entries()) {
      const previousTerm = i === 0 ? log.offsetTerm : log.entries[i - 1]!.term;
      this.noteEntry(entry, previousTerm);
    }
    const { index, members, removed } = configuration;
    this.configurations = [{ index, members: new Set(members.keys()), removed: new Set(removed) }];
  }
}

export function durableRaft({ disk }: MachineHardware): DurableRaft {
  const { durable } = disk;
  return {
    hardState: (durable['raft.hard-state'] as HardState | undefined) ?? { term: 0, vote: null, commit: 0 },
    entries: (durable['raft.log'] as readonly Entry[] | undefined) ?? [],
    snapshot: (durable['raft.snapshot'] as Snapshot | undefined) ?? null,
  };
}

/** Returns true if a disk holds this entry, in its log or covered by its snapshot. */
export function isDurable({ entries, snapshot }: DurableRaft, { index, term }: Entry): boolean {
  if (snapshot !== null && snapshot.index >= index) return true;
  const first = entries[0]?.index;
  return first !== undefined && index >= first && entries[index - first]?.term === term;
}

/** Returns the index and term of the last entry on a disk. */
export function lastDurable({ entries, snapshot }: DurableRaft): { index: number; term: number } {
  const last = entries[entries.length - 1];
  if (last && last.index >= (snapshot?.index ?? 0)) return last;
  return snapshot ?? { index: 0, term: 0 };
}

/** Returns the term of an entry in a running member's log, or undefined if the index is outside the log. */
export function termIn({ log }: RaftState, index: number): number | undefined {
  return index === log.offset ? log.offsetTerm : log.entries[index - log.offset - 1]?.term;
}

export function lastOf({ log }: RaftState): { index: number; term: number } {
  const last = log.entries[log.entries.length - 1];
  return last ?? { index: log.offset, term: log.offsetTerm };
}

/** Entries are usually the same object. After a restore they are equal copies. */
export function sameEntry(a: Entry, b: Entry): boolean {
  return a === b || (a.term === b.term && a.type === b.type && JSON.stringify(a) === JSON.stringify(b));
}

export function majority(members: number): number {
  return Math.floor(members / 2) + 1;
}
