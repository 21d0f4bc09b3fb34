/** Passes news of members and rows to a few random peers at each tick. Ticks run only while broadcasts are queued. */
import { emptyQueue } from './broadcasts.ts';
import { GOSSIP, type GossipMessages, type TableEntry } from './messages.ts';
import { holds, isNeedless, knowsUpdates } from './needless-messages.ts';
import type { NetworkDb } from './network-db.ts';
import { pickPeers } from './random-peers.ts';
import { applyEntry } from './row-life-cycle.ts';
import { isNewer, isQuiet, type NetworkTable, queueEntry, takeRows } from './tables.ts';
import { send } from './transport.ts';

/** Schedules the next gossip tick, because a broadcast is queued. */
export function wake(db: NetworkDb): void {
  if (db.state.ticking || !db.isRunning) return;
  db.state.ticking = true;
  const { gossipInterval } = GOSSIP;
  const past = (db.kernel.now + gossipInterval - db.state.phase) % gossipInterval;
  db.schedule(gossipInterval - past, 'gossip.tick', {});
}

export function tick(db: NetworkDb): void {
  db.state.ticking = false;
  if (db.membership.peerCount() === 0) {
    // There are no peers to send to. A node that joins later gets everything by sync.
    db.state.membership.queue = emptyQueue();
  }
  for (const peer of pickPeers(db, GOSSIP.gossipNodes)) {
    if (db.hasNoBroadcasts) break;
    const updates = db.membership.takeBroadcasts(GOSSIP.updatesPerPacket);
    if (!knowsUpdates(db, peer, updates)) send(db, peer.machine, 'gossip.updates', { updates }, 'udp');
  }
  let busy = db.state.membership.queue.size > 0;
  for (const table of db.state.tables.values()) {
    if (isQuiet(table)) continue;
    const chosen = pickPeers(db, GOSSIP.gossipNodes, table.network);
    const entries = takeRows(table);
    const holders = db.roster ? entries.map(({ what }) => db.common.holdersOf(what)) : [];
    for (const peer of chosen)
      if (!isNeedless(db, peer, table.network, entries, holders))
        send(db, peer.machine, 'gossip.table', { network: table.network, from: db.name, entries }, 'udp');
    busy ||= !isQuiet(table);
  }
  if (busy) wake(db);
}

export function handleUpdates(db: NetworkDb, updates: GossipMessages['gossip.updates']['updates']): void {
  for (const { what, cause } of updates)
    if (!db.membership.isOld(what)) db.kernel.because(cause, () => db.membership.apply(what));
}

export function handleTable(db: NetworkDb, { network, entries }: GossipMessages['gossip.table']): void {
  const table = db.state.tables.get(network);
  if (!table) return;
  // Most rows are already known, because each is sent several times to many nodes.
  for (const { what, cause } of entries)
    if (!holds(db, what) && isNewer(table, what)) db.kernel.because(cause, () => applyAndRelay(db, table, what));
}

export function applyAndRelay(db: NetworkDb, table: NetworkTable, entry: TableEntry): void {
  if (entry.node === db.name || !applyEntry(db, table, entry)) return;
  queueEntry(table, entry, db.kernel.cause, false, db.membership.peerCount(table.network));
  wake(db);
}
