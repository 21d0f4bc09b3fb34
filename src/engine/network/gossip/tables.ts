/**
 * The tables of the networks that a node has joined. Each row has an owner, the highest Lamport time wins, and deleted
 * rows remain as tombstones until they are reaped. Source: `moby: daemon/libnetwork/networkdb/networkdb.go,
 * delegate.go, broadcast.go`.
 * Rows are immutable and shared between nodes. A running digest shows whether two nodes hold the same rows.
 */
import type { EventId, Micros } from '../../../protocol/events.ts';
import { type BroadcastQueue, emptyQueue, queueBroadcast, takeBroadcasts } from './broadcasts.ts';
import { GOSSIP, type GossipItem, type TableEntry } from './messages.ts';

export interface NetworkTable {
  network: string;
  /** By `TableEntry.id`. */
  entries: Map<string, TableEntry>;
  /** When each tombstone may be reaped. */
  reapAt: Map<string, Micros>;
  /** Sum over all rows: equal for equal tables. */
  digest: number;
  /** The rows as a list, cached for syncs. Null after a change. */
  list: readonly TableEntry[] | null;
  own: BroadcastQueue<TableEntry>;
  relayed: BroadcastQueue<TableEntry>;
}

export function emptyTable(network: string): NetworkTable {
  return {
    network,
    entries: new Map(),
    reapAt: new Map(),
    digest: 0,
    list: [],
    own: emptyQueue(),
    relayed: emptyQueue(),
  };
}

/** Whether a row is newer than what the table has. */
export function isNewer(table: NetworkTable, { id, ltime }: TableEntry): boolean {
  const known = table.entries.get(id);
  return known === undefined || known.ltime < ltime;
}

/** Stores a row if it is newer. Returns the previous row (null if there was none), or undefined if the row is stale. */
export function putEntry(table: NetworkTable, entry: TableEntry, now: Micros): TableEntry | null | undefined {
  const key = entry.id;
  const known = table.entries.get(key);
  if (known && known.ltime >= entry.ltime) return undefined;
  table.entries.set(key, entry);
  table.digest = (table.digest - (known ? fingerprint(known) : 0) + fingerprint(entry)) >>> 0;
  table.list = null;
  if (entry.deleted) table.reapAt.set(key, now + GOSSIP.reapEntry);
  else table.reapAt.delete(key);
  return known ?? null;
}

/**
 * Removes a row whose owner left the network. The tombstone keeps the row's Lamport time, so the row is ignored if a
 * node that missed the leave relays it. `networkdb.go deleteNodeNetworkEntries`
 */
export function withdrawEntry(table: NetworkTable, entry: TableEntry, now: Micros): void {
  const gone: TableEntry = { ...entry, deleted: true };
  table.entries.set(entry.id, gone);
  table.digest = (table.digest - fingerprint(entry) + fingerprint(gone)) >>> 0;
  table.list = null;
  table.reapAt.set(entry.id, now + GOSSIP.reapEntry);
}

/** Removes a row without leaving a tombstone. */
export function dropEntry(table: NetworkTable, key: string): void {
  const known = table.entries.get(key);
  if (!known) return;
  table.entries.delete(key);
  table.reapAt.delete(key);
  table.digest = (table.digest - fingerprint(known)) >>> 0;
  table.list = null;
}

export function listOf(table: NetworkTable): readonly TableEntry[] {
  table.list ??= [...table.entries.values()];
  return table.list;
}

/** Queues a row for the peers of the network. */
export function queueEntry(table: NetworkTable, entry: TableEntry, cause: EventId, own: boolean, peers: number): void {
  queueBroadcast(own ? table.own : table.relayed, { what: entry, cause }, entry.id, peers + 1);
}

/** Returns the rows for the next packet: this node's own changes first, then relayed ones. */
export function takeRows(table: NetworkTable): GossipItem<TableEntry>[] {
  const own = takeBroadcasts(table.own, GOSSIP.rowsPerPacket);
  if (own.length < GOSSIP.rowsPerPacket)
    for (const told of takeBroadcasts(table.relayed, GOSSIP.rowsPerPacket - own.length)) own.push(told);
  return own;
}

export function isQuiet(table: NetworkTable): boolean {
  return table.own.byKey.size === 0 && table.relayed.byKey.size === 0;
}

function fingerprint(entry: TableEntry): number {
  const { key } = entry;
  let h = Math.imul(0x811c9dc5 ^ entry.table.length, 0x01000193) ^ entry.ltime;
  // Keys are already hashes, so their last characters distinguish them.
  for (let i = Math.max(0, key.length - 12); i < key.length; i++) h = Math.imul(h ^ key.charCodeAt(i), 0x01000193);
  h = Math.imul(h ^ (entry.deleted ? 0x9e37 : 0x79b9), 0x85ebca6b);
  return (h ^ (h >>> 13)) >>> 0;
}
