/**
 * Nodes that share a roster (`converge.ts`) leave out a probe, packet or sync if the path is healthy in both directions
 * and the receiver would learn nothing. Any fault on the path or at the peer makes them send the real messages.
 */
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import { addHolder, type Holders, isHolder } from './common-knowledge.ts';
import type { GossipMessages, Member, TableEntry } from './messages.ts';
import type { NetworkDb } from './network-db.ts';
import { isNewer } from './tables.ts';
import { canDecrypt } from './transport.ts';

/**
 * Returns a member's NetworkDB if a message to it and the reply are certain to arrive at once and be understood.
 * Returns null otherwise, and always without a roster.
 */
export function healthyPeer(
  db: NetworkDb,
  { machine, name, position }: Member,
  protocol: 'tcp' | 'udp',
): NetworkDb | null {
  const own = db.membership.position;
  if (own < 0) return null;
  const { nodes, machines, keys } = db.common;
  const hasSameKey = position >= 0 && keys[own] !== null && keys[own] === keys[position];
  const theirs = hasSameKey ? machines[position]! : db.hardware.machine(machine);
  if (!db.hardware.isHealthyPath(db.ownHardware, theirs, GOSSIP_PORT, protocol)) return null;
  if (hasSameKey) return nodes[position]!;
  const peer = db.host.peer(machine);
  const understands = canDecrypt(peer, db.state.primaryKey) && canDecrypt(db, peer.state.primaryKey);
  return understands && peer.name === name ? peer : null;
}

export function makeKnown(db: NetworkDb): void {
  const { position } = db.membership;
  if (position < 0) return;
  const { primaryKey } = db.state;
  db.common.nodes[position] = db;
  db.common.machines[position] = db.ownHardware;
  db.common.keys[position] = canDecrypt(db, primaryKey) ? primaryKey : null;
}

export function knowsUpdates(
  db: NetworkDb,
  member: Member,
  updates: GossipMessages['gossip.updates']['updates'],
): boolean {
  const peer = healthyPeer(db, member, 'udp');
  return peer !== null && updates.every(({ what }) => peer.membership.isOld(what));
}

/** True if a packet of rows would reach a member and tell it nothing. `holders` are those of each row. */
export function isNeedless(
  db: NetworkDb,
  member: Member,
  network: string,
  rows: GossipMessages['gossip.table']['entries'],
  holders: readonly Holders[],
): boolean {
  const peer = healthyPeer(db, member, 'udp');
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
export function holds(db: NetworkDb, row: TableEntry): boolean {
  const { position } = db.membership;
  return position >= 0 && isHolder(db.common.holdersOf(row), position);
}

export function hasSameTables(db: NetworkDb, member: Member, networks: readonly string[]): boolean {
  const peer = healthyPeer(db, member, 'tcp');
  return peer !== null && networks.every((id) => peer.state.tables.get(id)?.digest === db.state.tables.get(id)?.digest);
}
