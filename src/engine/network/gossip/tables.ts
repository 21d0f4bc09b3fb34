/**
 * The tables of the networks that a node has joined. Each row has an owner, the highest Lamport time wins, and deleted
 * rows remain as tombstones until they are reaped. Source: `moby: daemon/libnetwork/networkdb/networkdb.go,
 * delegate.go, broadcast.go`.
 * Rows are immutable and shared between nodes. A running digest shows whether two nodes hold the same rows. The nodes of
 * a prebuilt scenario also share the table that they start with, and store only their differences from it.
 */

import { withoutPrefix } from '../../../lib/subnets.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import { type BroadcastQueue, emptyQueue, queueBroadcast, takeBroadcasts } from './broadcasts.ts';
import { append, copyOf, emptyList, hashOf, type Keyed, positionOf, removeAt, setAt } from './keyed-list.ts';
import {
  GOSSIP,
  type GossipItem,
  type PeerEntry,
  type SharedRows,
  type TableContents,
  type TableEntry,
} from './messages.ts';

/** In `entries.bytes`, marks a shared row that this node no longer has. */
const DROPPED = 1;

export interface NetworkTable extends TableContents {
  /** Sum over all rows: equal for equal tables. */
  digest: number;
  /** A copy of the rows, cached for syncs. Null after a change. */
  contents: TableContents | null;
  own: BroadcastQueue<TableEntry>;
  relayed: BroadcastQueue<TableEntry>;
}

/** Returns a table that has only the shared rows, if any. */
export function emptyTable(network: string, shared: SharedRows | null = null): NetworkTable {
  return {
    network,
    shared,
    entries: emptyList(),
    digest: shared?.digest ?? 0,
    contents: null,
    own: emptyQueue(),
    relayed: emptyQueue(),
  };
}

export function sharedRowsOf(rows: readonly TableEntry[]): SharedRows {
  const peers = new Map<string, PeerEntry>();
  let digest = 0;
  for (const row of rows) {
    if (row.table === 'overlay_peer_table') peers.set(withoutPrefix(row.value.endpointIp), row);
    digest = (digest + fingerprint(row)) >>> 0;
  }
  return {
    byId: new Map(rows.map((row) => [row.id, row])),
    byOwner: Map.groupBy(rows, ({ node }) => node),
    peers,
    digest,
  };
}

export function entryOf(table: TableContents, id: string): TableEntry | undefined {
  return versionOf(table, { id, hash: hashOf(id) });
}

/** Returns the table's version of a row. */
export function versionOf({ shared, entries }: TableContents, row: Keyed): TableEntry | undefined {
  const at = positionOf(entries, row);
  if (at < 0) return shared?.byId.get(row.id);
  return entries.bytes[at] === DROPPED ? undefined : entries.items[at]!;
}

/** True if a shared row has been neither replaced nor dropped. */
export function isUnchanged({ entries }: TableContents, row: TableEntry): boolean {
  return positionOf(entries, row) < 0;
}

/** Returns the rows that are not the shared table's own, or those of one owner, in the order in which they were learned. */
export function changedEntries({ entries: { items, bytes } }: TableContents, owner?: string): TableEntry[] {
  return items.filter(
    (row, at): row is TableEntry =>
      row !== null && bytes[at] !== DROPPED && (owner === undefined || row.node === owner),
  );
}

/** Returns all rows, or those of one owner. Unchanged shared rows come first. */
export function allEntries(table: TableContents, owner?: string): TableEntry[] {
  const rows: TableEntry[] = [];
  const originals = owner === undefined ? table.shared?.byId.values() : table.shared?.byOwner.get(owner);
  for (const row of originals ?? []) if (isUnchanged(table, row)) rows.push(row);
  return rows.concat(changedEntries(table, owner));
}

/** Returns the rows of `theirs` that may tell `ours` something new. */
export function entriesToMerge(theirs: TableContents, ours: TableContents): TableEntry[] {
  if (theirs.shared !== ours.shared) return allEntries(theirs);
  const rows = changedEntries(theirs);
  const { items, bytes } = ours.entries;
  for (let at = 0; at < items.length; at++)
    if (bytes[at] === DROPPED && isUnchanged(theirs, items[at]!)) rows.push(items[at]!);
  return rows;
}

