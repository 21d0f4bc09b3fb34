/** How busy the containers are that have a `cpu` setting. See docs/load.md. */
import type { Micros } from './events.ts';

/** A task takes no new connection while this many requests wait. It is the backlog of the measured server. */
export const BACKLOG = 128;

/** A queue is shown from this length on. Shorter ones come and go at any load, so their count would flicker. */
export const LONG_QUEUE = 3;

/** `arriving` and `answering` are averages over this many whole seconds, so those of several tasks add up. */
export const RATE_SECONDS = 4;

/** Arrivals are kept for this many whole seconds, which evens out the visitors' randomness. */
export const ARRIVAL_SECONDS = 20;

/** A queue that empties within this time has only met a burst. */
export const BEHIND_AFTER: Micros = 3_000_000;

/** The latest time in which a queue was long. It lasts until the queue is empty, and `until` is null meanwhile. */
export interface Behind {
  readonly since: Micros;
  readonly until: Micros | null;
}

/** The items that a queue server holds for its workers. `arrivals` counts them in each second, back from `second`. */
export interface Backlog extends Behind {
  readonly second: number;
  readonly arrivals: readonly number[];
}

export interface TaskLoad {
  readonly machine: string;
  readonly container: string;
  /** Ids. Null for a container outside the swarm. */
  readonly task: string | null;
  readonly service: string | null;
  /** The CPU time of one request. */
  readonly cost: Micros;
  /** Its CPU limit in cores, or 0. */
  readonly limit: number;
  /** It fetches its items itself, so they wait in another service's queue, and `arriving` counts only those taken. */
  readonly isWorker: boolean;
  /** The requests behind the one that it computes, including those whose client has left. */
  readonly waiting: number;
  /** Requests a second, including those that found the queue full. */
  readonly arriving: number;
  readonly answering: number;
  /** The requests of each of the last `ARRIVAL_SECONDS`, newest first. */
  readonly arrivals?: readonly number[];
  /** Absent if it has always kept up. */
  readonly behind?: Behind;
  /** The requests a second that it could answer, if the other tasks on its node went on as they do. */
  readonly capacity: number;
  /** The constraint on `capacity`. `core`: a task computes one request at a time. */
  readonly boundBy: 'core' | 'limit' | 'node';
  /** The cores that it used in the last whole second, as `docker stats` shows them. */
  readonly cores: number;
  /** The share of its capacity that it used in that second, from 0 to 1. It is 1 at once if a queue builds up. */
  readonly busy: number;
}
