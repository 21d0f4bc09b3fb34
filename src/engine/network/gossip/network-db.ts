/**
 * One node's NetworkDB: membership by SWIM, and per-network tables by gossip and bulk sync, all on port 7946.
 * Source: `moby: daemon/libnetwork/networkdb/cluster.go, networkdb.go, delegate.go, event_delegate.go`.
 *
 * A node knows a change only once it has received it. Gossip ticks run only while broadcasts are queued. Probes run
 * once a second, each one packet and its ack. A failed node's rows are hidden until it returns, and the rows of a node
 * that left are removed.
 *
 * Packets carry the tag of their encryption key. A node without that key drops them.
 *
 * Nodes that share a roster (`converge.ts`) leave out a probe, packet or sync if the path is healthy in both directions
 * and the receiver would learn nothing. Any fault on the path or at the peer makes them send the real messages.
 *
 * Simplified: memberlist and NetworkDB share one set of node events.
 */

import { cached } from '../../../lib/cached.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import { channel } from '../../hardware/channel.ts';
import { faultBetween } from '../../hardware/fault-origins.ts';
import type { Envelope, Hardware, MachineHardware } from '../../hardware/hardware.ts';
import { hexId } from '../../kernel/ids.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { emptyQueue } from './broadcasts.ts';
import { addHolder, CommonKnowledge, type Holders, isHolder } from './common-knowledge.ts';
import { hashOf } from './keyed-list.ts';
import { allMembers, changedMembers } from './member-table.ts';
import { initialMembership, isInNetwork, isPresent, Membership, type MembershipState } from './membership.ts';
import {
  type EndpointRecord,
  type EntryOf,
  GOSSIP,
  type GossipKind,
  type GossipMessages,
  type Member,
  type PeerRecord,
  type Roster,
  type SharedRows,
  type TableEntry,
} from './messages.ts';
import {
  allEntries,
  changedEntries,
  contentsOf,
  dropEntry,
  emptyTable,
  entriesToMerge,
  entryOf,
  isNewer,
  isQuiet,
  isUnchanged,
  type NetworkTable,
  putEntry,
  queueEntry,
  reapEntries,
  takeRows,
  versionOf,
  withdrawEntry,
} from './tables.ts';

const PACKETS = channel({ protocol: 'udp', quiet: true, randomStream: 'gossip-wires' });
const STREAMS = channel({ quiet: true, randomStream: 'gossip-wires' });

export interface NetworkDbState {
  membership: MembershipState;
  tables: Map<string, NetworkTable>;
  /** This node's tombstones in networks it has left. If it rejoins, peers that missed the leave receive them. */
  departed: Map<string, NetworkTable>;
  /** Lamport clocks for rows, and for network joins and leaves. */
  tableClock: number;
  networkClock: number;
  /** The sequence number of the last probe, and the probe in progress. */
  seq: number;
  probe: { seq: number; target: string; timer: number } | null;
  /** Set while probes are paused (`probe-pause.ts`). `since` is the time of the first probe that was left out. */
  probePause: { since: Micros | null } | null;
  /** Indirect pings sent for other nodes, with the requester to forward the ack to. */
  forwarded: Map<number, { seq: number; asker: string }>;
  /** The offset of this node's ticks within the interval. */
  phase: Micros;
  ticking: boolean;
  reaping: boolean;
  /** Tags of the keys it can decrypt with, and of the key it encrypts with (0 if it has none yet). */
  keyring: readonly number[];
  primaryKey: number;
  /** The machine and key pairs for which a decryption failure was already reported. */
  unreadable: Set<string>;
}

/** The payload of this module's timers. */
export interface GossipTimer {
  readonly machine: string;
  readonly name?: string;
  readonly incarnation?: number;
  readonly seq?: number;
}

/** The kinds of this module's timers. */
export const GOSSIP_EVENTS = [
  'gossip.tick',
  'gossip.probe',
  'gossip.probe-timeout',
  'gossip.suspicion',
  'gossip.sync',
  'gossip.rejoin',
  'gossip.reap',
];

/** Callbacks to the node. */
export interface NetworkDbHost {
  /** Returns the managers' addresses, which are the bootstrap peers. */
  bootstrap(): readonly string[];
  /** Returns the NetworkDB of another machine, to tell whether a message to it would change anything. */
  peer(machine: string): NetworkDb;
  /** Reports that a member's record changed. */
  memberChanged?(): void;
  /** Reports that a row became visible, changed or was hidden. `old` is the previously visible row. */
  rowChanged(network: string, row: TableEntry, visible: boolean, old: TableEntry | null): void;
}

