/**
 * The queue of gossip that a node still has to send. Each item is sent a limited number of times: the least sent first,
 * and older before newer. `moby: vendor/github.com/hashicorp/memberlist/queue.go TransmitLimitedQueue`
 *
 * With a thousand nodes, every node queues thousands of items for a minute, so choosing the next ones must not scan the
 * queue.
 */
import { GOSSIP, type GossipItem } from './messages.ts';

/** A queued item and its remaining transmissions. */
interface Broadcast<T> {
  item: GossipItem<T>;
  /** A newer item with the same key replaces this one. */
  key: string;
  /** Remaining transmissions. 0 if it is finished or was replaced. */
  left: number;
  /** Sequence number of its insertion. */
  order: number;
}

/** Plain data. */
export interface BroadcastQueue<T> {
  /** In insertion order. */
  byKey: Map<string, Broadcast<T>>;
  /**
   * The same items indexed by `left`, each list in insertion order and possibly holding finished items. Null while the
   * whole queue fits in one packet.
   */
  byLeft: Broadcast<T>[][] | null;
  lastOrder: number;
}

export function emptyQueue<T>(): BroadcastQueue<T> {
  return { byKey: new Map(), byLeft: null, lastOrder: 0 };
}

/** Queues an item, replacing any item with the same key. */
export function queueBroadcast<T>(queue: BroadcastQueue<T>, item: GossipItem<T>, key: string, nodes: number): void {
  const left = GOSSIP.retransmitMultiplier * Math.ceil(Math.log10(nodes + 1));
  const { byKey } = queue;
  const older = byKey.get(key);
  if (older) {
    older.left = 0;
    // Deleting first moves the key to the end of the map.
    byKey.delete(key);
  }
  const broadcast = { item, key, left, order: ++queue.lastOrder };
  byKey.set(key, broadcast);
  if (queue.byLeft) insert(queue.byLeft, broadcast);
}

/** Returns up to `most` of the least sent items, and drops those that have reached their limit. */
export function takeBroadcasts<T>(queue: BroadcastQueue<T>, most: number): GossipItem<T>[] {
  const { byKey } = queue;
  const taken: GossipItem<T>[] = [];
  if (byKey.size === 0) return taken;
  if (byKey.size > most) {
    for (const broadcast of takeLeastSent(queue, most)) {
      taken.push(broadcast.item);
      if (--broadcast.left > 0) insert(queue.byLeft!, broadcast);
      else byKey.delete(broadcast.key);
    }
    return taken;
  }
  queue.byLeft = null;
  for (const broadcast of byKey.values()) {
    taken.push(broadcast.item);
    if (--broadcast.left <= 0) byKey.delete(broadcast.key);
  }
  return taken;
}

/** Removes and returns the oldest items among those with the most transmissions left. */
function takeLeastSent<T>(queue: BroadcastQueue<T>, most: number): Broadcast<T>[] {
  queue.byLeft ??= listed(queue.byKey.values());
  const chosen: Broadcast<T>[] = [];
  for (let left = queue.byLeft.length - 1; left > 0 && chosen.length < most; left--) {
    const list = queue.byLeft[left]!;
    let looked = 0;
    while (looked < list.length && chosen.length < most) {
      const broadcast = list[looked++]!;
      if (broadcast.left > 0) chosen.push(broadcast);
    }
    list.splice(0, looked);
  }
  return chosen;
}

function listed<T>(broadcasts: Iterable<Broadcast<T>>): Broadcast<T>[][] {
  const byLeft: Broadcast<T>[][] = [];
  for (const broadcast of broadcasts) insert(byLeft, broadcast);
  return byLeft;
}

/** The position is nearly always the end of the list. */
function insert<T>(byLeft: Broadcast<T>[][], broadcast: Broadcast<T>): void {
  while (byLeft.length <= broadcast.left) byLeft.push([]);
  const list = byLeft[broadcast.left]!;
  let at = list.length;
  while (at > 0 && list[at - 1]!.order > broadcast.order) at--;
  if (at === list.length) list.push(broadcast);
  else list.splice(at, 0, broadcast);
}
