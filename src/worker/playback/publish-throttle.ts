/** Spaces out costly deltas while playing, so that most of the worker's time goes to the simulation. */

/** A delta that takes less than this is sent with every frame. */
const CHEAP_MS = 4;
/** The pause after a costly delta, as a multiple of its cost. */
const PAUSE_FACTOR = 4;
const LONGEST_PAUSE_MS = 60;

export class PublishThrottle {
  #dueAt = 0;

  /** Takes the wall times at which work on a delta began and ended. */
  note(startedAt: number, endedAt: number): void {
    const cost = endedAt - startedAt;
    this.#dueAt = cost < CHEAP_MS ? 0 : endedAt + Math.min(LONGEST_PAUSE_MS, cost * PAUSE_FACTOR);
  }

  isDue(wall: number): boolean {
    return wall >= this.#dueAt;
  }
}
