/** A branch's history as the viewer meets it. The time bar makes its chapters of beats, and Previous and Next go to their stops. */
import type { EventId, Micros } from './events.ts';
import { type ShownMessages, type Topic, TURN_STAGES } from './highlight.ts';
import type { StoryStep } from './story.ts';

/** A story's step `election` is two chapters: the votes take milliseconds, and the winner's `takeover` takes seconds. */
export type ChapterStep = StoryStep | 'takeover';

export interface BeatStory {
  readonly trigger: EventId;
  readonly step: ChapterStep;
  /** After an election, the step `down` begins with a wait, and is named after that until it has ended. */
  readonly namedAs?: ChapterStep;
  /** The steps that are expected to follow. */
  readonly coming: readonly ChapterStep[];
  readonly nodes: readonly string[];
  /** Changes with the caption. */
  readonly caption: string;
  /** How long that caption is expected to hold. */
  readonly span: Micros;
  /** Set in a joint story, of which the other fields describe the current part. `names` are the subjects of all parts at this step. */
  readonly joint?: { readonly names: readonly string[]; readonly parts: readonly BeatPart[] };
}

export interface BeatPart extends Pick<BeatStory, 'trigger' | 'coming'> {
  /** Its nodes, services or tasks. */
  readonly names: readonly string[];
}

/** A time with one caption and at most one stretch of highlights. It lasts until the next beat. */
export interface Beat {
  readonly at: Micros;
  /** Null while no story moves, which includes a recap. */
  readonly story: BeatStory | null;
  /** `span` is how long the stretch is expected to last. */
  readonly highlight: { readonly topic: Topic; readonly stretch: number; readonly span: Micros } | null;
  /** The moment that shows it best. Null if it brings nothing new. */
  readonly stop: Micros | null;
  /** The duration of the step that this beat ends, if two events mark it. */
  readonly lasted?: Micros;
}

export const NO_BEATS: readonly Beat[] = [];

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
