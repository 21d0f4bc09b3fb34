/** Chooses members at random. Event hashes depend on the number and order of these draws. */
import type { Member } from './messages.ts';
import type { NetworkDb } from './network-db.ts';

/** Picks `count` random peers, from one network or from all. */
export function pickPeers(db: NetworkDb, count: number, network?: string, except?: string): Member[] {
  const drawn = db.roster && db.membership.drawPeers(count, db.kernel.random('gossip'), network, except);
  if (drawn) return drawn;
  const peers = network === undefined ? db.membership.peers() : db.peersOf(network);
  return pick(db, except === undefined ? peers : peers.filter(({ name }) => name !== except), count);
}

/** Picks `count` random members. */
export function pick(db: NetworkDb, members: readonly Member[], count: number): Member[] {
  if (members.length <= count) return [...members];
  const rng = db.kernel.random('gossip');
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

export function shuffle(db: NetworkDb, names: string[]): void {
  const rng = db.kernel.random('gossip');
  for (let i = names.length - 1; i > 0; i--) {
    const j = rng.int(i + 1);
    [names[i], names[j]] = [names[j]!, names[i]!];
  }
}