export function initialNetworkDb(): NetworkDbState {
  return {
    membership: initialMembership(),
    tables: new Map(),
    departed: new Map(),
    tableClock: 0,
    networkClock: 0,
    seq: 0,
    probe: null,
    probePause: null,
    forwarded: new Map(),
    phase: 0,
    ticking: false,
    reaping: false,
    keyring: [],
    primaryKey: 0,
    unreadable: new Set(),
  };
}

/** One for each simulation. */
const commonKnowledge = new WeakMap<Kernel, CommonKnowledge<NetworkDb>>();

export class NetworkDb {
  readonly state: NetworkDbState;
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly machine: string;
  private readonly owner: string;
  private readonly host: NetworkDbHost;
  private readonly common: CommonKnowledge<NetworkDb>;
  private readonly ownHardware: MachineHardware;
  private membership: Membership;

  constructor(kernel: Kernel, hardware: Hardware, machine: string, state: NetworkDbState, host: NetworkDbHost) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.machine = machine;
    this.owner = `${machine}/gossip`;
    this.state = state;
    this.host = host;
    this.common = cached(commonKnowledge, kernel, () => new CommonKnowledge());
    this.ownHardware = hardware.machine(machine);
    this.membership = this.makeMembership();
    this.makeKnown();
  }

  private makeMembership(): Membership {
    const { kernel } = this;
    return new Membership(this.state.membership, {
      get now(): Micros {
        return kernel.now;
      },
      get cause(): EventId {
        return kernel.cause;
      },
      stateChanged: (member, before) => this.memberChanged(member, before),
      networkChanged: (member, network, left) => this.memberNetworkChanged(member, network, left),
      startSuspicion: (delay, name, incarnation) => this.schedule(delay, 'gossip.suspicion', { name, incarnation }),
      cancel: (handle) => kernel.cancel(handle),
      queued: () => this.wake(),
    });
  }

  get isRunning(): boolean {
    return this.state.membership.name !== '';
  }

  /** This node's name among its peers: 12 hex digits. */
  get name(): string {
    return this.state.membership.name;
  }

  /** This node's record of itself. */
  get self(): Member {
    return this.membership.self;
  }

  member(name: string): Member | undefined {
    return this.membership.member(name);
  }

  members(): readonly Member[] {
    return allMembers(this.state.membership.members);
  }

  /** Adds this node's member records and rows, which are immutable, for checkpoints to share. */
  addSharedRecords(records: Set<object>): void {
    const { members } = this.state.membership;
    if (members.roster) records.add(members.roster);
    for (const member of changedMembers(members)) records.add(member);
    for (const { shared, entries } of this.state.tables.values()) {
      if (shared) records.add(shared);
      for (const row of entries.items) if (row) records.add(row);
    }
  }

  /** Returns the members that are not alive, without those whose machine is alive under a new name. */
  doubted(): Member[] {
    const { members } = this.state.membership;
    const changed = changedMembers(members);
    const alive = new Set(changed.filter(({ state }) => state === 'alive').map(({ machine }) => machine));
    return changed.filter(({ machine, address }) => {
      const original = members.roster?.byAddress.get(address);
      return !alive.has(machine) && (!original || members.changes.has(original.name));
    });
  }

  /** True if this node considers any member not alive. */
  get hasDoubts(): boolean {
    return this.state.membership.doubts.size > 0;
  }

  // ---- life cycle

  /** Joins the gossip cluster through the managers' addresses. */
  start(): void {
    if (this.isRunning) return;
    const rng = this.kernel.random('gossip');
    this.state.phase = rng.int(GOSSIP.gossipInterval);
    this.membership.begin(hexId(rng, 12), this.machine, this.ownHardware.address);
    this.bootstrap();
    this.schedule(rng.int(GOSSIP.probeInterval), 'gossip.probe', {});
    this.schedule(GOSSIP.syncInterval + rng.int(GOSSIP.probeInterval), 'gossip.sync', {});
    this.schedule(GOSSIP.rejoinInterval, 'gossip.rejoin', {});
  }

  /** Replaces the member list with a shared one that includes this node, and drops the queued announcements. */
  adoptRoster(roster: Roster): void {
    this.common.forgetHolders();
    const roundAt = this.kernel.random('gossip').int(roster.members.length);
    this.state.membership = {
      ...initialMembership(),
      name: this.name,
      members: { roster, changes: new Map() },
      roundAt,
    };
    this.membership = this.makeMembership();
    this.makeKnown();
    this.host.memberChanged?.();
  }

  /** Replaces a network's table with a shared one that includes this node's rows, and drops the queued rows. */
  adoptRows(network: string, shared: SharedRows, clock: number): void {
    this.state.tables.set(network, emptyTable(network, shared));
    this.common.forgetHolders();
    this.state.tableClock = Math.max(this.state.tableClock, clock);
  }

  /** Leaves gracefully by notifying some peers at once, which relay it. */
  leave(): void {
    if (!this.isRunning) return;
    const update = { what: this.membership.leave(), cause: this.kernel.cause };
    for (const peer of this.pickPeers(2 * GOSSIP.gossipNodes))
      this.send(peer.machine, 'gossip.updates', { updates: [update] }, 'udp');
    this.halt();
  }

  /** Discards all state, which lives only in memory, when the daemon stops. */
  halt(): void {
    this.kernel.endIncarnation(this.owner);
    if (this.roster) this.common.keys[this.membership.position] = null;
    Object.assign(this.state, initialNetworkDb());
    this.membership = this.makeMembership();
  }

  /** Sets the keyring by key tags. `primary` is the key that encrypts. */
  setKeys(keyring: readonly number[], primary: number): void {
    this.state.keyring = keyring;
    this.state.primaryKey = primary;
    this.state.unreadable.clear();
    this.makeKnown();
  }

  // ---- networks and rows of this node

  has(network: string): boolean {
    return this.state.tables.has(network);
  }

  /** Joins a network: announces that, and syncs the tables with all its members. */
  join(network: string): void {
    if (!this.isRunning || this.has(network)) return;
    this.state.tables.set(network, this.state.departed.get(network) ?? emptyTable(network));
    this.state.departed.delete(network);
    this.membership.announceNetwork(network, ++this.state.networkClock, false);
    this.bulkSync(this.peersOf(network), [network]);
  }

  /** Leaves a network. This removes the node's own rows and discards those of others. */
  leaveNetwork(network: string): void {
    const table = this.state.tables.get(network);
    if (!table) return;
    this.state.tables.delete(network);
    this.common.forgetHolders();
    this.keepTombstones(table);
    this.membership.announceNetwork(network, ++this.state.networkClock, true);
  }

  private keepTombstones(table: NetworkTable): void {
    const kept = emptyTable(table.network);
    for (const entry of allEntries(table, this.name)) {
      putEntry(
        kept,
        entry.deleted ? entry : { ...entry, ltime: ++this.state.tableClock, deleted: true },
        this.kernel.now,
      );
    }
    if (kept.entries.size === 0) return;
    this.state.departed.set(table.network, kept);
    this.reapLater();
  }

  putEndpoint(network: string, key: string, value: EndpointRecord): void {
    this.put(network, this.newRow('endpoint_table', key, value));
  }

  putPeer(network: string, key: string, value: PeerRecord): void {
    this.put(network, this.newRow('overlay_peer_table', key, value));
  }

  /** Deletes a row that this node owns. */
  remove(network: string, name: TableEntry['table'], key: string): void {
    const table = this.state.tables.get(network);
    const known = table && entryOf(table, `${name}/${key}`);
    if (known && !known.deleted) this.put(network, { ...known, ltime: ++this.state.tableClock, deleted: true });
  }

  private newRow<Table extends string, Value>(table: Table, key: string, value: Value): EntryOf<Table, Value> {
    const id = `${table}/${key}`;
    return {
      table,
      key,
      id,
      hash: hashOf(id),
      node: this.name,
      ltime: ++this.state.tableClock,
      deleted: false,
      value,
    };
  }

  private put(network: string, entry: TableEntry): void {
    const table = this.state.tables.get(network);
    if (!table) return;
    this.applyEntry(table, entry);
    queueEntry(table, entry, this.kernel.cause, true, this.membership.peerCount(network));
    this.wake();
  }

  /** Returns the visible rows of a network, or those of one owner. */
  rows(network: string, owner?: string): TableEntry[] {
    const table = this.state.tables.get(network);
    return table ? allEntries(table, owner).filter((entry) => this.isVisible(network, entry)) : [];
  }

  /** Returns the visible rows that are not the shared table's own. */
  changedRows(network: string): TableEntry[] {
    const table = this.state.tables.get(network);
    return table ? changedEntries(table).filter((entry) => this.isVisible(network, entry)) : [];
  }

  /** Returns the shared table's peer at this address, if its row is unchanged and visible. */
  sharedPeer(network: string, address: string): PeerRecord | undefined {
    const table = this.state.tables.get(network);
    const row = table?.shared?.peers.get(address);
    return row && isUnchanged(table!, row) && this.isVisible(network, row) ? row.value : undefined;
  }

  /** Returns the present members of a network, excluding this node. */
  peersOf(network: string): readonly Member[] {
    return this.membership.peersOf(network);
  }

  private isVisible(network: string, entry: TableEntry): boolean {
    if (entry.deleted) return false;
    const owner = this.member(entry.node);
    return owner !== undefined && isPresent(owner) && isInNetwork(owner, network) !== false;
  }

  /** Stores a row if it is newer, and notifies the node of visible changes. Returns true if it was newer. */
  private applyEntry(table: NetworkTable, entry: TableEntry): boolean {
    const known = versionOf(table, entry);
    if (known && known.ltime >= entry.ltime) return false;
    const owner = this.member(entry.node);
    if (owner && (owner.state === 'left' || isInNetwork(owner, table.network) === false)) return false;
    const seen = known && this.isVisible(table.network, known) ? known : null;
    putEntry(table, entry, this.kernel.now, known);
    if (this.roster) addHolder(this.common.holdersOf(entry), this.membership.position);
    this.state.tableClock = Math.max(this.state.tableClock, entry.ltime);
    if (entry.deleted) this.reapLater();
    const visible = this.isVisible(table.network, entry);
    if (visible || seen) this.host.rowChanged(table.network, entry, visible, seen);
    return true;
  }

  // ---- members

  private memberChanged(member: Member, before: Member['state'] | 'unknown'): EventId {
    this.host.memberChanged?.();
    const isMissed = member.state === 'suspect' || member.state === 'failed';
    const fault = isMissed && faultBetween(this.hardware, member.machine, this.machine, 'gossip');
    const event = this.kernel.emit(
      `gossip.member.${member.state}`,
      this.machine,
      [`machine:${this.machine}`, `machine:${member.machine}`],
      { name: member.name, machine: member.machine, before, ...(fault && { fault }) },
    );
    const was = before === 'alive' || before === 'suspect';
    if (member.name === this.name || (was && isPresent(member))) return event;
    this.kernel.because(event, () => {
      for (const table of this.state.tables.values()) this.ownerChanged(table, member, was);
    });
    return event;
  }

  /**
   * Hides or restores a node's rows when it fails or returns.
   *
   * Simplified: Docker deletes them, and may need a push/pull and a bulk sync, up to a minute, to learn them again.
   */
  private ownerChanged(table: NetworkTable, member: Member, was: boolean): void {
    for (const entry of allEntries(table, member.name)) {
      if (entry.deleted) continue;
      if (member.state === 'left') {
        dropEntry(table, entry);
        this.common.forgetHolders();
      }
      if (isInNetwork(member, table.network) === false) continue;
      if (was) this.host.rowChanged(table.network, entry, false, entry);
      else if (isPresent(member)) this.host.rowChanged(table.network, entry, true, null);
    }
  }

  private memberNetworkChanged(member: Member, network: string, left: boolean): void {
    const table = this.state.tables.get(network);
    if (!left || !table || member.name === this.name) return;
    for (const entry of allEntries(table, member.name)) {
      if (entry.deleted) continue;
      withdrawEntry(table, entry, this.kernel.now);
      this.reapLater();
      if (isPresent(member)) this.host.rowChanged(network, entry, false, entry);
    }
  }

  private bootstrap(): void {
    const own = this.ownHardware.address;
    for (const address of this.host.bootstrap()) {
      const other = address === own ? undefined : this.hardware.machineAt(address, this.machine);
      if (other) this.pushPull(other.name, true);
    }
  }

  // ---- ticks

  /** Handles one of this module's timers. */
  event(kind: string, data: GossipTimer): void {
    switch (kind) {
      case 'gossip.tick':
        return this.tick();
      case 'gossip.probe':
        return this.probe();
      case 'gossip.probe-timeout':
        return this.probeTimedOut(data.seq!);
      case 'gossip.suspicion':
        return this.membership.suspicionExpired(data.name!, data.incarnation!);
      case 'gossip.sync':
        return this.sync();
      case 'gossip.rejoin':
        return this.rejoin();
      case 'gossip.reap':
        return this.reap();
    }
  }

  /** Schedules the next gossip tick, because a broadcast is queued. */
  private wake(): void {
    if (this.state.ticking || !this.isRunning) return;
    this.state.ticking = true;
    const { gossipInterval } = GOSSIP;
    const past = (this.kernel.now + gossipInterval - this.state.phase) % gossipInterval;
    this.schedule(gossipInterval - past, 'gossip.tick', {});
  }

  private tick(): void {
    this.state.ticking = false;
    if (this.membership.peerCount() === 0) {
      // There are no peers to send to. A node that joins later gets everything by sync.
      this.state.membership.queue = emptyQueue();
    }
    for (const peer of this.pickPeers(GOSSIP.gossipNodes)) {
      if (this.hasNoBroadcasts) break;
      const updates = this.membership.takeBroadcasts(GOSSIP.updatesPerPacket);
      if (!this.healthyPeer(peer, 'udp')?.knowsUpdates(updates))
        this.send(peer.machine, 'gossip.updates', { updates }, 'udp');
    }
    let busy = this.state.membership.queue.size > 0;
    for (const table of this.state.tables.values()) {
      if (isQuiet(table)) continue;
      const chosen = this.pickPeers(GOSSIP.gossipNodes, table.network);
      const entries = takeRows(table);
      const holders = this.roster ? entries.map(({ what }) => this.common.holdersOf(what)) : [];
      for (const peer of chosen)
        if (!this.isNeedless(peer, table.network, entries, holders))
          this.send(peer.machine, 'gossip.table', { network: table.network, from: this.name, entries }, 'udp');
      busy ||= !isQuiet(table);
    }
    if (busy) this.wake();
  }

  private probe(): void {
    if (this.state.probePause) {
      this.state.probePause.since = this.kernel.now;
      return;
    }
    this.schedule(GOSSIP.probeInterval, 'gossip.probe', {});
    const { probe } = this.state;
    if (probe) {
      this.state.probe = null;
      this.membership.probeFailed(probe.target);
    }
    this.reconnect();
    const member = this.membership.nextToProbe((names) => this.shuffle(names));
    if (!member || (this.hasNoBroadcasts && this.healthyPeer(member, 'udp')?.hasNoBroadcasts)) return;
    const seq = ++this.state.seq;
    const timer = this.schedule(GOSSIP.probeTimeout, 'gossip.probe-timeout', { seq });
    this.state.probe = { seq, target: member.name, timer };
    this.ping(member, seq, 'udp');
  }

  private ping(member: Member, seq: number, protocol: 'tcp' | 'udp'): void {
    const updates = this.membership.takeBroadcasts(GOSSIP.updatesPerPacket);
    // A suspect is sent the suspicion, so that it can refute it.
    if (member.state === 'suspect')
      updates.push({
        what: { type: 'suspect', name: member.name, incarnation: member.incarnation, from: this.name },
        cause: this.kernel.cause,
      });
    this.send(member.machine, 'gossip.ping', { seq, target: member.name, updates }, protocol);
  }

  /** Falls back to indirect pings and TCP after a probe times out. */
  private probeTimedOut(seq: number): void {
    const { probe } = this.state;
    if (probe?.seq !== seq) return;
    const target = this.member(probe.target);
    if (!target) return;
    for (const peer of this.pickPeers(GOSSIP.indirectProbes, undefined, target.name))
      this.send(peer.machine, 'gossip.ping-req', { seq, target: target.name }, 'udp');
    this.ping(target, seq, 'tcp');
  }

  /** Tries to reconnect to one failed node each second. `cluster.go reconnectNode` */
  private reconnect(): void {
    const failed = this.membership.failed();
    if (failed.length === 0) return;
    this.membership.forget(this.kernel.now - GOSSIP.reapNode);
    const { machine } = this.pick(failed, 1)[0]!;
    if (this.roster && this.hardware.blocked(this.machine, machine, GOSSIP_PORT, 'tcp')) return;
    this.pushPull(machine, true);
  }

  /**
   * Every 30 s, syncs the member list with a random peer, and each network's tables with a random peer in that network.
   */
  private sync(): void {
    const size = this.membership.size();
    const scale = size > 32 ? Math.ceil(Math.log2(size) - 5) + 1 : 1;
    this.schedule(GOSSIP.syncInterval, 'gossip.sync', {});
    const [peer] = this.pickPeers(1);
    if (peer && this.kernel.random('gossip').int(scale) === 0) this.pushPull(peer.machine, false);
    const left = new Set(this.state.tables.keys());
    for (const network of this.state.tables.keys()) {
      if (!left.has(network)) continue;
      const [chosen] = this.pickPeers(1, network);
      if (!chosen) continue;
      const current = this.member(chosen.name)!;
      const common = [...left].filter((id) => isInNetwork(current, id) === true);
      for (const id of common) left.delete(id);
      if (!this.healthyPeer(chosen, 'tcp')?.hasTablesOf(this, common)) this.bulkSync([chosen], common);
    }
  }

  /** Every minute, rejoins through the managers if none of them is a member. */
  private rejoin(): void {
    this.schedule(GOSSIP.rejoinInterval, 'gossip.rejoin', {});
    const addresses = new Set(this.host.bootstrap());
    const own = this.ownHardware.address;
    if ([...addresses].every((address) => address === own)) return;
    for (const address of addresses) if (this.membership.hasPeerAt(address)) return;
    this.bootstrap();
  }

  private reapLater(): void {
    if (this.state.reaping) return;
    this.state.reaping = true;
    this.schedule(GOSSIP.reapEntry, 'gossip.reap', {});
  }

  private reap(): void {
    this.state.reaping = false;
    this.common.forgetHolders();
    for (const [network, table] of [...this.state.departed]) {
      if (reapEntries(table, this.kernel.now)) this.reapLater();
      else this.state.departed.delete(network);
    }
    for (const table of this.state.tables.values()) if (reapEntries(table, this.kernel.now)) this.reapLater();
  }

  // ---- messages

  receive(envelope: Envelope): void {
    if (!this.isRunning || !this.canRead(envelope)) return;
    switch (envelope.kind as GossipKind) {
      case 'gossip.ping':
        return this.handlePing(envelope);
      case 'gossip.ack':
        return this.handleAck(envelope.payload as GossipMessages['gossip.ack']);
      case 'gossip.ping-req':
        return this.handlePingRequest(envelope);
      case 'gossip.updates':
        return this.handleUpdates((envelope.payload as GossipMessages['gossip.updates']).updates);
      case 'gossip.table':
        return this.handleTable(envelope.payload as GossipMessages['gossip.table']);
      case 'gossip.push-pull':
        return this.mergeMembers(envelope);
      case 'gossip.bulk-sync':
        return this.handleBulkSync(envelope);
    }
  }

  /** `memberlist: security.go decryptPayload`: "No installed keys could decrypt the message". */
  private canRead({ from, payload }: Envelope): boolean {
    const { key } = payload as { key?: number };
    const { keyring, unreadable } = this.state;
    if (key === undefined || this.canDecrypt(key)) return true;
    if (!unreadable.has(`${from} ${key}`)) {
      unreadable.add(`${from} ${key}`);
      const objects: `machine:${string}`[] = [`machine:${this.machine}`, `machine:${from}`];
      this.kernel.emit('gossip.unreadable', this.machine, objects, { from, key, keyring });
    }
    return false;
  }

  private canDecrypt(key: number): boolean {
    const { keyring } = this.state;
    return key === 0 || keyring.length === 0 || keyring.includes(key);
  }

  private handlePing(envelope: Envelope): void {
    const { seq, target, updates } = envelope.payload as GossipMessages['gossip.ping'];
    // The ping was meant for an earlier incarnation of this daemon.
    if (target !== this.name) return;
    this.handleUpdates(updates);
    const { from, protocol } = envelope;
    // Simplified: memberlist adds broadcasts only to UDP packets. Here TCP pings and acks carry them too, but an ack must
    // not take them past a firewall: the node behind it would refute every suspicion.
    const isFiltered =
      protocol === 'tcp' && this.hardware.blocked(this.machine, from, GOSSIP_PORT, 'udp')?.code === 'port-closed';
    const reply = isFiltered ? [] : this.membership.takeBroadcasts(GOSSIP.updatesPerPacket);
    this.send(from, 'gossip.ack', { seq, updates: reply }, protocol === 'tcp' ? 'tcp-reply' : 'udp');
  }

  private handleAck({ seq, updates }: GossipMessages['gossip.ack']): void {
    this.handleUpdates(updates);
    const { probe, forwarded } = this.state;
    const asked = forwarded.get(seq);
    if (asked) {
      forwarded.delete(seq);
      this.send(asked.asker, 'gossip.ack', { seq: asked.seq, updates: [] }, 'udp');
    }
    if (probe?.seq !== seq) return;
    this.kernel.cancel(probe.timer);
    this.state.probe = null;
  }

  private handlePingRequest(envelope: Envelope): void {
    const { seq, target } = envelope.payload as GossipMessages['gossip.ping-req'];
    const member = this.member(target);
    if (!member) return;
    const own = ++this.state.seq;
    const { forwarded } = this.state;
    forwarded.set(own, { seq, asker: envelope.from });
    if (forwarded.size > 64) forwarded.delete(forwarded.keys().next().value!);
    this.ping(member, own, 'udp');
  }

  private handleUpdates(updates: GossipMessages['gossip.updates']['updates']): void {
    for (const { what, cause } of updates)
      if (!this.membership.isOld(what)) this.kernel.because(cause, () => this.membership.apply(what));
  }

  private handleTable({ network, entries }: GossipMessages['gossip.table']): void {
    const table = this.state.tables.get(network);
    if (!table) return;
    // Most rows are already known, because each is sent several times to many nodes.
    for (const { what, cause } of entries)
      if (!this.holds(what) && isNewer(table, what)) this.kernel.because(cause, () => this.applyAndRelay(table, what));
  }

  private applyAndRelay(table: NetworkTable, entry: TableEntry): void {
    if (entry.node === this.name || !this.applyEntry(table, entry)) return;
    queueEntry(table, entry, this.kernel.cause, false, this.membership.peerCount(table.network));
    this.wake();
  }

  private pushPull(machine: string, join: boolean): void {
    this.send(
      machine,
      'gossip.push-pull',
      { from: this.name, join, answer: false, members: this.membership.dump() },
      'tcp',
    );
  }

  private mergeMembers(envelope: Envelope): void {
    const { from, join, answer, members } = envelope.payload as GossipMessages['gossip.push-pull'];
    this.membership.merge(members);
    if (!answer) {
      const dump = this.membership.dump();
      this.send(envelope.from, 'gossip.push-pull', { from: this.name, join, answer: true, members: dump }, 'tcp-reply');
    } else if (join) {
      const peer = this.member(from);
      // Simplified: in Docker, memberlist joins before any network does. Here the first peer that responds triggers the
      // table sync.
      if (peer) this.syncAll();
    }
  }

  /** Syncs the tables of each joined network with all its members. */
  private syncAll(): void {
    const wanted = new Map<string, { peer: Member; networks: string[] }>();
    for (const network of this.state.tables.keys())
      for (const peer of this.pickPeers(GOSSIP.gossipNodes, network)) {
        const networks = wanted.get(peer.name)?.networks ?? [];
        wanted.set(peer.name, { peer, networks: [...networks, network] });
      }
    for (const { peer, networks } of wanted.values()) this.bulkSync([peer], networks);
  }

  private bulkSync(peers: readonly Member[], networks: readonly string[]): void {
    if (networks.length === 0) return;
    for (const peer of peers)
      this.send(
        peer.machine,
        'gossip.bulk-sync',
        { from: this.name, answer: false, networks: this.contents(networks) },
        'tcp',
      );
  }

  private contents(networks: readonly string[]): GossipMessages['gossip.bulk-sync']['networks'] {
    return networks
      .map((network) => this.state.tables.get(network))
      .filter((table) => table !== undefined)
      .map(contentsOf);
  }

  private handleBulkSync(envelope: Envelope): void {
    const { answer, networks } = envelope.payload as GossipMessages['gossip.bulk-sync'];
    if (!answer) {
      const contents = this.contents(networks.map(({ network }) => network));
      // The answer opens a connection of its own. `cluster.go bulkSyncNode`
      this.send(envelope.from, 'gossip.bulk-sync', { from: this.name, answer: true, networks: contents }, 'tcp');
    }
    for (const theirs of networks) {
      const table = this.state.tables.get(theirs.network);
      // Equal digests mean equal tables.
      if (!table || table.digest === theirs.digest) continue;
      for (const entry of entriesToMerge(theirs, table)) this.applyAndRelay(table, entry);
    }
  }

  // ---- messages that would change nothing

  get roster(): Roster | null {
    return this.state.membership.members.roster;
  }

  /** Stops the probe timer when it next fires. */
  pauseProbes(): void {
    this.state.probePause = { since: null };
  }

  /** Restarts the probe timer at the time and position that it would have reached. */
  resumeProbes(): void {
    const since = this.state.probePause?.since ?? null;
    this.state.probePause = null;
    if (since === null) return;
    const { probeInterval } = GOSSIP;
    const missed = Math.floor((this.kernel.now - since) / probeInterval) + 1;
    this.state.membership.roundAt += missed;
    this.kernel.because(0, () => this.schedule(since + missed * probeInterval - this.kernel.now, 'gossip.probe', {}));
  }

  /** True if this node has nothing to send or await, and reaches `other` with the same key. */
  isIdleLike(other: NetworkDb): boolean {
    const { probe, primaryKey } = this.state;
    return (
      probe === null &&
      this.hasNoBroadcasts &&
      primaryKey === other.state.primaryKey &&
      this.canDecrypt(primaryKey) &&
      this.hardware.isHealthyPath(this.ownHardware, other.ownHardware, GOSSIP_PORT, 'udp') &&
      !this.kernel.isFrozen(this.machine)
    );
  }

  /**
   * True if this node has no member left to suspect, clear or reconnect to. `names` and `machines` are those of the
   * running nodes, and `gone` are the roster's other members.
   */
  agreesWith(names: ReadonlySet<string>, machines: ReadonlySet<string>, gone: readonly Member[]): boolean {
    const { members } = this.state.membership;
    if (members.roster && !gone.every(({ name }) => members.changes.has(name))) return false;
    return changedMembers(members).every(({ name, machine, state }) =>
      state === 'alive' ? names.has(name) : state === 'left' || (state === 'failed' && !machines.has(machine)),
    );
  }

  /**
   * Returns a member's NetworkDB if a message to it and the reply are certain to arrive at once and be understood.
   * Returns null otherwise, and always without a roster.
   */
  private healthyPeer({ machine, name, position }: Member, protocol: 'tcp' | 'udp'): NetworkDb | null {
    const own = this.membership.position;
    if (own < 0) return null;
    const { nodes, machines, keys } = this.common;
    const hasSameKey = position >= 0 && keys[own] !== null && keys[own] === keys[position];
    const theirs = hasSameKey ? machines[position]! : this.hardware.machine(machine);
    if (!this.hardware.isHealthyPath(this.ownHardware, theirs, GOSSIP_PORT, protocol)) return null;
    if (hasSameKey) return nodes[position]!;
    const peer = this.host.peer(machine);
    const understands = peer.canDecrypt(this.state.primaryKey) && this.canDecrypt(peer.state.primaryKey);
    return understands && peer.name === name ? peer : null;
  }

  private makeKnown(): void {
    const { position } = this.membership;
    if (position < 0) return;
    const { primaryKey } = this.state;
    this.common.nodes[position] = this;
    this.common.machines[position] = this.ownHardware;
    this.common.keys[position] = this.canDecrypt(primaryKey) ? primaryKey : null;
  }

  private get hasNoBroadcasts(): boolean {
    return this.state.membership.queue.size === 0;
  }

  private knowsUpdates(updates: GossipMessages['gossip.updates']['updates']): boolean {
    return updates.every(({ what }) => this.membership.isOld(what));
  }

  /** True if a packet of rows would reach a member and tell it nothing. `holders` are those of each row. */
  private isNeedless(
    member: Member,
    network: string,
    rows: GossipMessages['gossip.table']['entries'],
    holders: readonly Holders[],
  ): boolean {
    const peer = this.healthyPeer(member, 'udp');
    if (!peer) return false;
    const { position } = member;
    for (let i = 0; i < rows.length; i++) {
      if (position >= 0 && isHolder(holders[i]!, position)) continue;
      const table = peer.state.tables.get(network);
      if (!table) return true;
      if (isNewer(table, rows[i]!.what)) return false;
      if (position >= 0) addHolder(holders[i]!, position);
    }
    return true;
  }

  /** True if this node is known to have the row, without a look at its table. */
  private holds(row: TableEntry): boolean {
    const { position } = this.membership;
    return position >= 0 && isHolder(this.common.holdersOf(row), position);
  }

  private hasTablesOf(other: NetworkDb, networks: readonly string[]): boolean {
    return networks.every((id) => this.state.tables.get(id)?.digest === other.state.tables.get(id)?.digest);
  }

  // ---- internals

  /**
   * Takes ownership of `payload` and writes the key tag into it, because a copy would cost more than the rest of the
   * send. A `tcp-reply` returns on the caller's connection, which a rule for port 7946 does not match.
   */
  private send<K extends GossipKind>(
    to: string,
    kind: K,
    payload: GossipMessages[K] & { key?: number },
    transport: 'tcp' | 'tcp-reply' | 'udp',
  ): void {
    if (this.state.primaryKey !== 0) payload.key = this.state.primaryKey;
    this.hardware.send(transport === 'udp' ? PACKETS : STREAMS, {
      from: this.machine,
      to,
      port: transport === 'tcp-reply' ? 0 : GOSSIP_PORT,
      kind,
      payload,
    });
  }

  /** Picks `count` random peers, from one network or from all. */
  private pickPeers(count: number, network?: string, except?: string): Member[] {
    const drawn = this.roster && this.membership.drawPeers(count, this.kernel.random('gossip'), network, except);
    if (drawn) return drawn;
    const peers = network === undefined ? this.membership.peers() : this.peersOf(network);
    return this.pick(except === undefined ? peers : peers.filter(({ name }) => name !== except), count);
  }

  /** Picks `count` random members. */
  private pick(members: readonly Member[], count: number): Member[] {
    if (members.length <= count) return [...members];
    const rng = this.kernel.random('gossip');
    if (count === 1) return [members[rng.int(members.length)]!];
    // A partial Fisher-Yates shuffle that stores only the swapped entries.
    const moved = new Map<number, Member>();
    const chosen: Member[] = [];
    for (let i = 0; i < count; i++) {
      const j = i + rng.int(members.length - i);
      chosen.push(moved.get(j) ?? members[j]!);
      moved.set(j, moved.get(i) ?? members[i]!);
    }
    return chosen;
  }

  private shuffle(names: string[]): void {
    const rng = this.kernel.random('gossip');
    for (let i = names.length - 1; i > 0; i--) {
      const j = rng.int(i + 1);
      [names[i], names[j]] = [names[j]!, names[i]!];
    }
  }

  private schedule(delay: Micros, kind: string, { name, incarnation, seq }: Omit<GossipTimer, 'machine'>): number {
    return this.kernel.schedule(delay, kind, this.owner, { machine: this.machine, name, incarnation, seq });
  }
}
