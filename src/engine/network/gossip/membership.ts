/**
 * Who is there: SWIM failure detection as memberlist does it, for one node.
 * Sources: "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol"; `moby: vendor/github.com/
 * hashicorp/memberlist/state.go, suspicion.go`. A pure core: it changes its state and says what is to be told to everybody
 * (`queue`) and what has become of whom (`MembershipHost`); timers and messages are its caller's.
 *
 * Simplified: no awareness score (probes do not slow down on a node that is itself ill).
 */
import type { EventId, Micros } from '../../../protocol/events.ts';
import { type BroadcastQueue, emptyQueue, queueBroadcast, takeBroadcasts } from './broadcasts.ts';
import { type AliveWord, type ClusterUpdate, GOSSIP, type Member, type NetworkWord, type Told } from './messages.ts';

/** What this node alone knows of a member that is not alive. */
interface Doubt {
  since: Micros;
  /** While suspect: who said so, how long that is waited for, the timer's handle. */
  suspicion: { from: string[]; wanted: number; least: Micros; most: Micros; timer: number } | null;
}

/** Whether a member takes part in a network; undefined if it has never said so. */
export function takesPart({ networks }: Pick<Member, 'networks'>, network: string): boolean | undefined {
  for (const word of networks) if (word.network === network) return !word.left;
  return undefined;
}

/** What becomes of a member by a word of its own, by that word: all who have heard the same share the record. */
const firstRecords = new WeakMap<AliveWord, Member>();
const recordsAfter = new WeakMap<NetworkWord, { before: Member; after: Member }>();

function firstRecord(alive: AliveWord): Member {
  let record = firstRecords.get(alive);
  if (!record) {
    const { name, machine, address, incarnation } = alive;
    record = { name, machine, address, incarnation, state: 'alive', alive, networks: [] };
    firstRecords.set(alive, record);
  }
  return record;
}

function recordAfter(before: Member, word: NetworkWord): Member {
  const known = recordsAfter.get(word);
  if (known?.before === before) return known.after;
  const at = before.networks.findIndex(({ network }) => network === word.network);
  const after = { ...before, networks: at < 0 ? [...before.networks, word] : before.networks.with(at, word) };
  recordsAfter.set(word, { before, after });
  return after;
}

export interface MembershipState {
  /** This node: 12 hex digits, new with every start of the daemon. Empty until it takes part. */
  name: string;
  members: Map<string, Member>;
  /** Of members that are not alive. */
  doubts: Map<string, Doubt>;
  queue: BroadcastQueue<ClusterUpdate>;
  /** Order of the present round of probes, and how far it has come. */
  round: string[];
  roundAt: number;
}

export interface MembershipHost {
  readonly now: Micros;
  readonly cause: EventId;
  /** A member's state is another one, as this node sees it. Returns the event that says so. */
  stateChanged(member: Member, before: Member['state'] | 'unknown'): EventId;
  networkChanged(member: Member, network: string, left: boolean): void;
  /** Calls `suspicionOver(name, incarnation)` then; returns a handle. */
  startSuspicion(delay: Micros, name: string, incarnation: number): number;
  cancel(handle: number): void;
  /** There is something to tell. */
  queued(): void;
}

export function initialMembership(): MembershipState {
  return { name: '', members: new Map(), doubts: new Map(), queue: emptyQueue(), round: [], roundAt: 0 };
}

export class Membership {
  readonly state: MembershipState;
  private readonly host: MembershipHost;
  /** Who is there, as lists: made when asked for, void when somebody comes, goes or takes part in something else. */
  private peerList: Member[] | null = null;
  private readonly peerLists = new Map<string, readonly Member[]>();
  private there: number | null = null;
  private failedList: readonly Member[] | null = null;
  private dumped: readonly Member[] | null = null;
  /** Names by address: a daemon that has started anew has another one. */
  private byAddress: Map<string, string[]> | null = null;

