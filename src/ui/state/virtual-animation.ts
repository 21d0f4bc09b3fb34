/**
 * Plays a Web Animation from one virtual (simulated) time to another. The browser runs it off the main thread, and the
 * caller keeps it in step with the virtual clock by calling `follow`.
 */
import type { Micros } from '../../protocol/events.ts';

/** The nominal duration of the movement in milliseconds. `follow` sets the playback rate to fit the virtual span. */
const LENGTH = 1000;
/** The animation outlasts its movement by this factor, because ending one costs Chromium main-thread frames. */
const HOLD_FACTOR = 3;
/** The animation is resynchronised when it is this far off the clock, in real time. */
const TOLERANCE_MS = 50;

export class VirtualAnimation {
  readonly #animation: Animation;
  readonly #since: Micros;
  readonly #until: Micros;
  #rate = 0;
  #startTime = 0;

  constructor(element: Element, keyframes: readonly (Keyframe & { offset: number })[], since: Micros, until: Micros) {
    const moving = keyframes.map((keyframe) => ({ ...keyframe, offset: keyframe.offset / HOLD_FACTOR }));
    const timing = { duration: LENGTH * HOLD_FACTOR, fill: 'both' } as const;
    this.#animation = element.animate([...moving, { ...keyframes.at(-1), offset: 1 }], timing);
    this.#since = since;
    this.#until = Math.max(until, since + 1);
  }

  /** `rate` is in virtual seconds per second. */
  follow(now: Micros, rate: number): void {
    const startTime = performance.now() - (now - this.#since) / 1000 / rate;
    if (rate === this.#rate && Math.abs(startTime - this.#startTime) < TOLERANCE_MS) return;
    [this.#rate, this.#startTime] = [rate, startTime];
    this.#animation.playbackRate = (LENGTH * 1000 * rate) / (this.#until - this.#since);
    this.#animation.startTime = startTime;
  }

  cancel(): void {
    this.#animation.cancel();
  }
}
