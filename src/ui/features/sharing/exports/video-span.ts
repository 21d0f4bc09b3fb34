/**
 * Chooses the time span of a video: the last 30 seconds, or the latest story (a narrated change, such as a failover). A
 * beat is the span of one caption.
 */
import type { Beat } from '../../../../protocol/beat.ts';
import type { Micros } from '../../../../protocol/events.ts';
import { jointsOf, storyIdOf } from '../../../../protocol/joint-beats.ts';

export interface TimeSpan {
  from: Micros;
  until: Micros;
}

/** A story's video includes this much time before and after it. */
const MARGIN: Micros = 1_000_000;
const RECENT_DURATION: Micros = 30_000_000;

export const recentSpan = (now: Micros): TimeSpan => ({ from: Math.max(0, now - RECENT_DURATION), until: now });

/** Returns the span of the latest story that has begun by `now`. `end` is the end of the recording. */
export function storySpan(beats: readonly Beat[], now: Micros, end: Micros): TimeSpan | null {
  const trigger = beats.findLast(({ at, story }) => story && at <= now)?.story?.trigger;
  if (trigger === undefined) return null;
  // A story is identified by its trigger, the event that began it. Stories that overlap (`joints`) count as one.
  const joints = jointsOf(beats);
  const isInStory = ({ story }: Beat): boolean =>
    story !== null && storyIdOf(story.trigger, joints) === storyIdOf(trigger, joints);
  const [first, last] = [beats.findIndex(isInStory), beats.findLastIndex(isInStory)];
  // The margins must not reach into another story. `afterEarlierStory` is the index of the beat that follows the
  // previous story. Without one, `findLastIndex` gives -1, so it is 0 and the margin stops only at time 0.
  const afterEarlierStory = beats.slice(0, first).findLastIndex(({ story }) => story) + 1;
  const nextStoryBeat = beats.slice(last + 1).find(({ story }) => story);
  return {
    from: Math.max(beats[first]!.at - MARGIN, afterEarlierStory > 0 ? beats[afterEarlierStory]!.at : 0),
    until: Math.min((beats[last + 1]?.at ?? end) + MARGIN, nextStoryBeat ? nextStoryBeat.at - 1 : end),
  };
}

/** Estimates the fraction of a video that is done at `at`. All beats play for about equally long. */
export function videoProgress(beats: readonly Beat[], { from, until }: TimeSpan, at: Micros): number {
  if (at >= until) return 1;
  const starts = [from, ...beats.map((beat) => beat.at).filter((start) => start > from && start < until)];
  const index = starts.findLastIndex((start) => start <= at);
  // (whole beats played + the fraction of the current one) / all beats. Halfway through the second of four is 1.5 / 4.
  return (index + (at - starts[index]!) / ((starts[index + 1] ?? until) - starts[index]!)) / starts.length;
}
