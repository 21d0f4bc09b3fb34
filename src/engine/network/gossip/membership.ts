/**
 * One node's view of cluster membership: SWIM failure detection as in memberlist.
 * Sources: "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol"; `moby:
 * vendor/github.com/hashicorp/memberlist/state.go, suspicion.go`. This is a pure core: it updates its state, queues
 * broadcasts (`queue`) and reports changes to `MembershipHost`. The caller owns timers and messages.
 *
 * The roster is a member list that all nodes of a large scenario share, each storing only its differences
 * (`member-table.ts`); a newcomer is a member that is not in it. A member is present if it is alive or only suspected.
 *
 * Simplified: there is no awareness score, so an unhealthy node does not slow its probes.
 */

import { cached } from '../../../lib/cached.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { Random } from '../../kernel/random.ts';
import { type BroadcastQueue, emptyQueue, queueBroadcast, takeBroadcasts } from './broadcasts.ts';
import { hashOf, type Keyed } from './keyed-list.ts';
import {
  allMembers,
  changedMembers,
  countMembers,
  emptyMemberTable,
  forgetMember,
  memberNamed,
  membersToMerge,
} from './member-table.ts';
import {
  type AliveMessage,
  type ClusterUpdate,
  GOSSIP,
  type GossipItem,
  type Member,
  type MemberTable,
  type NetworkMessage,
} from './messages.ts';

/** This node's private record of a member that is not alive. */
interface FailureRecord {
  since: Micros;
  /** When it stopped being present, or null while it is suspect. */
  goneAt: Micros | null;
  /**
   * Set while the member is suspect. `from` lists the nodes that suspect it. The timeout shrinks from `most` to `least`
   * as up to `wanted` other nodes confirm the suspicion.
   */
  suspicion: { from: string[]; wanted: number; least: Micros; most: Micros; timer: number } | null;
}

/** Returns whether a member is in a network, or undefined if it has never announced that. */
export function isInNetwork({ networks }: Pick<Member, 'networks'>, network: string): boolean | undefined {
  for (const message of networks) if (message.network === network) return !message.left;
  return undefined;
}

/** Caches member records by the message that produced them, so that all nodes that received it share one record. */
const firstRecords = new WeakMap<AliveMessage, Member>();
const recordsAfter = new WeakMap<NetworkMessage, { before: Member; after: Member }>();

function firstRecord(alive: AliveMessage): Member {
  return cached(firstRecords, alive, (): Member => {
    const { name, machine, address, incarnation } = alive;
    return { name, machine, address, incarnation, state: 'alive', position: -1, alive, networks: [] };
  });
}

function recordAfter(before: Member, message: NetworkMessage): Member {
  const known = recordsAfter.get(message);
  if (known?.before === before) return known.after;
  const at = before.networks.findIndex(({ network }) => network === message.network);
  const after = { ...before, networks: at < 0 ? [...before.networks, message] : before.networks.with(at, message) };
  recordsAfter.set(message, { before, after });
  return after;
}

/** Peers are drawn straight from the roster while at least one member in this many qualifies. */
const SPARSEST_DRAW = 8;

export interface MembershipState {
  /** This node's name: 12 hex digits, new at every daemon start. Empty until it joins. */
  name: string;
  members: MemberTable;
  /** Records of the members that are not alive. */
  doubts: Map<string, FailureRecord>;
  queue: BroadcastQueue<Keyed & { readonly update: ClusterUpdate }>;
  /** The probe order of the current round, and the position in it. With a roster, the order is the roster's. */
  round: string[];
  roundAt: number;
}

export interface MembershipHost {
  readonly now: Micros;
  readonly cause: EventId;
  /** Reports that a member's state changed in this node's view. Returns the emitted event. */
  stateChanged(member: Member, before: Member['state'] | 'unknown'): EventId;
  networkChanged(member: Member, network: string, left: boolean): void;
  /** Calls `suspicionExpired(name, incarnation)` after the delay. Returns a timer handle. */
  startSuspicion(delay: Micros, name: string, incarnation: number): number;
  cancel(handle: number): void;
  /** Reports that a broadcast was queued. */
  queued(): void;
}

export function initialMembership(): MembershipState {
  return { name: '', members: emptyMemberTable(), doubts: new Map(), queue: emptyQueue(), round: [], roundAt: 0 };
}