  constructor(state: MembershipState, host: MembershipHost) {
    this.state = state;
    this.host = host;
  }

  get self(): Member {
    return this.state.members.get(this.state.name)!;
  }

  /** Members that are believed to be there, this node not counted. What they have said of networks since may be missing. */
  peers(): readonly Member[] {
    if (this.peerList) return this.peerList;
    const peers: Member[] = [];
    for (const member of this.state.members.values())
      if (member.name !== this.state.name && isThere(member)) peers.push(member);
    this.peerList = peers;
    return peers;
  }

  /** Those of them that take part in a network. */
  peersOf(network: string): readonly Member[] {
    let peers = this.peerLists.get(network);
    if (!peers) {
      const { members } = this.state;
      peers = this.peers().filter(({ name }) => takesPart(members.get(name)!, network) === true);
      this.peerLists.set(network, peers);
    }
    return peers;
  }

  /** Members believed to be there, this node counted. */
  size(): number {
    if (this.there !== null) return this.there;
    let size = 0;
    for (const member of this.state.members.values()) if (isThere(member)) size++;
    this.there = size;
    return size;
  }

  /** Members that have failed: they may be looked for. */
  failed(): readonly Member[] {
    if (this.failedList) return this.failedList;
    const failed: Member[] = [];
    for (const member of this.state.members.values()) if (member.state === 'failed') failed.push(member);
    this.failedList = failed;
    return failed;
  }

  private noteThere(member: Member, before: Member['state'] | 'unknown'): void {
    this.dumped = null;
    if (before === 'failed' || member.state === 'failed') this.failedList = null;
    const was = before === 'alive' || before === 'suspect';
    if (was === isThere(member)) return;
    if (this.there !== null) this.there += was ? -1 : 1;
    // Who is new is the last of all.
    if (before === 'unknown' && member.name !== this.state.name) this.peerList?.push(member);
    else this.peerList = null;
    this.peerLists.clear();
  }

  private listsAreVoid(): void {
    this.peerList = null;
    this.peerLists.clear();
    this.failedList = null;
    this.dumped = null;
  }

  /** Takes part from now on, under a new name. */
  begin(name: string, machine: string, address: string): void {
    this.state.name = name;
    this.apply({ type: 'alive', name, machine, address, incarnation: 1 });
  }

  /** Next member to probe: each once per round, in a new order each round. */
  nextToProbe(shuffle: (names: string[]) => void): Member | null {
    const { state } = this;
    for (let tries = 0; tries <= 2 * state.members.size + 1; tries++) {
      if (state.roundAt >= state.round.length) {
        state.round = [];
        for (const name of state.members.keys()) if (name !== state.name) state.round.push(name);
        state.roundAt = 0;
        if (state.round.length === 0) return null;
        shuffle(state.round);
      }
      const member = state.members.get(state.round[state.roundAt++]!);
      if (member && isThere(member)) return member;
    }
    return null;
  }

  /** Whether it is known, or what was told later: then `apply` would do nothing. */
  isOld(update: ClusterUpdate): boolean {
    const member = this.state.members.get(update.name);
    if (update.type === 'alive') return member !== undefined && update.incarnation <= member.incarnation;
    if (update.type !== 'network') return false;
    if (!member) return true;
    for (const { network, ltime } of member.networks) if (network === update.network) return ltime >= update.ltime;
    return false;
  }

  /** Takes up what was told, by whomever. */
  apply(update: ClusterUpdate): void {
    if (update.type === 'alive') this.alive(update);
    else if (update.type === 'network') this.network(update);
    else if (update.type === 'suspect') this.suspect(update.name, update.incarnation, update.from);
    else this.dead(update.name, update.incarnation, update.from);
  }

  /** A probe of this member came to nothing. */
  probeFailed(name: string): void {
    const member = this.state.members.get(name);
    if (member) this.suspect(name, member.incarnation, this.state.name);
  }

