/**
 * Stores checkpoints of a simulation, so that any earlier time can be reached by replaying from the checkpoint before
 * it. Recent minutes are covered densely and older history sparsely, within a memory budget.
 */

import type { Formation } from '../../protocol/earlier-rules.ts';
import type { EventId, Micros } from '../../protocol/events.ts';
import type { Position } from '../simulation/recording.ts';
import type { World, WorldCheckpoint } from '../simulation/world.ts';

export interface StoredCheckpoint extends Position {
  readonly lastEvent: EventId;
  readonly checkpoint: WorldCheckpoint;
}

/** The minimum virtual time between checkpoints. */
const SPACING: Micros = 5_000_000;

/** Checkpointing takes at most this share of wall time. A large simulation needs more, to keep its replays short. */
const SHARE = 1 / 40;
const LARGE_SHARE = 1 / 8;
const BURST_SHARE = 1 / 4;

/**
 * This many trace events, and this many for each unit of the cluster's size, are a burst, such as the start of a thousand
 * tasks. It takes little virtual time and long to replay, so it gets checkpoints whatever the spacing, and a greater share.
 */
const BURST = { least: 2000, perSize: 3 } as const;

/** The memory that a branch's checkpoints may hold beyond one copy of the state. Large ones may hold a second copy. */
export const MAX_HISTORY_BYTES = 16_000_000;

const MAX_CHECKPOINTS = 200;

export class Checkpoints {
  /** Earliest first. */
  readonly #stored: StoredCheckpoint[];
  /** By serial number: the bytes that a checkpoint does not share with the stored one before it. */
  readonly #added = new Map<number, number>();
  /** The latest checkpoint: the wall time at which it ended, how long it took, and the share for a cluster of its size. */
  #latest = { ended: 0, took: 0, share: SHARE };

  constructor(kept: readonly StoredCheckpoint[] = []) {
    this.#stored = [...kept];
    for (let i = 0; i < kept.length; i++) this.#weigh(i);
  }

  /** Begins the history of a simulation that has just been formed from `start`. A large one is not copied yet. */
  static startingAt(start: Formation, world: World): Checkpoints {
    const checkpoint = world.isLarge ? { start, serial: 0, bytes: new Map() } : world.checkpoint();
    return new Checkpoints([stored(world, 0, checkpoint)]);
  }

  /**
   * Takes a checkpoint if one is due. `wallNow` returns milliseconds. `isWanted` says that the user is likely to come
   * back to this time, which lifts the limit on wall time.
   */
  saveCheckpoint(world: World, inputs: number, wallNow: () => number, isWanted = false): void {
    const last = this.#stored.at(-1);
    const isFirst = !last || last.checkpoint.start !== undefined;
    const events = world.lastEventId - (last?.lastEvent ?? 0);
    const isRoutine = !isFirst && (events < BURST.least || events < BURST.perSize * world.size);
    if (isRoutine && world.now < last.at + SPACING) return;
    const started = wallNow();
    const waited = started - this.#latest.ended;
    if (!isFirst && !isWanted && waited * (isRoutine ? this.#latest.share : BURST_SHARE) < this.#latest.took) return;
    const { isLarge, size = 0 } = world;
    // Until then, replaying from the last one is as quick as taking another.
    if (!isFirst && isLarge && world.executed < last.executed + size) return;
    const checkpoint = world.checkpoint();
    this.#stored.push(stored(world, inputs, checkpoint));
    this.#weigh(this.#stored.length - 1);
    const maxBytes = isLarge ? Math.max(MAX_HISTORY_BYTES, bytesSince(checkpoint, -1)) : MAX_HISTORY_BYTES;
    while (this.size > MAX_CHECKPOINTS || (this.size > 2 && this.bytes > maxBytes)) this.#thin();
    const ended = wallNow();
    this.#latest = { ended, took: ended - started, share: isLarge ? LARGE_SHARE : SHARE };
  }

  /** The estimated memory that the checkpoints hold beyond one copy of the latest state. */
  get bytes(): number {
    let bytes = 0;
    for (const added of this.#added.values()) bytes += added;
    const last = this.#stored.at(-1);
    return last ? bytes - bytesSince(last.checkpoint, -1) : 0;
  }

  /** Returns the latest checkpoint at or before this time. */
  before(at: Micros): StoredCheckpoint {
    return this.#last((kept) => kept.at <= at);
  }

  /** Returns the latest checkpoint taken before this event. */
  beforeEvent(event: EventId): StoredCheckpoint {
    return this.#last((kept) => kept.lastEvent < event);
  }

  /** Returns the checkpoints up to a position, for a branch that forks there. */
  upTo({ at, executed, inputs }: Position): Checkpoints {
    const isBefore = (kept: Position): boolean => kept.at <= at && kept.executed <= executed && kept.inputs <= inputs;
    return new Checkpoints(this.#stored.filter((kept, index) => index === 0 || isBefore(kept)));
  }

  /** The earliest checkpoint. */
  get first(): StoredCheckpoint {
    const [first] = this.#stored;
    if (!first) throw new Error('a history without a beginning');
    return first;
  }

  get size(): number {
    return this.#stored.length;
  }

  #last(isBefore: (kept: StoredCheckpoint) => boolean): StoredCheckpoint {
    return this.#stored.findLast(isBefore) ?? this.first;
  }

  /**
   * Drops the checkpoint whose neighbours are closest together relative to its age. The first and last are never
   * dropped.
   */
  #thin(): void {
    const kept = this.#stored;
    const now = kept.at(-1)!.at;
    let least = 1;
    let leastLoss = Number.POSITIVE_INFINITY;
    for (let i = 1; i < kept.length - 1; i++) {
      const loss = (kept[i + 1]!.at - kept[i - 1]!.at) / (now - kept[i]!.at + SPACING);
      if (loss < leastLoss) [least, leastLoss] = [i, loss];
    }
    const [gone] = kept.splice(least, 1);
    this.#added.delete(gone!.checkpoint.serial);
    this.#weigh(least);
  }

  #weigh(index: number): void {
    const { checkpoint } = this.#stored[index]!;
    this.#added.set(checkpoint.serial, bytesSince(checkpoint, this.#stored[index - 1]?.checkpoint.serial ?? -1));
  }
}

export function stored(world: World, inputs: number, checkpoint: WorldCheckpoint): StoredCheckpoint {
  return { at: world.now, executed: world.executed, inputs, lastEvent: world.lastEventId, checkpoint };
}

/** Returns the bytes of a checkpoint that are newer than the one with this serial number. */
function bytesSince({ bytes }: WorldCheckpoint, serial: number): number {
  let sum = 0;
  for (const [born, some] of bytes) if (born > serial) sum += some;
  return sum;
}