export class Membership {
  readonly state: MembershipState;
  /** This node's position in the roster, or -1. */
  readonly position: number;
  private readonly host: MembershipHost;
  /** Cached peer lists, built on demand and invalidated when a member joins, leaves or changes networks. */
  private peerList: Member[] | null = null;
  private readonly peerLists = new Map<string, readonly Member[]>();
  private presentCount: number | null = null;
  private failedList: readonly Member[] | null = null;
  private dumped: MemberTable | null = null;
  private readonly peerCounts = new Map<string, number>();
  /** No failure record is older than this. */
  private oldestDoubt: Micros = 0;
  /** The names of the members that are not in the roster. */
  private newcomers: string[] | null = null;
  /** Member names by address. A restarted daemon has a new name. */
  private byAddress: Map<string, string[]> | null = null;

  constructor(state: MembershipState, host: MembershipHost) {
    this.state = state;
    this.position = state.members.roster?.byName.get(state.name)?.position ?? -1;
    this.host = host;
  }

  get self(): Member {
    return this.member(this.state.name)!;
  }

  member(name: string): Member | undefined {
    return memberNamed(this.state.members, name);
  }

  /** Returns the members believed present, excluding this node. Their network lists may be out of date. */
  peers(): readonly Member[] {
    const { members, name } = this.state;
    this.peerList ??= allMembers(members).filter((member) => member.name !== name && isPresent(member));
    return this.peerList;
  }

  /** Returns the peers that are in a network. */
  peersOf(network: string): readonly Member[] {
    return cached(this.peerLists, network, () =>
      this.peers().filter(({ name }) => isInNetwork(this.member(name)!, network) === true),
    );
  }

  /** The number of peers, in one network or in all. */
  peerCount(network?: string): number {
    if (network === undefined) return this.size() - 1;
    const { members } = this.state;
    if (!members.roster) return this.peersOf(network).length;
    const { length } = members.roster.members;
    if (members.changes.size === 0 && members.roster.networkSizes.get(network) === length) return length - 1;
    let count = this.peerCounts.get(network);
    if (count === undefined) {
      const isIn = (member: Member): boolean => isPresent(member) && isInNetwork(member, network) === true;
      count = countMembers(members, members.roster.networkSizes.get(network) ?? 0, isIn) - (isIn(this.self) ? 1 : 0);
      this.peerCounts.set(network, count);
    }
    return count;
  }

  /**
   * Draws distinct random peers from the roster without listing them all. Returns null if there is no roster, or if so
   * few members qualify that a list is cheaper.
   */
  drawPeers(count: number, rng: Random, network?: string, except?: string): Member[] | null {
    if (!this.state.members.roster) return null;
    const positions = this.positions();
    const peers = this.peerCount(network);
    if (peers <= 2 * count || peers * SPARSEST_DRAW < positions) return null;
    const areAllIn = network === undefined || peers === this.peerCount();
    const chosen: Member[] = [];
    while (chosen.length < count) {
      const peer = this.peerAt(rng.int(positions));
      if (!peer || (except !== undefined && peer.name === except) || chosen.includes(peer)) continue;
      if (areAllIn || isInNetwork(peer, network)) chosen.push(peer);
    }
    return chosen;
  }

  /** The number of positions for `peerAt`: the roster's, then one per newcomer. */
  private positions(): number {
    const { members } = this.state;
    const roster = members.roster!;
    if (members.changes.size === 0) return roster.members.length;
    this.newcomers ??= [...members.changes.keys()].filter((name) => !roster.byName.has(name));
    return roster.members.length + this.newcomers.length;
  }

  /** Returns the member at a position, or null if that is this node or is not present. */
  private peerAt(position: number): Member | null {
    const { roster, changes } = this.state.members;
    const original = roster!.members[position];
    if (changes.size === 0) return position === this.position ? null : original!;
    const changed = changes.get(original?.name ?? this.newcomers![position - roster!.members.length]!);
    const member = changed === undefined ? original : changed;
    return member && member.name !== this.state.name && isPresent(member) ? member : null;
  }

  /** True if a present peer has this address. */
  hasPeerAt(address: string): boolean {
    return this.namesAt(address).some((name) => {
      const member = this.member(name);
      return member !== undefined && name !== this.state.name && isPresent(member);
    });
  }