  /** Nobody has spoken for the suspect in time. */
  suspicionOver(name: string, incarnation: number): void {
    const member = this.state.members.get(name);
    if (member?.state === 'suspect' && member.incarnation === incarnation)
      this.dead(name, incarnation, this.state.name);
  }

  /** This node goes, in good order. Others are told with what is sent now. */
  leave(): ClusterUpdate {
    const { name, incarnation } = this.self;
    return { type: 'dead', name, incarnation, from: name };
  }

  /** This node takes part in a network, or no more. */
  announceNetwork(network: string, ltime: number, left: boolean): void {
    this.apply({ type: 'network', name: this.state.name, network, ltime, left });
  }

  /** All that is known, for another node. */
  dump(): readonly Member[] {
    this.dumped ??= [...this.state.members.values()];
    return this.dumped;
  }

  /** Takes up all that another node knows. `state.go mergeState` */
  merge(members: readonly Member[]): void {
    for (const { name, incarnation, state, alive, networks } of members) {
      const known = this.state.members.get(name);
      // Most of it is the very record that is held here.
      if (state === 'alive' && known?.alive === alive && known.networks === networks) continue;
      if (state === 'alive') this.alive(alive);
      else if (state === 'left') this.dead(name, incarnation, name);
      else this.suspect(name, incarnation, this.state.name);
      if (known?.networks !== networks) for (const word of networks) this.network(word);
    }
  }

  /** What goes with the next packet. */
  takeBroadcasts(most: number): Told<ClusterUpdate>[] {
    return takeBroadcasts(this.state.queue, most);
  }

  /** Members that have failed or left so long ago that nobody need remember them. */
  forget(before: Micros): void {
    const { members, doubts } = this.state;
    const known = members.size;
    for (const [name, { since }] of doubts) {
      if (since >= before || isThere(members.get(name)!)) continue;
      members.delete(name);
      doubts.delete(name);
    }
    if (members.size === known) return;
    this.listsAreVoid();
    this.byAddress = null;
  }

  // ---- what is told

  private alive(word: AliveWord): void {
    const { name, address, incarnation } = word;
    const known = this.state.members.get(name);
    if (known && incarnation <= known.incarnation) return;
    if (known && name === this.state.name) return this.refute(incarnation);
    if (!known) this.namesAt(address).push(name);
    const member: Member = known ? { ...known, incarnation, state: 'alive', alive: word } : firstRecord(word);
    this.become(member, known ? known.state : 'unknown', word);
    this.purgeReincarnation(member);
  }

  /** A daemon that has started anew has another name: the old one is gone for good. `networkdb: nodemgmt.go purgeReincarnation` */
  private purgeReincarnation(born: Member): void {
    const names = this.namesAt(born.address);
    if (names.length === 1) return;
    for (const name of names) {
      const other = this.state.members.get(name);
      if (!other || name === born.name || other.state === 'left' || name === this.state.name) continue;
      this.become({ ...other, state: 'left' }, other.state, null);
    }
  }

  private namesAt(address: string): string[] {
    if (!this.byAddress) {
      this.byAddress = new Map();
      for (const member of this.state.members.values()) this.namesAt(member.address).push(member.name);
    }
    let names = this.byAddress.get(address);
    if (!names) this.byAddress.set(address, (names = []));
    return names;
  }

  private suspect(name: string, incarnation: number, from: string): void {
    const member = this.state.members.get(name);
    if (!member || incarnation < member.incarnation) return;
    if (name === this.state.name) return this.refute(incarnation);
    const update: ClusterUpdate = { type: 'suspect', name, incarnation, from };
    if (member.state === 'suspect') return this.confirm(member, update);
    if (member.state !== 'alive') return;
    const size = this.size();
    const least = GOSSIP.suspicionMultiplier * Math.max(1, Math.log10(Math.max(1, size))) * GOSSIP.probeInterval;
    const wanted = size - 2 < GOSSIP.suspicionMultiplier - 2 ? 0 : GOSSIP.suspicionMultiplier - 2;
    const most = least * GOSSIP.suspicionMaxMultiplier;
    this.become({ ...member, incarnation, state: 'suspect' }, 'alive', update);
    const timer = this.host.startSuspicion(wanted === 0 ? least : most, name, incarnation);
    this.state.doubts.get(name)!.suspicion = { from: [from], wanted, least, most, timer };
  }

