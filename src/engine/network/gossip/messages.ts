/**
 * The messages on port 7946: membership (SWIM, as in memberlist) and per-network tables (NetworkDB).
 * Sources: `moby: daemon/libnetwork/networkdb/networkdb.proto`, `vendor/github.com/hashicorp/memberlist/net.go`.
 * Payloads are immutable and shared between machines.
 */
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { PublishedPort } from '../../../protocol/network-view.ts';
import type { Keyed, KeyedList } from './keyed-list.ts';

/** `endpoint_table`: one endpoint of a service's task, or of a container with a name. Key: endpoint id. */
export interface EndpointRecord {
  readonly name: string;
  readonly serviceName: string;
  /** Empty for standalone containers. */
  readonly serviceId: string;
  /** Empty with dnsrr. */
  readonly virtualIp: string;
  readonly endpointIp: string;
  readonly ingressPorts: readonly PublishedPort[];
  readonly aliases: readonly string[];
  readonly taskAliases: readonly string[];
  readonly serviceDisabled: boolean;
  /** Not in the real record. Snapshots and explanations use it. */
  readonly container: string;
  readonly task: string | null;
}

/** `overlay_peer_table`: the machine that hosts an overlay address. Key: endpoint id. */
export interface PeerRecord {
  /** With prefix length. */
  readonly endpointIp: string;
  readonly endpointMac: string;
  readonly tunnelEndpointIp: string;
}

/** A row of the table with this name. */
export interface EntryOf<Table extends string, Value> extends Keyed {
  readonly table: Table;
  readonly key: string;
  /** Table and key in one: `endpoint_table/KEY`. */
  readonly id: string;
  /** Name of the node that owns it: only the owner changes it. */
  readonly node: string;
  /** Lamport time: the newer one wins. */
  readonly ltime: number;
  readonly deleted: boolean;
  readonly value: Value;
}
export type EndpointEntry = EntryOf<'endpoint_table', EndpointRecord>;
export type PeerEntry = EntryOf<'overlay_peer_table', PeerRecord>;
/** One row of a network's tables, deleted ones (tombstones) included. */
export type TableEntry = EndpointEntry | PeerEntry;

/** A node's announcement that it is alive. The higher incarnation wins. */
export interface AliveMessage {
  readonly type: 'alive';
  readonly name: string;
  readonly machine: string;
  readonly address: string;
  readonly incarnation: number;
}

/** A node has joined or left a network. */
export interface NetworkMessage {
  readonly type: 'network';
  readonly name: string;
  readonly network: string;
  readonly ltime: number;
  readonly left: boolean;
}

/** A membership change, which is broadcast to all nodes. */
export type ClusterUpdate =
  | AliveMessage
  | { readonly type: 'suspect' | 'dead'; readonly name: string; readonly incarnation: number; readonly from: string }
  | NetworkMessage;

/** A piece of gossip, with the event through which the sender learned it. */
export interface GossipItem<T> {
  readonly what: T;
  readonly cause: EventId;
}

/**
 * A node's record of a member. Records are immutable so that nodes can share them: with a thousand nodes, each one
 * knows a thousand members.
 */
export interface Member {
  readonly name: string;
  readonly machine: string;
  readonly address: string;
  readonly incarnation: number;
  readonly state: 'alive' | 'suspect' | 'failed' | 'left';
  /** Its position in the roster, or -1. */
  readonly position: number;
  /** Its latest alive message. */
  readonly alive: AliveMessage;
  /** Its latest join or leave message for each network, with the Lamport time. */
  readonly networks: readonly NetworkMessage[];
}

/** An immutable list of alive members that many nodes share. */
export interface Roster {
  readonly members: readonly Member[];
  readonly byName: ReadonlyMap<string, Member>;
  readonly byAddress: ReadonlyMap<string, Member>;
  /** The number of members in each network. */
  readonly networkSizes: ReadonlyMap<string, number>;
}

/** A node's records of the members (`member-table.ts`). */
export interface MemberTable {
  readonly roster: Roster | null;
  /** By name, the records that replace or add to the roster's. Null marks a forgotten member of the roster. */
  readonly changes: Map<string, Member | null>;
}

/** Immutable live rows of one network, which many nodes share. */
export interface SharedRows {
  /** By `TableEntry.id`. */
  readonly byId: ReadonlyMap<string, TableEntry>;
  readonly byOwner: ReadonlyMap<string, readonly TableEntry[]>;
  /** The rows of the peer table, by address without prefix length. */
  readonly peers: ReadonlyMap<string, PeerEntry>;
  readonly digest: number;
}

/** A node's rows of one network, as a bulk sync carries them. */
export interface TableContents {
  readonly network: string;
  readonly digest: number;
  readonly shared: SharedRows | null;
  /**
   * The rows that replace or add to the shared ones. A tombstone's number is the time at which it may be reaped. A byte
   * other than 0 marks a dropped shared row.
   */
  readonly entries: KeyedList<TableEntry>;
}

/** Payloads by kind of message. */
export interface GossipMessages {
  'gossip.ping': {
    readonly seq: number;
    readonly target: string;
    readonly updates: readonly GossipItem<ClusterUpdate>[];
  };
  'gossip.ack': { readonly seq: number; readonly updates: readonly GossipItem<ClusterUpdate>[] };
  /** Asks another node to ping a third one. */
  'gossip.ping-req': { readonly seq: number; readonly target: string };
  'gossip.updates': { readonly updates: readonly GossipItem<ClusterUpdate>[] };
  'gossip.table': {
    readonly network: string;
    readonly from: string;
    readonly entries: readonly GossipItem<TableEntry>[];
  };
  'gossip.push-pull': {
    readonly from: string;
    readonly join: boolean;
    readonly answer: boolean;
    readonly members: MemberTable;
  };
  'gossip.bulk-sync': {
    readonly from: string;
    readonly answer: boolean;
    readonly networks: readonly TableContents[];
  };
}
export type GossipKind = keyof GossipMessages;

/** `networkdb.go`, `memberlist/config.go DefaultLANConfig` */
export const GOSSIP = {
  probeInterval: 1_000_000,
  probeTimeout: 500_000,
  indirectProbes: 3,
  gossipInterval: 200_000,
  gossipNodes: 3,
  retransmitMultiplier: 4,
  suspicionMultiplier: 4,
  suspicionMaxMultiplier: 6,
  gossipToTheDeadTime: 30_000_000,
  syncInterval: 30_000_000,
  rejoinInterval: 60_000_000,
  reapEntry: 1_800_000_000,
  reapNode: 86_400_000_000,
  /** Simplified: sizes are not counted in bytes. A 1400-byte packet holds this many. */
  updatesPerPacket: 16,
  rowsPerPacket: 8,
} as const satisfies Record<string, Micros | number>;