  /** The number of members believed present, including this node. */
  size(): number {
    const { members } = this.state;
    this.presentCount ??= countMembers(members, members.roster?.members.length ?? 0, isPresent);
    return this.presentCount;
  }

  /** Returns the failed members, which are candidates for reconnection. */
  failed(): readonly Member[] {
    this.failedList ??= changedMembers(this.state.members).filter(({ state }) => state === 'failed');
    return this.failedList;
  }

  private updatePeerLists(member: Member, before: Member['state'] | 'unknown'): void {
    this.dumped = null;
    if (before === 'failed' || member.state === 'failed') this.failedList = null;
    const wasPresent = before === 'alive' || before === 'suspect';
    if (wasPresent === isPresent(member)) return;
    if (this.presentCount !== null) this.presentCount += wasPresent ? -1 : 1;
    // A new member goes to the end of the lists.
    if (before === 'unknown') this.newcomers = null;
    if (before === 'unknown' && member.name !== this.state.name) this.peerList?.push(member);
    else this.peerList = null;
    this.peerLists.clear();
    this.peerCounts.clear();
  }

  private invalidateLists(): void {
    this.newcomers = null;
    this.peerList = null;
    this.peerLists.clear();
    this.peerCounts.clear();
    this.failedList = null;
    this.dumped = null;
  }

  /** Joins the cluster under a new name. */
  begin(name: string, machine: string, address: string): void {
    this.state.name = name;
    this.apply({ type: 'alive', name, machine, address, incarnation: 1 });
  }

  /** Next member to probe: each once per round, in a new order each round. */
  nextToProbe(shuffle: (names: string[]) => void): Member | null {
    const { state } = this;
    if (state.members.roster) return this.nextInRoster();
    for (let tries = 0; tries <= 2 * state.members.changes.size + 1; tries++) {
      if (state.roundAt >= state.round.length) {
        state.round = [];
        for (const name of state.members.changes.keys()) if (name !== state.name) state.round.push(name);
        state.roundAt = 0;
        if (state.round.length === 0) return null;
        shuffle(state.round);
      }
      const member = this.member(state.round[state.roundAt++]!);
      if (member && isPresent(member)) return member;
    }
    return null;
  }

  /** Simplified: every round follows the roster's order, and each node starts at a random position in it. */
  private nextInRoster(): Member | null {
    const { state } = this;
    const positions = this.positions();
    for (let tries = 0; tries < positions; tries++) {
      state.roundAt = (state.roundAt + 1) % positions;
      const peer = this.peerAt(state.roundAt);
      if (peer) return peer;
    }
    return null;
  }

  /** Returns true if the update is known or superseded, so that `apply` would ignore it. */
  isOld(update: ClusterUpdate): boolean {
    const member = this.member(update.name);
    if (update.type === 'alive') return member !== undefined && update.incarnation <= member.incarnation;
    if (!member) return true;
    if (update.type !== 'network') {
      if (update.incarnation < member.incarnation || !isPresent(member)) return true;
      return (
        update.type === 'suspect' && member.state === 'suspect' && !this.countsAsConfirmation(update.name, update.from)
      );
    }
    for (const { network, ltime } of member.networks) if (network === update.network) return ltime >= update.ltime;
    return false;
  }

  /** Applies an update from any node. */
  apply(update: ClusterUpdate): void {
    if (update.type === 'alive') this.alive(update);
    else if (update.type === 'network') this.network(update);
    else if (update.type === 'suspect') this.suspect(update.name, update.incarnation, update.from);
    else this.dead(update.name, update.incarnation, update.from);
  }

  /** Handles a failed probe of this member. */
  probeFailed(name: string): void {
    const member = this.member(name);
    if (member) this.suspect(name, member.incarnation, this.state.name);
  }

  /** Handles a suspicion that was not refuted in time. */
  suspicionExpired(name: string, incarnation: number): void {
    const member = this.member(name);
    if (member?.state === 'suspect' && member.incarnation === incarnation)
      this.dead(name, incarnation, this.state.name);
  }

  /** Leaves gracefully. Returns the update that tells the other members. */
  leave(): ClusterUpdate {
    const { name, incarnation } = this.self;
    return { type: 'dead', name, incarnation, from: name };
  }

  /** Announces that this node joined or left a network. */
  announceNetwork(network: string, ltime: number, left: boolean): void {
    this.apply({ type: 'network', name: this.state.name, network, ltime, left });
  }

