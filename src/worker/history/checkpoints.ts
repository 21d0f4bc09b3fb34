/**
 * Stores checkpoints of a simulation, so that any earlier time can be reached by replaying from the checkpoint before
 * it. Recent minutes are covered densely and older history sparsely, within a memory budget.
 */
import type { EventId, Micros } from '../../protocol/events.ts';
import type { World, WorldCheckpoint } from '../simulation/world.ts';
import type { Position } from './recording.ts';

export interface StoredCheckpoint extends Position {
  readonly lastEvent: EventId;
  readonly checkpoint: WorldCheckpoint;
}

/** The minimum virtual time between checkpoints. */
const SPACING: Micros = 5_000_000;

/** Checkpointing takes at most this share of wall time. */
const SHARE = 1 / 40;

/** The total number of objects in all checkpoints: about 80 MB. */
const MAX_WEIGHT = 600_000;

export class Checkpoints {
  /** Earliest first. */
  readonly #stored: StoredCheckpoint[];
  #weight: number;
  /** The earliest wall time for the next checkpoint. */
  #notBefore = 0;

  constructor(kept: readonly StoredCheckpoint[] = []) {
    this.#stored = [...kept];
    this.#weight = kept.reduce((sum, { checkpoint }) => sum + checkpoint.weight, 0);
  }

  /** Takes a checkpoint if one is due. `wallNow` returns milliseconds. */
  saveCheckpoint(world: World, inputs: number, wallNow: () => number): void {
    const last = this.#stored.at(-1);
    if (last && world.now < last.at + SPACING) return;
    const started = wallNow();
    if (last && started < this.#notBefore) return;
    const checkpoint = world.checkpoint();
    const { now: at, executed, lastEventId: lastEvent } = world;
    this.#stored.push({ at, executed, inputs, lastEvent, checkpoint });
    this.#weight += checkpoint.weight;
    while (this.#weight > MAX_WEIGHT && this.#stored.length > 2) this.#thin();
    const ended = wallNow();
    this.#notBefore = ended + (ended - started) / SHARE;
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
  upTo({ executed, inputs }: Position): Checkpoints {
    return new Checkpoints(this.#stored.filter((kept) => kept.executed <= executed && kept.inputs <= inputs));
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
    this.#weight -= gone!.checkpoint.weight;
  }
}
