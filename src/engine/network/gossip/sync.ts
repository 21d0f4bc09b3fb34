/** Exchanges whole member lists (push/pull) and tables (bulk sync) over TCP, to join and to repair what gossip missed. */
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import type { Envelope } from '../../hardware/hardware.ts';
import { applyAndRelay } from './dissemination.ts';
import { isInNetwork } from './membership.ts';
import { GOSSIP, type GossipMessages, type Member } from './messages.ts';
import { hasSameTables } from './needless-messages.ts';
import type { NetworkDb } from './network-db.ts';
import { pick, pickPeers } from './random-peers.ts';
import { contentsOf, entriesToMerge } from './tables.ts';
import { send } from './transport.ts';

/**
 * Every 30 s, syncs the member list with a random peer, and each network's tables with a random peer in that network.
 */
export function sync(db: NetworkDb): void {
  const size = db.membership.size();
  // Above 32 members, a push/pull happens only in one of `scale` rounds on average.
  const scale = size > 32 ? Math.ceil(Math.log2(size) - 5) + 1 : 1;
  db.schedule(GOSSIP.syncInterval, 'gossip.sync', {});
  const [peer] = pickPeers(db, 1);
  if (peer && db.kernel.random('gossip').int(scale) === 0) pushPull(db, peer.machine, false);
  const unsynced = new Set(db.state.tables.keys());
  for (const network of db.state.tables.keys()) {
    if (!unsynced.has(network)) continue;
    const [chosen] = pickPeers(db, 1, network);
    if (!chosen) continue;
    const current = db.member(chosen.name)!;
    const common = [...unsynced].filter((id) => isInNetwork(current, id) === true);
    for (const id of common) unsynced.delete(id);
    if (!hasSameTables(db, chosen, common)) bulkSync(db, [chosen], common);
  }
}

/** Joins the gossip cluster by a push/pull with each of the other managers. */
export function bootstrap(db: NetworkDb): void {
  const ownAddress = db.ownHardware.address;
  for (const address of db.host.bootstrap()) {
    const other = address === ownAddress ? undefined : db.hardware.machineAt(address, db.machine);
    if (other) pushPull(db, other.name, true);
  }
}

/** Every minute, rejoins through the managers if none of them is a member. */
export function rejoin(db: NetworkDb): void {
  db.schedule(GOSSIP.rejoinInterval, 'gossip.rejoin', {});
  const addresses = new Set(db.host.bootstrap());
  const ownAddress = db.ownHardware.address;
  if ([...addresses].every((address) => address === ownAddress)) return;
  for (const address of addresses) if (db.membership.hasPeerAt(address)) return;
  bootstrap(db);
}

/** Tries to reconnect to one failed node each second. `cluster.go reconnectNode` */
export function reconnect(db: NetworkDb): void {
  const failed = db.membership.failed();
  if (failed.length === 0) return;
  db.membership.forget(db.kernel.now - GOSSIP.reapNode);
  const { machine } = pick(db, failed, 1)[0]!;
  if (db.roster && db.hardware.blocked(db.machine, machine, GOSSIP_PORT, 'tcp')) return;
  pushPull(db, machine, true);
}

function pushPull(db: NetworkDb, machine: string, join: boolean): void {
  send(db, machine, 'gossip.push-pull', { from: db.name, join, answer: false, members: db.membership.dump() }, 'tcp');
}

export function mergeMembers(db: NetworkDb, envelope: Envelope): void {
  const { from, join, answer, members } = envelope.payload as GossipMessages['gossip.push-pull'];
  db.membership.merge(members);
  if (!answer) {
    const dump = db.membership.dump();
    send(db, envelope.from, 'gossip.push-pull', { from: db.name, join, answer: true, members: dump }, 'tcp-reply');
  } else if (join) {
    const peer = db.member(from);
    // Simplified: in Docker, memberlist joins before any network does. Here the first peer that responds triggers the
    // table sync.
    if (peer) syncAll(db);
  }
}

/** Syncs the tables of each joined network with a few random peers in it, in one message per peer. */
function syncAll(db: NetworkDb): void {
  const wanted = new Map<string, { peer: Member; networks: string[] }>();
  for (const network of db.state.tables.keys())
    for (const peer of pickPeers(db, GOSSIP.gossipNodes, network)) {
      const networks = wanted.get(peer.name)?.networks ?? [];
      wanted.set(peer.name, { peer, networks: [...networks, network] });
    }
  for (const { peer, networks } of wanted.values()) bulkSync(db, [peer], networks);
}

export function bulkSync(db: NetworkDb, peers: readonly Member[], networks: readonly string[]): void {
  if (networks.length === 0) return;
  for (const { machine } of peers)
    send(db, machine, 'gossip.bulk-sync', { from: db.name, answer: false, networks: contents(db, networks) }, 'tcp');
}

function contents(db: NetworkDb, networks: readonly string[]): GossipMessages['gossip.bulk-sync']['networks'] {
  return networks
    .map((network) => db.state.tables.get(network))
    .filter((table) => table !== undefined)
    .map(contentsOf);
}

export function handleBulkSync(db: NetworkDb, envelope: Envelope): void {
  const { answer, networks } = envelope.payload as GossipMessages['gossip.bulk-sync'];
  if (!answer) {
    const ids = networks.map(({ network }) => network);
    // The answer opens a connection of its own. `cluster.go bulkSyncNode`
    send(db, envelope.from, 'gossip.bulk-sync', { from: db.name, answer: true, networks: contents(db, ids) }, 'tcp');
  }
  for (const theirs of networks) {
    const table = db.state.tables.get(theirs.network);
    // Equal digests mean equal tables.
    if (!table || table.digest === theirs.digest) continue;
    for (const entry of entriesToMerge(theirs, table)) applyAndRelay(db, table, entry);
  }
}
