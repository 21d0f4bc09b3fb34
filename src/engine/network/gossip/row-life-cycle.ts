/** Stores, hides and reaps rows. A failed node's rows are hidden until it returns, and those of one that left are removed. */
import { addHolder } from './common-knowledge.ts';
import { isInNetwork, isPresent } from './membership.ts';
import { GOSSIP, type Member, type TableEntry } from './messages.ts';
import type { NetworkDb } from './network-db.ts';
import {
  allEntries,
  dropEntry,
  emptyTable,
  type NetworkTable,
  putEntry,
  reapEntries,
  versionOf,
  withdrawEntry,
} from './tables.ts';

/** Stores a row if it is newer, and notifies the node of visible changes. Returns true if it was newer. */
export function applyEntry(db: NetworkDb, table: NetworkTable, entry: TableEntry): boolean {
  const known = versionOf(table, entry);
  if (known && known.ltime >= entry.ltime) return false;
  const owner = db.member(entry.node);
  if (owner && (owner.state === 'left' || isInNetwork(owner, table.network) === false)) return false;
  const seen = known && isVisible(db, table.network, known) ? known : null;
  putEntry(table, entry, db.kernel.now, known);
  if (db.roster) addHolder(db.common.holdersOf(entry), db.membership.position);
  db.state.tableClock = Math.max(db.state.tableClock, entry.ltime);
  if (entry.deleted) reapLater(db);
  const visible = isVisible(db, table.network, entry);
  if (visible || seen) db.host.rowChanged(table.network, entry, visible, seen);
  return true;
}

export function isVisible(db: NetworkDb, network: string, entry: TableEntry): boolean {
  if (entry.deleted) return false;
  const owner = db.member(entry.node);
  return owner !== undefined && isPresent(owner) && isInNetwork(owner, network) !== false;
}

/**
 * Hides or restores a node's rows when it fails or returns.
 *
 * Simplified: Docker deletes them, and may need a push/pull and a bulk sync, up to a minute, to learn them again.
 */
export function ownerChanged(db: NetworkDb, table: NetworkTable, member: Member, was: boolean): void {
  for (const entry of allEntries(table, member.name)) {
    if (entry.deleted) continue;
    if (member.state === 'left') {
      dropEntry(table, entry);
      db.common.forgetHolders();
    }
    if (isInNetwork(member, table.network) === false) continue;
    if (was) db.host.rowChanged(table.network, entry, false, entry);
    else if (isPresent(member)) db.host.rowChanged(table.network, entry, true, null);
  }
}

export function memberNetworkChanged(db: NetworkDb, member: Member, network: string, left: boolean): void {
  const table = db.state.tables.get(network);
  if (!left || !table || member.name === db.name) return;
  for (const entry of allEntries(table, member.name)) {
    if (entry.deleted) continue;
    withdrawEntry(table, entry, db.kernel.now);
    reapLater(db);
    if (isPresent(member)) db.host.rowChanged(network, entry, false, entry);
  }
}

export function keepTombstones(db: NetworkDb, table: NetworkTable): void {
  const kept = emptyTable(table.network);
  for (const entry of allEntries(table, db.name)) {
    putEntry(kept, entry.deleted ? entry : { ...entry, ltime: ++db.state.tableClock, deleted: true }, db.kernel.now);
  }
  if (kept.entries.size === 0) return;
  db.state.departed.set(table.network, kept);
  reapLater(db);
}

function reapLater(db: NetworkDb): void {
  if (db.state.reaping) return;
  db.state.reaping = true;
  db.schedule(GOSSIP.reapEntry, 'gossip.reap', {});
}

export function reap(db: NetworkDb): void {
  db.state.reaping = false;
  db.common.forgetHolders();
  for (const [network, table] of [...db.state.departed]) {
    if (reapEntries(table, db.kernel.now)) reapLater(db);
    else db.state.departed.delete(network);
  }
  for (const table of db.state.tables.values()) if (reapEntries(table, db.kernel.now)) reapLater(db);
}
