/**
 * A list of immutable items that are found by id, each with a number and a byte of the list's own. Plain data.
 *
 * A thousand nodes hold the same rows, but each has learned them in its own order and at its own times. So they share
 * the items, and keep only flat columns. A `Map` of records takes several times the memory, again in every checkpoint, and
 * compares long strings on every lookup.
 */
import { fnv } from '../../../lib/fnv.ts';

export interface Keyed {
  readonly id: string;
  /** `hashOf(id)`, computed once for all nodes. */
  readonly hash: number;
}

export interface KeyedList<Item extends Keyed> {
  /** In insertion order. A removed item leaves null until the list is packed. */
  items: (Item | null)[];
  /** Widened when a number does not fit. */
  numbers: Uint32Array | Float64Array;
  /** Its length is the list's capacity. */
  bytes: Uint8Array;
  /** A hash table with linear probing, at most half full. It holds positions plus 1, and 0 where it is free. */
  index: Uint16Array | Uint32Array;
  /** The number of items. */
  size: number;
}

const LEAST_CAPACITY = 16;
/** Never written, because a list without capacity is packed before its first item. */
const NO_BYTES = new Uint8Array(0);
const NO_NUMBERS = new Uint32Array(0);
const NO_INDEX = new Uint16Array(0);

/** FNV-1a, cut to 30 bits so that JavaScript engines store it unboxed. */
export function hashOf(id: string): number {
  const hash = fnv(id);
  return (hash ^ (hash >>> 15)) & 0x3fff_ffff;
}

export function emptyList<Item extends Keyed>(): KeyedList<Item> {
  return { items: [], numbers: NO_NUMBERS, bytes: NO_BYTES, index: NO_INDEX, size: 0 };
}

export function copyOf<Item extends Keyed>({ items, numbers, bytes, index, size }: KeyedList<Item>): KeyedList<Item> {
  return { items: items.slice(), numbers: numbers.slice(), bytes: bytes.slice(), index: index.slice(), size };
}

/** Returns the position of the item with this id, or -1. */
export function positionOf({ items, index, size }: KeyedList<Keyed>, key: Keyed): number {
  if (size === 0) return -1;
  const mask = index.length - 1;
  for (let slot = key.hash & mask; index[slot] !== 0; slot = (slot + 1) & mask) {
    const at = index[slot]! - 1;
    const item = items[at];
    if (item === key || (item?.hash === key.hash && item.id === key.id)) return at;
  }
  return -1;
}

/** Adds an item whose id is not in the list, and returns its position. The others may move up into the gaps. */
export function append<Item extends Keyed>(list: KeyedList<Item>, item: Item, number: number, byte: number): number {
  if (list.items.length === list.bytes.length) pack(list);
  const { index } = list;
  const at = list.items.length;
  setAt(list, at, item, number, byte);
  list.size++;
  const mask = index.length - 1;
  let slot = item.hash & mask;
  while (index[slot] !== 0) slot = (slot + 1) & mask;
  index[slot] = at + 1;
  return at;
}

/** The item must have the id of the one that it replaces. */
export function setAt<Item extends Keyed>(
  list: KeyedList<Item>,
  at: number,
  item: Item,
  number: number,
  byte: number,
): void {
  if (number >>> 0 !== number && list.numbers instanceof Uint32Array) list.numbers = new Float64Array(list.numbers);
  list.items[at] = item;
  list.numbers[at] = number;
  list.bytes[at] = byte;
}

/** The other items keep their positions. */
export function removeAt(list: KeyedList<Keyed>, at: number): void {
  list.items[at] = null;
  list.bytes[at] = 0;
  if (--list.size === 0) Object.assign(list, emptyList());
}

/** Closes the gaps, and leaves room for at least a third more items. */
function pack(list: KeyedList<Keyed>): void {
  const { items, numbers, bytes, size } = list;
  let capacity = LEAST_CAPACITY;
  while (3 * capacity < 4 * size) capacity *= 2;
  Object.assign(list, emptyList());
  list.numbers = new Uint32Array(capacity);
  list.bytes = new Uint8Array(capacity);
  list.index = capacity <= 0xffff ? new Uint16Array(2 * capacity) : new Uint32Array(2 * capacity);
  for (let at = 0; at < items.length; at++) if (items[at]) append(list, items[at]!, numbers[at]!, bytes[at]!);
}
