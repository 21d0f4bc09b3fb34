/** Paces a story (the narration of an action's effects): slow enough to read each caption, fast through waits. */

import type { StoryPacing } from '../../diagnosis/select-story.ts';
import type { Micros } from '../../protocol/events.ts';

/** A wait that outlasts its caption is skipped by this factor. */
export const SKIP_FACTOR = 10;

const TYPING_TIME: Micros = 1_000_000;

export class StoryPace {
  #pacing: StoryPacing | null = null;
  /** Wall time for which the current caption has been shown while time was running. */
  #shownMs = 0;
  /** The phase during which the user last entered a command. */
  #hurried: StoryPacing | null = null;

  get pacing(): StoryPacing | null {
    return this.#pacing;
  }

  /** Returns true if there is a new caption to read. */
  follow(pacing: StoryPacing | null): boolean {
    const isNew = pacing?.key !== this.#pacing?.key;
    this.#pacing = pacing;
    if (!isNew) return false;
    this.#shownMs = 0;
    return pacing !== null;
  }

  played(wallMs: number): void {
    this.#shownMs += wallMs;
  }

  /** Ends this story's slow motion, in which a command's few virtual milliseconds would take seconds. */
  hurry(): void {
    this.#hurried = this.#pacing;
  }

  /** True if `hurry` applies to this phase. A later election stays slow, since people type while they wait for it. */
  get isHurried(): boolean {
    const [current, hurried] = [this.#pacing, this.#hurried];
    return current !== null && current.story === hurried?.story && (!current.isVote || hurried.isVote === true);
  }

  /** True while a command has ended the slow motion of steps that are over before anyone could have typed it. */
  get isCatchingUp(): boolean {
    return this.isHurried && !this.#pacing!.isWait && this.#pacing!.span < TYPING_TIME;
  }

  /** Virtual seconds per wall second at a chosen speed of 1. */
  get factor(): number {
    if (!this.#pacing) return 1;
    const { span, readMs, until, isWait } = this.#pacing;
    const evenRate = Math.max(span, 1) / (readMs * 1000);
    // Spread the phase over its reading time. With a known end, allow twice that, as ticks may have been cut short.
    if (this.#shownMs < (until === undefined ? readMs : 2 * readMs)) return evenRate;
    return isWait ? Math.max(evenRate, SKIP_FACTOR) : 1;
  }

  /** How much virtual time may pass before the phase ends. */
  remaining(current: Micros): Micros {
    const until = this.#pacing?.until ?? 0;
    return until > current ? until - current : Number.POSITIVE_INFINITY;
  }
}
