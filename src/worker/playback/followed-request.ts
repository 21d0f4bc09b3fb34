/**
 * The playhead within a followed request, whose path the page shows hop by hop as a "story". The hops take
 * microseconds, so the story has its own clock. The pages get the snapshot of each hop, while the cluster stands still.
 */
import { type FollowedPlace, lengthMs, stepIndexAt, stopOf } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { ReplayedRequest } from '../../sandbox/history/replay-request.ts';

export class FollowedRequest {
  readonly #replayed: ReplayedRequest;
  /** Whether time plays again afterwards. */
  readonly wasPlaying: boolean;
  #ms = 0;

  constructor(replayed: ReplayedRequest, wasPlaying: boolean) {
    this.#replayed = replayed;
    this.wasPlaying = wasPlaying;
  }

  get ms(): number {
    return this.#ms;
  }

  set ms(ms: number) {
    this.#ms = Math.max(0, Math.min(lengthMs(this.#replayed.story), ms));
  }

  get isOver(): boolean {
    return this.#ms === lengthMs(this.#replayed.story);
  }

  get snapshot(): Snapshot {
    return this.#replayed.snapshots[this.#index]!;
  }

  /**
   * The position to save in a link. A request that ran on a copy is not in the recording, so it includes its inputs.
   */
  get place(): FollowedPlace {
    const { story, run } = this.#replayed;
    const place = { request: story.ref, ms: this.#ms };
    return story.ref.copyOf === undefined ? place : { ...place, copy: { inputs: run.inputs, end: run.end } };
  }

  get #index(): number {
    return stepIndexAt(this.#replayed.story, this.#ms);
  }

  /** Plays `ms`. Returns true if it has stopped: at the end, or with `stepByStep` at the next step. */
  play(ms: number, stepByStep: boolean): boolean {
    const { story } = this.#replayed;
    const halt = (stepByStep && story.steps.map(stopOf).find((stop) => stop > this.#ms)) || lengthMs(story);
    this.ms = Math.min(halt, this.#ms + ms);
    return this.#ms === halt;
  }

  step(direction: 'previous' | 'next'): void {
    const { steps } = this.#replayed.story;
    this.ms = stopOf(steps[this.#index + (direction === 'next' ? 1 : -1)] ?? steps[this.#index]!);
  }
}
