/** Finds the nodes that cut links separate from the swarm. */
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { cached } from '../../../lib/cached.ts';
import type { LinkView, Snapshot } from '../../../protocol/snapshot.ts';

/** Returns true if the host is on the side of a partition without the quorum, or else on the smaller side. */
export function isCutOff(snapshot: Snapshot, name: string): boolean {
  const { machines, links } = snapshot;
  const lostPeers = cutPeers(links, name);
  if (lostPeers.size === 0) return false;
  const side = cached(sideBySnapshot, snapshot, quorumSide).hosts;
  // Without a quorum, it is cut off if it has lost most other hosts. One cut link counts only in a cluster of two.
  if (!side) return lostPeers.size > 1 ? lostPeers.size > (machines.length - 1) / 2 : machines.length === 2;
  return !side.has(name) && [...lostPeers].filter((peer) => side.has(peer)).length > side.size / 2;
}

/** The hosts that reach the quorum; null if there is none. */
type QuorumSide = { hosts: ReadonlySet<string> | null };

/** A cache, because the map of a large cluster asks once for each of a thousand nodes. */
const sideBySnapshot = new WeakMap<Snapshot, QuorumSide>();

function quorumSide(snapshot: Snapshot): QuorumSide {
  const { quorum, nodes } = assess(snapshot);
  if (!quorum.hasQuorum) return { hosts: null };
  return { hosts: new Set([...nodes].flatMap(([name, { hasContact }]) => (hasContact ? name : []))) };
}

const NO_PEERS: ReadonlySet<string> = new Set();
const peersByLinks = new WeakMap<readonly LinkView[], Map<string, Set<string>>>();

/** Returns the hosts to which this one's link is cut. One direction counts, because a request needs both. */
export function cutPeers(links: Snapshot['links'], name: string): ReadonlySet<string> {
  return (links && cached(peersByLinks, links, allCutPeers).get(name)) ?? NO_PEERS;
}

function allCutPeers(links: readonly LinkView[]): Map<string, Set<string>> {
  const peers = new Map<string, Set<string>>();
  for (const { from, to } of links.filter(({ cut }) => cut)) {
    peers.set(from, (peers.get(from) ?? new Set<string>()).add(to));
    peers.set(to, (peers.get(to) ?? new Set<string>()).add(from));
  }
  return peers;
}
