/**
 * Keeps polling out of the recording. A read that goes through the cluster sends messages and draws random numbers, so an exact replay needs it as an
 * input. Once a read has been repeated often enough to be polling (`watch`, a progress bar, a script's loop), `World.peek` answers it instead.
 * The same goes for a command that looks up one task or node after another, as `docker service logs` does for its prefixes.
 */
import type { ApiRequest, Peeked } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { World } from './world.ts';

/** This many reads in a row go through the cluster, so that a typed command shows its way to the leader. */
export const RECORDED_REPEATS = 10;

/** A longer pause ends a series. Slower polling takes days to fill a recording. */
const SERIES_GAP: Micros = 60_000_000;

/** Matches the path of one task or node, and captures its collection. A cluster can have thousands of these. */
const ONE_OF_MANY = /^(?:\/v[\d.]+)?(\/(?:tasks|nodes)\/)[^/]+$/;

export class Polling {
  /** By host and path, least recently read first. A collection's series counts the different objects that were read. */
  readonly #series = new Map<string, { reads: number; lastAt: Micros }>();

  /** Returns the answer if this request is polling and can be answered without running it. */
  answer(world: Pick<World, 'now' | 'peek'>, host: string, request: ApiRequest): Peeked | null {
    if (request.method !== 'GET' && request.method !== 'HEAD') return null;
    for (const [key, { lastAt }] of this.#series) {
      if (Math.abs(world.now - lastAt) <= SERIES_GAP) break;
      this.#series.delete(key);
    }
    const reads = this.#count(`${host} ${request.path}`, 1, world.now);
    const collection = ONE_OF_MANY.exec(request.path)?.[1];
    const objects = collection ? this.#count(`${host} ${collection}`, reads === 1 ? 1 : 0, world.now) : 0;
    return Math.max(reads, objects) > RECORDED_REPEATS ? world.peek(host, request) : null;
  }

  /** Adds to a series, and returns its length. */
  #count(key: string, added: number, now: Micros): number {
    const reads = (this.#series.get(key)?.reads ?? 0) + added;
    this.#series.delete(key);
    this.#series.set(key, { reads, lastAt: now });
    return reads;
  }
}
