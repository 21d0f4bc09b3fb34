/** Wraps a Web Animation that spans two virtual times. It runs off the main thread, in step with the virtual clock. */
import type { Micros } from '../../protocol/events.ts';

/** Its length on its own timeline. The playback rate fits that to the virtual time span. */
const LENGTH = 1000;
/** The animation holds its last keyframe until it is cancelled, because ending costs Chromium main-thread frames. */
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
