/**
 * The queue of gossip that a node still has to send. Each item is sent a limited number of times: the least sent first,
 * and older before newer. `moby: vendor/github.com/hashicorp/memberlist/queue.go TransmitLimitedQueue`
 *
 * With a thousand nodes, every node queues thousands of items for a minute, so choosing the next ones must not scan the
 * queue.
 */
import type { EventId } from '../../../protocol/events.ts';
import { append, emptyList, type Keyed, type KeyedList, positionOf, removeAt } from './keyed-list.ts';
import { GOSSIP, type GossipItem } from './messages.ts';

/** Plain data. An item's number is its cause, and its byte is the number of transmissions that it has left. */
export interface BroadcastQueue<T extends Keyed> extends KeyedList<T> {
  /** For `n` transmissions left: at `2n` how many such items there are, and at `2n + 1` a position that none precedes. */
  readonly levels: number[];
}

export function emptyQueue<T extends Keyed>(): BroadcastQueue<T> {
  const { items, numbers, bytes, index, size } = emptyList<T>();
  return { size, items, numbers, bytes, index, levels: [] };
}

/** Queues an item, replacing any item with the same id. */
export function queueBroadcast<T extends Keyed>(
  queue: BroadcastQueue<T>,
  what: T,
  cause: EventId,
  nodes: number,
): void {
  const { levels } = queue;
  const left = GOSSIP.retransmitMultiplier * Math.ceil(Math.log10(nodes + 1));
  const older = positionOf(queue, what);
  if (older >= 0) {
    levels[2 * queue.bytes[older]!]!--;
    removeAt(queue, older);
  }
  while (levels.length <= 2 * left) levels.push(0, 0);
  const end = queue.items.length;
  const at = append(queue, what, cause, left);
  const haveMoved = at < end;
  if (haveMoved) for (let first = 1; first < levels.length; first += 2) levels[first] = 0;
  enterLevel(levels, left, at);
}

/** Returns up to `most` of the least sent items, and drops those that have reached their limit. */
export function takeBroadcasts<T extends Keyed>(queue: BroadcastQueue<T>, most: number): GossipItem<T>[] {
  if (queue.size === 0) return [];
  const { items, numbers, bytes, levels } = queue;
  const positions = queue.size > most ? leastSent(queue, most) : allPositions(queue);
  const taken = new Array<GossipItem<T>>(positions.length);
  for (let i = 0; i < positions.length; i++) {
    const at = positions[i]!;
    taken[i] = { what: items[at]!, cause: numbers[at]! };
    const left = bytes[at]!--;
    levels[2 * left]!--;
    if (left > 1) enterLevel(levels, left - 1, at);
    else removeAt(queue, at);
  }
  return taken;
}

/** Returns the positions of the oldest items among those with the most transmissions left. They must then be sent. */
function leastSent({ bytes, levels }: BroadcastQueue<Keyed>, most: number): number[] {
  const positions = new Array<number>(most);
  let found = 0;
  for (let left = levels.length / 2 - 1; found < most; left--) {
    const enough = Math.min(most, found + levels[2 * left]!);
    let at = levels[2 * left + 1]!;
    for (; found < enough; at++) if (bytes[at] === left) positions[found++] = at;
    levels[2 * left + 1] = at;
  }
  return positions;
}

/** The search runs backwards, because the gaps are mostly at the front. */
function allPositions({ items, size }: KeyedList<Keyed>): number[] {
  const positions = new Array<number>(size);
  for (let at = items.length - 1, missing = size; missing > 0; at--) if (items[at] !== null) positions[--missing] = at;
  return positions;
}

function enterLevel(levels: number[], left: number, at: number): void {
  if (levels[2 * left]!++ === 0 || at < levels[2 * left + 1]!) levels[2 * left + 1] = at;
}
