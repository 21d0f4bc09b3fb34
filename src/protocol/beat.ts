/**
 * A beat is a span of the simulation's history with one caption. The time bar groups beats into chapters, and Previous
 * and Next jump to their stops. A story (`story.ts`) is the narration of one action and its effects.
 */
import type { EventId, Micros } from './events.ts';
import { type ShownMessages, type Topic, TURN_STAGES } from './highlight.ts';
import type { StoryStep } from './story.ts';

/** A chapter of the time bar. An `election` makes two: the votes take milliseconds, and the `takeover` seconds. */
export type ChapterStep = StoryStep | 'takeover';

export interface BeatStory {
  readonly trigger: EventId;
  readonly step: ChapterStep;
  /** After an election, the step `down` begins with a wait, and is named after that until it has ended. */
  readonly namedAs?: ChapterStep;
  /** The steps that are expected to follow. */
  readonly coming: readonly ChapterStep[];
  readonly nodes: readonly string[];
  /** A key that changes whenever the caption does. */
  readonly caption: string;
  /** How long that caption is expected to hold. */
  readonly span: Micros;
  /** Set if stories overlap; the other fields then describe the current one. `names` are all subjects at this step. */
  readonly joint?: { readonly names: readonly string[]; readonly parts: readonly BeatPart[] };
}

export interface BeatPart extends Pick<BeatStory, 'trigger' | 'coming'> {
  /** Its nodes, services or tasks. */
  readonly names: readonly string[];
}

/** A span with one caption and at most one group (`stretch`) of highlighted messages. It lasts until the next beat. */
export interface Beat {
  readonly at: Micros;
  /** Null while no story is in progress, which includes its closing recap. */
  readonly story: BeatStory | null;
  /** `span` is how long the stretch is expected to last. */
  readonly highlight: { readonly topic: Topic; readonly stretch: number; readonly span: Micros } | null;
  /** The time that shows it best, at which Previous and Next pause. Null if it brings nothing new. */
  readonly stop: Micros | null;
  /** The duration of the step that this beat ends, if two events mark it. */
  readonly lasted?: Micros;
}

export const NO_BEATS: readonly Beat[] = [];

/** A beat has at most one stop, but a scheduling decision in a view that shows it has one midway through each stage. */
function stopsIn({ at, stop, highlight }: Beat, shown: ShownMessages): Micros[] {
  if (stop === null) return [];
  if (shown !== 'decisions' || highlight?.topic !== 'decision' || stop === at) return [stop];
  return TURN_STAGES.map((_, index) => at + Math.floor((highlight.span * (index + 0.5)) / TURN_STAGES.length));
}

const stopsOf = (beats: readonly Beat[], shown: ShownMessages): Micros[] =>
  beats.flatMap((beat) => stopsIn(beat, shown)).sort((a, b) => a - b);

export const stopAfter = (beats: readonly Beat[], now: Micros, shown: ShownMessages): Micros | undefined =>
  stopsOf(beats, shown).find((stop) => stop > now);

export const stopBefore = (beats: readonly Beat[], now: Micros, shown: ShownMessages): Micros | undefined =>
  stopsOf(beats, shown).findLast((stop) => stop < now);
