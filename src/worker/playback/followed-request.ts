/**
 * The playhead within a followed request. Its steps take microseconds or share an instant, so the story has a clock of its
 * own. Meanwhile the pages get the cluster as it was at each step, and the cluster itself stands still.
 */
import { type FollowedPlace, lengthMs, stepIndexAt, stopOf } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { ReplayedRequest } from '../../sandbox/history/replay-request.ts';

export class FollowedRequest {
  readonly #retold: ReplayedRequest;
  /** Whether time plays again afterwards. */
  readonly wasPlaying: boolean;
  #ms = 0;

  constructor(retold: ReplayedRequest, wasPlaying: boolean) {
    this.#retold = retold;
    this.wasPlaying = wasPlaying;
  }

  get ms(): number {
    return this.#ms;
  }

  set ms(ms: number) {
    this.#ms = Math.max(0, Math.min(lengthMs(this.#retold.story), ms));
  }

  get isOver(): boolean {
    return this.#ms === lengthMs(this.#retold.story);
  }

  get snapshot(): Snapshot {
    return this.#retold.snapshots[this.#index]!;
  }

  /** A request on a copy is not in the recording, so its place includes the copy's inputs. */
  get place(): FollowedPlace {
    const { story, run } = this.#retold;
    const place = { request: story.ref, ms: this.#ms };
    return story.ref.copyOf === undefined ? place : { ...place, copy: { inputs: run.inputs, end: run.end } };
  }

  get #index(): number {
    return stepIndexAt(this.#retold.story, this.#ms);
  }

  /** Returns true if it has come to a halt: at the end, or with `stepByStep` at the next stop. */
  play(ms: number, stepByStep: boolean): boolean {
    const { story } = this.#retold;
    const halt = (stepByStep && story.steps.map(stopOf).find((stop) => stop > this.#ms)) || lengthMs(story);
    this.ms = Math.min(halt, this.#ms + ms);
    return this.#ms === halt;
  }

  step(direction: 'previous' | 'next'): void {
    const { steps } = this.#retold.story;
    this.ms = stopOf(steps[this.#index + (direction === 'next' ? 1 : -1)] ?? steps[this.#index]!);
  }
}
