/**
 * One node's NetworkDB: membership by SWIM, and per-network tables by gossip and bulk sync, all on port 7946.
 * Source: `moby: daemon/libnetwork/networkdb/cluster.go, networkdb.go, delegate.go, event_delegate.go`.
 *
 * A node knows a change only once it has received it. This class holds the state, offers the node its networks and
 * rows, and hands timers and messages to the three protocols: `probes.ts`, `dissemination.ts` and `sync.ts`.
 *
 * Simplified: memberlist and NetworkDB share one set of node events.
 */

import { cached } from '../../../lib/cached.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import { faultBetween } from '../../hardware/fault-origins.ts';
import type { Envelope, Hardware, MachineHardware } from '../../hardware/hardware.ts';
import { hexId } from '../../kernel/ids.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { CommonKnowledge } from './common-knowledge.ts';
import { handleTable, handleUpdates, tick, wake } from './dissemination.ts';
import { hashOf } from './keyed-list.ts';
import { allMembers, changedMembers } from './member-table.ts';
import { initialMembership, isPresent, Membership, type MembershipState } from './membership.ts';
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
import { makeKnown } from './needless-messages.ts';
import { handleAck, handlePing, handlePingRequest, probeNext, probeTimedOut } from './probes.ts';
import { pickPeers } from './random-peers.ts';
import { applyEntry, isVisible, keepTombstones, memberNetworkChanged, ownerChanged, reap } from './row-life-cycle.ts';
import { bootstrap, bulkSync, handleBulkSync, mergeMembers, rejoin, sync } from './sync.ts';
import {
  allEntries,
  changedEntries,
  emptyTable,
  entryOf,
  isUnchanged,
  type NetworkTable,
  queueEntry,
} from './tables.ts';
import { canRead, send } from './transport.ts';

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

/** The payload of NetworkDB's timers. */
export interface GossipTimer {
  readonly machine: string;
  readonly name?: string;
  readonly incarnation?: number;
  readonly seq?: number;
}

/** The kinds of NetworkDB's timers. */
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
  readonly kernel: Kernel;
  readonly hardware: Hardware;
  readonly machine: string;
  private readonly owner: string;
  readonly host: NetworkDbHost;
  readonly common: CommonKnowledge<NetworkDb>;
  readonly ownHardware: MachineHardware;
  membership: Membership;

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
    makeKnown(this);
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
      networkChanged: (member, network, left) => memberNetworkChanged(this, member, network, left),
      startSuspicion: (delay, name, incarnation) => this.schedule(delay, 'gossip.suspicion', { name, incarnation }),
      cancel: (handle) => kernel.cancel(handle),
      queued: () => wake(this),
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

  get roster(): Roster | null {
    return this.state.membership.members.roster;
  }

  get hasNoBroadcasts(): boolean {
    return this.state.membership.queue.size === 0;
  }

  // ---- life cycle

  /** Joins the gossip cluster through the managers' addresses. */
  start(): void {
    if (this.isRunning) return;
    const rng = this.kernel.random('gossip');
    this.state.phase = rng.int(GOSSIP.gossipInterval);
    this.membership.begin(hexId(rng, 12), this.machine, this.ownHardware.address);
    bootstrap(this);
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
    makeKnown(this);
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
    for (const peer of pickPeers(this, 2 * GOSSIP.gossipNodes))
      send(this, peer.machine, 'gossip.updates', { updates: [update] }, 'udp');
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
    makeKnown(this);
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
    bulkSync(this, this.peersOf(network), [network]);
  }

  /** Leaves a network. This removes the node's own rows and discards those of others. */
  leaveNetwork(network: string): void {
    const table = this.state.tables.get(network);
    if (!table) return;
    this.state.tables.delete(network);
    this.common.forgetHolders();
    keepTombstones(this, table);
    this.membership.announceNetwork(network, ++this.state.networkClock, true);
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
    applyEntry(this, table, entry);
    queueEntry(table, entry, this.kernel.cause, true, this.membership.peerCount(network));
    wake(this);
  }

  /** Returns the visible rows of a network, or those of one owner. */
  rows(network: string, owner?: string): TableEntry[] {
    const table = this.state.tables.get(network);
    return table ? allEntries(table, owner).filter((entry) => isVisible(this, network, entry)) : [];
  }

  /** Returns the visible rows that are not the shared table's own. */
  changedRows(network: string): TableEntry[] {
    const table = this.state.tables.get(network);
    return table ? changedEntries(table).filter((entry) => isVisible(this, network, entry)) : [];
  }

  /** Returns the shared table's peer at this address, if its row is unchanged and visible. */
  sharedPeer(network: string, address: string): PeerRecord | undefined {
    const table = this.state.tables.get(network);
    const row = table?.shared?.peers.get(address);
    return row && isUnchanged(table!, row) && isVisible(this, network, row) ? row.value : undefined;
  }

  /** Returns the present members of a network, excluding this node. */
  peersOf(network: string): readonly Member[] {
    return this.membership.peersOf(network);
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
      for (const table of this.state.tables.values()) ownerChanged(this, table, member, was);
    });
    return event;
  }

  // ---- timers and messages

  schedule(delay: Micros, kind: string, { name, incarnation, seq }: Omit<GossipTimer, 'machine'>): number {
    return this.kernel.schedule(delay, kind, this.owner, { machine: this.machine, name, incarnation, seq });
  }

  /** Handles one of NetworkDB's timers. */
  event(kind: string, data: GossipTimer): void {
    switch (kind) {
      case 'gossip.tick':
        return tick(this);
      case 'gossip.probe':
        return probeNext(this);
      case 'gossip.probe-timeout':
        return probeTimedOut(this, data.seq!);
      case 'gossip.suspicion':
        return this.membership.suspicionExpired(data.name!, data.incarnation!);
      case 'gossip.sync':
        return sync(this);
      case 'gossip.rejoin':
        return rejoin(this);
      case 'gossip.reap':
        return reap(this);
    }
  }

  receive(envelope: Envelope): void {
    if (!this.isRunning || !canRead(this, envelope)) return;
    switch (envelope.kind as GossipKind) {
      case 'gossip.ping':
        return handlePing(this, envelope);
      case 'gossip.ack':
        return handleAck(this, envelope.payload as GossipMessages['gossip.ack']);
      case 'gossip.ping-req':
        return handlePingRequest(this, envelope);
      case 'gossip.updates':
        return handleUpdates(this, (envelope.payload as GossipMessages['gossip.updates']).updates);
      case 'gossip.table':
        return handleTable(this, envelope.payload as GossipMessages['gossip.table']);
      case 'gossip.push-pull':
        return mergeMembers(this, envelope);
      case 'gossip.bulk-sync':
        return handleBulkSync(this, envelope);
    }
  }
}
