/**
 * Converts between virtual time and positions on the time bar's track. A position (`share`) runs from 0 at the left end
 * to 1 at the right. Time is not to scale, so that an election of a few milliseconds is still wide enough to see.
 * `chapters.ts` gives each chapter (an action, or a step of what it caused) its width. This file divides that width
 * among the chapter's beats (the spans of one caption each), and time is linear only within a beat.
 */

import { cached } from '../../../lib/cached.ts';
import type { Beat, ChapterStep } from '../../../protocol/beat.ts';
import type { Micros } from '../../../protocol/events.ts';
import { type Chapter, chapterAt } from './chapters.ts';

/** The time span and the position of one beat. */
export interface Segment {
  from: Micros;
  until: Micros;
  left: number;
  width: number;
}

/**
 * The relative widths of beats. A caption of usual length weighs 1, and a group of highlighted messages `highlight`.
 * The beats outside any story (narrated change) share `gap`. Every beat gets `least` on top.
 */
const WEIGHTS = { least: 0.05, highlight: 1.6, gap: 8 } as const;
/** How many groups of highlighted messages a step in progress leaves space for. */
const EXPECTED_HIGHLIGHTS: Partial<Record<ChapterStep, number>> = {
  election: 2,
  takeover: 3,
  down: 2,
  rescheduled: 1,
  created: 3,
  scheduled: 1,
  drained: 1,
  'task-fails': 1,
  'restart-delay': 1,
  'update-starts': 1,
  slots: 12,
};
/** The expected duration of a caption that does not state one. */
const DEFAULT_CAPTION_SPAN: Micros = 3_000_000;
/** After a story, the playhead takes this long to reach the end of the track. */
const RUN_OUT_TIME: Micros = 4_000_000;

export class TrackMap {
  readonly #chapters: readonly Chapter[];
  readonly #end: Micros;
  readonly #segments = new Map<Chapter, Segment[]>();

  /** `end` is the newest time. */
  constructor(chapters: readonly Chapter[], end: Micros) {
    this.#chapters = chapters;
    this.#end = end;
  }

  shareOf(time: Micros): number {
    const at = Math.max(0, Math.min(time, this.#end));
    const { from, until, left, width } = this.segmentAt(at);
    return until > from ? left + (width * (at - from)) / (until - from) : left;
  }

  /** Returns the time at a position, or the newest time if the position lies beyond it. */
  timeAt(share: number): Micros {
    if (share <= 0) return 0;
    if (share >= this.shareOf(this.#end)) return this.#end;
    const hasBegun = ({ left }: Segment | Chapter): boolean => left <= share;
    const { from, until, left, width } = this.#segmentsOf(this.#chapters.findLast(hasBegun)!).findLast(hasBegun)!;
    return Math.round(from + ((until - from) * (share - left)) / width);
  }

  segmentAt(at: Micros): Segment {
    return this.#segmentsOf(chapterAt(this.#chapters, at)).findLast(({ from }) => from <= at)!;
  }

  #segmentsOf(chapter: Chapter): Segment[] {
    return cached(this.#segments, chapter, () => segmentsOf(chapter, this.#end));
  }
}

/** Divides the part of a chapter that time has filled among its beats, by their weights. */
function segmentsOf(chapter: Chapter, end: Micros): Segment[] {
  const { beats } = chapter;
  const last = chapter.until ?? Math.max(end, beats.at(-1)!.at);
  const length = Math.max(1, last - chapter.from);
  const untilOf = (index: number): Micros => beats[index + 1]?.at ?? last;
  const weights = beats.map((beat, index) => WEIGHTS.least + weightOf(beat, untilOf(index) - beat.at, length));
  const total = weights.reduce((sum, weight) => sum + weight);
  const filled = chapter.width * progressOf(chapter, total, length);
  let { left } = chapter;
  return beats.map(({ at }, index) => {
    const segment = { from: at, until: untilOf(index), left, width: filled * (weights[index]! / total) };
    left += segment.width;
    return segment;
  });
}

/** Weighs a beat by how much of its expected `span` has passed. One between stories is weighed by its duration. */
function weightOf({ story, highlight }: Beat, duration: Micros, chapterLength: Micros): number {
  if (highlight) return WEIGHTS.highlight * softLimit(duration / Math.max(1, highlight.span));
  return story ? softLimit(duration / (story.span || DEFAULT_CAPTION_SPAN)) : (WEIGHTS.gap * duration) / chapterLength;
}

/** A beat that outlasts its expected time keeps growing, up to twice its weight. */
const softLimit = (ratio: number): number => (ratio <= 1 ? ratio : 2 - 1 / ratio);

/**
 * Returns the share of a chapter's width that its time has filled. It never falls. A step in progress compares its
 * beats' `weight` with the expected total, and stays below 1 until it ends.
 */
function progressOf({ story, from, until }: Chapter, weight: number, length: Micros): number {
  if (until !== null) return 1;
  if (!story) return from === 0 ? 1 : Math.min(1, length / RUN_OUT_TIME);
  const expected = 1 + WEIGHTS.least + WEIGHTS.highlight * (EXPECTED_HIGHLIGHTS[story.step] ?? 0);
  return weight / (Math.max(expected, weight) + WEIGHTS.least);
}