  /** Somebody else suspects it too: the time left shrinks. `suspicion.go` */
  private confirm(member: Member, update: ClusterUpdate & { type: 'suspect' | 'dead' }): void {
    const { since, suspicion } = this.state.doubts.get(member.name)!;
    if (!suspicion || suspicion.from.includes(update.from) || suspicion.from.length > suspicion.wanted) return;
    suspicion.from.push(update.from);
    this.queue(update, this.host.cause);
    const confirmations = suspicion.from.length - 1;
    const share = Math.log(confirmations + 1) / Math.log(suspicion.wanted + 1);
    const whole = Math.max(suspicion.least, suspicion.most - share * (suspicion.most - suspicion.least));
    this.host.cancel(suspicion.timer);
    const passed = this.host.now - since;
    suspicion.timer = this.host.startSuspicion(Math.max(0, whole - passed), member.name, member.incarnation);
  }

  private dead(name: string, incarnation: number, from: string): void {
    const member = this.state.members.get(name);
    if (!member || incarnation < member.incarnation || !isThere(member)) return;
    if (name === this.state.name) return this.refute(incarnation);
    const update: ClusterUpdate = { type: 'dead', name, incarnation, from };
    this.become({ ...member, incarnation, state: name === from ? 'left' : 'failed' }, member.state, update);
  }

  /** Others think ill of this node: it speaks up with a higher number. */
  private refute(incarnation: number): void {
    const { self } = this;
    const { name, machine, address } = self;
    const newer = Math.max(self.incarnation, incarnation) + 1;
    const alive: AliveWord = { type: 'alive', name, machine, address, incarnation: newer };
    this.state.members.set(name, { ...self, incarnation: newer, alive });
    this.dumped = null;
    this.queue(alive, this.host.cause);
  }

  private network(word: NetworkWord): void {
    const before = this.state.members.get(word.name);
    if (!before) return;
    const known = before.networks.find(({ network }) => network === word.network);
    if (known && known.ltime >= word.ltime) return;
    const member = recordAfter(before, word);
    this.state.members.set(word.name, member);
    this.dumped = null;
    this.peerLists.delete(word.network);
    this.queue(word, this.host.cause);
    if (known?.left !== word.left) this.host.networkChanged(member, word.network, word.left);
  }

  /** Takes up the new record of a member that was `before`. */
  private become(member: Member, before: Member['state'] | 'unknown', update: ClusterUpdate | null): void {
    const { members, doubts } = this.state;
    const { name, state } = member;
    members.set(name, member);
    const suspicion = doubts.get(name)?.suspicion;
    if (suspicion) this.host.cancel(suspicion.timer);
    if (state === 'alive') doubts.delete(name);
    else if (before !== state) doubts.set(name, { since: this.host.now, suspicion: null });
    this.noteThere(member, before);
    const cause = before === state ? this.host.cause : this.host.stateChanged(member, before);
    if (update) this.queue(update, cause);
  }

  private queue(update: ClusterUpdate, cause: EventId): void {
    const key = update.type === 'network' ? `${update.name}/${update.network}` : update.name;
    queueBroadcast(this.state.queue, { what: update, cause }, key, this.size());
    this.host.queued();
  }
}

/** Alive, or not proven otherwise. */
export function isThere(member: Member): boolean {
  return member.state === 'alive' || member.state === 'suspect';
}