/** Whether a row is newer than what the table has. */
export function isNewer(table: NetworkTable, row: TableEntry): boolean {
  const known = versionOf(table, row);
  return known === undefined || known.ltime < row.ltime;
}

/** Stores a row in place of the version that the table has, if any. */
export function putEntry(table: NetworkTable, entry: TableEntry, now: Micros, known = versionOf(table, entry)): void {
  store(table, entry, entry.deleted ? now + GOSSIP.reapEntry : 0, 0);
  table.digest = (table.digest - (known ? fingerprint(known) : 0) + fingerprint(entry)) >>> 0;
  table.contents = null;
}

/**
 * Removes a row whose owner left the network. The tombstone keeps the row's Lamport time, so the row is ignored if a
 * node that missed the leave relays it. `networkdb.go deleteNodeNetworkEntries`
 */
export function withdrawEntry(table: NetworkTable, entry: TableEntry, now: Micros): void {
  putEntry(table, { ...entry, deleted: true }, now);
}

/** Removes one of the table's rows without leaving a tombstone. */
export function dropEntry(table: NetworkTable, known: TableEntry): void {
  const original = table.shared?.byId.get(known.id);
  if (original) store(table, original, 0, DROPPED);
  else removeAt(table.entries, positionOf(table.entries, known));
  table.digest = (table.digest - fingerprint(known)) >>> 0;
  table.contents = null;
}

/** Drops the tombstones that are due. Returns true if others remain. */
export function reapEntries(table: NetworkTable, now: Micros): boolean {
  const { items, numbers } = table.entries;
  for (const row of items.filter((row, at) => row?.deleted && numbers[at]! <= now)) dropEntry(table, row!);
  return table.entries.items.some((row) => row?.deleted);
}

function store({ entries }: NetworkTable, row: TableEntry, reapAt: Micros, byte: number): void {
  const at = positionOf(entries, row);
  if (at < 0) append(entries, row, reapAt, byte);
  else setAt(entries, at, row, reapAt, byte);
}

export function contentsOf(table: NetworkTable): TableContents {
  const { network, digest, shared, entries } = table;
  table.contents ??= { network, digest, shared, entries: copyOf(entries) };
  return table.contents;
}

/** Queues a row for the peers of the network. */
export function queueEntry(table: NetworkTable, entry: TableEntry, cause: EventId, own: boolean, peers: number): void {
  queueBroadcast(own ? table.own : table.relayed, entry, cause, peers + 1);
}

/** Returns the rows for the next packet: this node's own changes first, then relayed ones. */
export function takeRows(table: NetworkTable): GossipItem<TableEntry>[] {
  if (table.own.size === 0) return takeBroadcasts(table.relayed, GOSSIP.rowsPerPacket);
  const rows = takeBroadcasts(table.own, GOSSIP.rowsPerPacket);
  if (rows.length < GOSSIP.rowsPerPacket)
    for (const item of takeBroadcasts(table.relayed, GOSSIP.rowsPerPacket - rows.length)) rows.push(item);
  return rows;
}

export function isQuiet(table: NetworkTable): boolean {
  return table.own.size === 0 && table.relayed.size === 0;
}

/** Hashes a row's table, key, Lamport time and deletion flag to 32 bits. A table's digest is the sum of these. */
function fingerprint(entry: TableEntry): number {
  const { key } = entry;
  let h = Math.imul(0x811c9dc5 ^ entry.table.length, 0x01000193) ^ entry.ltime;
  // Keys are already hashes, so their last characters distinguish them.
  for (let i = Math.max(0, key.length - 12); i < key.length; i++) h = Math.imul(h ^ key.charCodeAt(i), 0x01000193);
  h = Math.imul(h ^ (entry.deleted ? 0x9e37 : 0x79b9), 0x85ebca6b);
  return (h ^ (h >>> 13)) >>> 0;
}