  /** Returns the full member list, for a push/pull with another node. */
  dump(): MemberTable {
    const { roster, changes } = this.state.members;
    this.dumped ??= { roster, changes: new Map(changes) };
    return this.dumped;
  }

  /** Merges another node's full member list. `state.go mergeState` */
  merge(theirs: MemberTable): void {
    for (const { name, incarnation, state, alive, networks } of membersToMerge(theirs, this.state.members)) {
      const known = this.member(name);
      // Fast path: most records are the same objects that this node holds.
      if (state === 'alive' && known?.alive === alive && known.networks === networks) continue;
      if (state === 'alive') this.alive(alive);
      else if (state === 'left') this.dead(name, incarnation, name);
      else this.suspect(name, incarnation, this.state.name);
      if (known?.networks !== networks) for (const message of networks) this.network(message);
    }
  }

  /** Returns the broadcasts for the next packet. */
  takeBroadcasts(most: number): GossipItem<ClusterUpdate>[] {
    return takeBroadcasts(this.state.queue, most).map(({ what, cause }) => ({ what: what.update, cause }));
  }

  /** Forgets members that failed or left before the given time. */
  forget(before: Micros): void {
    const { members, doubts } = this.state;
    if (before <= this.oldestDoubt) return;
    const countBefore = doubts.size;
    this.oldestDoubt = this.host.now;
    for (const [name, { since }] of doubts) {
      if (since >= before || isPresent(this.member(name)!)) {
        this.oldestDoubt = Math.min(this.oldestDoubt, since);
        continue;
      }
      forgetMember(members, name);
      doubts.delete(name);
    }
    if (doubts.size === countBefore) return;
    this.invalidateLists();
    this.byAddress = null;
  }

  // ---- applying updates

  private alive(message: AliveMessage): void {
    const { name, address, incarnation } = message;
    const known = this.member(name);
    if (known && incarnation <= known.incarnation) return;
    if (known && name === this.state.name) return this.refute(incarnation);
    if (!known && !this.namesAt(address).includes(name)) this.namesAt(address).push(name);
    const member: Member = known ? { ...known, incarnation, state: 'alive', alive: message } : firstRecord(message);
    this.become(member, known ? known.state : 'unknown', message);
    this.purgeReincarnation(member);
  }

  /**
   * A restarted daemon has a new name, so its old name is gone for good. `networkdb: nodemgmt.go purgeReincarnation`
   */
  private purgeReincarnation(born: Member): void {
    const names = this.namesAt(born.address);
    if (names.length === 1) return;
    for (const name of names) {
      const other = this.member(name);
      if (!other || name === born.name || other.state === 'left' || name === this.state.name) continue;
      this.become({ ...other, state: 'left' }, other.state, null);
    }
  }

  private namesAt(address: string): string[] {
    const { roster } = this.state.members;
    if (!this.byAddress) {
      this.byAddress = new Map();
      for (const member of changedMembers(this.state.members))
        if (!roster?.byName.has(member.name)) this.namesAt(member.address).push(member.name);
    }
    let names = this.byAddress.get(address);
    if (!names) {
      const original = roster?.byAddress.get(address);
      this.byAddress.set(address, (names = original ? [original.name] : []));
    }
    return names;
  }

  private suspect(name: string, incarnation: number, from: string): void {
    const member = this.member(name);
    if (!member || incarnation < member.incarnation) return;
    if (name === this.state.name) return this.refute(incarnation);
    const update: ClusterUpdate = { type: 'suspect', name, incarnation, from };
    if (member.state === 'suspect') return this.confirm(member, update);
    if (member.state !== 'alive') return;
    const size = this.estimatedSize();
    const least = GOSSIP.suspicionMultiplier * Math.max(1, Math.log10(Math.max(1, size))) * GOSSIP.probeInterval;
    // No confirmations are expected if there are too few nodes besides this one and the suspect to give them.
    const wanted = size - 2 < GOSSIP.suspicionMultiplier - 2 ? 0 : GOSSIP.suspicionMultiplier - 2;
    const most = least * GOSSIP.suspicionMaxMultiplier;
    this.become({ ...member, incarnation, state: 'suspect' }, 'alive', update);
    const timer = this.host.startSuspicion(wanted === 0 ? least : most, name, incarnation);
    this.state.doubts.get(name)!.suspicion = { from: [from], wanted, least, most, timer };
  }

