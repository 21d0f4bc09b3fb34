/** How busy the containers are that have a `cpu` setting. See docs/load.md. */
import type { Micros } from './events.ts';

/** A task takes no new connection while this many requests wait. It is the backlog of the measured server. */
export const BACKLOG = 128;

/** `arriving` and `answering` are averages over this many whole seconds, so those of several tasks add up. */
export const RATE_SECONDS = 4;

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
  /** The requests a second that it could answer, if the other tasks on its node went on as they do. */
  readonly capacity: number;
  /** What sets `capacity`. `core`: a task computes one request at a time. */
  readonly boundBy: 'core' | 'limit' | 'node';
  /** The cores that it used in the last whole second, as `docker stats` shows them. */
  readonly cores: number;
  /** The share of its capacity that it used in that second, from 0 to 1. */
  readonly busy: number;
}