  /**
   * Members that failed or left still count for 30 s, so a suspicion may wait for confirmations that nobody can give.
   * `state.go estNumNodes, resetNodes`
   *
   * Simplified: memberlist counts them until the end of that probe round, and also gossips to them.
   */
  private estimatedSize(): number {
    const oldest = this.host.now - GOSSIP.gossipToTheDeadTime;
    let size = this.size();
    for (const { goneAt } of this.state.doubts.values()) if (goneAt !== null && goneAt >= oldest) size++;
    return size;
  }

  private countsAsConfirmation(name: string, from: string): boolean {
    const suspicion = this.state.doubts.get(name)?.suspicion;
    return !!suspicion && suspicion.from.length <= suspicion.wanted && !suspicion.from.includes(from);
  }

  /** Another node confirms the suspicion, which shortens its timeout. `suspicion.go` */
  private confirm(member: Member, update: ClusterUpdate & { type: 'suspect' | 'dead' }): void {
    const { since, suspicion } = this.state.doubts.get(member.name)!;
    if (!suspicion || !this.countsAsConfirmation(member.name, update.from)) return;
    suspicion.from.push(update.from);
    this.queue(update, this.host.cause);
    const confirmations = suspicion.from.length - 1;
    const share = Math.log(confirmations + 1) / Math.log(suspicion.wanted + 1);
    const timeout = Math.max(suspicion.least, suspicion.most - share * (suspicion.most - suspicion.least));
    this.host.cancel(suspicion.timer);
    const elapsed = this.host.now - since;
    suspicion.timer = this.host.startSuspicion(Math.max(0, timeout - elapsed), member.name, member.incarnation);
  }

  private dead(name: string, incarnation: number, from: string): void {
    const member = this.member(name);
    if (!member || incarnation < member.incarnation || !isPresent(member)) return;
    if (name === this.state.name) return this.refute(incarnation);
    const update: ClusterUpdate = { type: 'dead', name, incarnation, from };
    this.become({ ...member, incarnation, state: name === from ? 'left' : 'failed' }, member.state, update);
  }

  /** Refutes a claim that this node is suspect or dead, by announcing a higher incarnation. */
  private refute(incarnation: number): void {
    const { self } = this;
    const { name, machine, address } = self;
    const newer = Math.max(self.incarnation, incarnation) + 1;
    const alive: AliveMessage = { type: 'alive', name, machine, address, incarnation: newer };
    this.state.members.changes.set(name, { ...self, incarnation: newer, alive });
    this.dumped = null;
    this.queue(alive, this.host.cause);
  }

  private network(message: NetworkMessage): void {
    const before = this.member(message.name);
    if (!before) return;
    const known = before.networks.find(({ network }) => network === message.network);
    if (known && known.ltime >= message.ltime) return;
    const member = recordAfter(before, message);
    this.state.members.changes.set(message.name, member);
    this.dumped = null;
    this.peerLists.delete(message.network);
    this.peerCounts.delete(message.network);
    this.queue(message, this.host.cause);
    if (known?.left !== message.left) this.host.networkChanged(member, message.network, message.left);
  }

  /** Stores the new record of a member whose previous state was `before`. */
  private become(member: Member, before: Member['state'] | 'unknown', update: ClusterUpdate | null): void {
    const { members, doubts } = this.state;
    const { name, state } = member;
    members.changes.set(name, member);
    const suspicion = doubts.get(name)?.suspicion;
    if (suspicion) this.host.cancel(suspicion.timer);
    const goneAt = isPresent(member) ? null : (doubts.get(name)?.goneAt ?? this.host.now);
    if (state === 'alive') doubts.delete(name);
    else if (before !== state) doubts.set(name, { since: this.host.now, goneAt, suspicion: null });
    this.updatePeerLists(member, before);
    const cause = before === state ? this.host.cause : this.host.stateChanged(member, before);
    if (update) this.queue(update, cause);
  }

  private queue(update: ClusterUpdate, cause: EventId): void {
    const id = update.type === 'network' ? `${update.name}/${update.network}` : update.name;
    queueBroadcast(this.state.queue, { id, hash: hashOf(id), update }, cause, this.size());
    this.host.queued();
  }
}

/** Returns true if the member is alive or only suspected. */
export function isPresent(member: Member): boolean {
  return member.state === 'alive' || member.state === 'suspect';
}
