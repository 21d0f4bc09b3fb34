/**
 * Divides the track among a branch's beats. A chapter's width follows from what happens in it and not from its duration,
 * so it does not change while time passes.
 */
import type { Beat, BeatStory, ChapterStep } from '../../../protocol/beat.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';

export interface Chapter {
  /**
   * A `step` of the open story, or one that is `coming`; a whole story that is `closed`; or the `gap` between stories. A gap
   * is not always a time of rest.
   */
  kind: 'step' | 'coming' | 'closed' | 'gap';
  story: BeatStory | null;
  /** Empty if the chapter has not begun. `from` is then infinite. */
  beats: Beat[];
  from: Micros;
  /** Null until it has ended. */
  until: Micros | null;
  /** As shares of the track. */
  left: number;
  width: number;
}

export interface ChapterFocus {
  /** The trigger of the story whose steps are shown. */
  open: EventId | null;
  /** The open story cannot go on, which the gap after it has to say. */
  isStuck: boolean;
  /** See `lastGapGrowth`. */
  growth: number;
  /** Long gaps are wider, for the plot of the waiting time. */
  favoursGaps?: boolean;
}

/** A step that is not listed weighs 1. */
const STEP_WEIGHTS: Partial<Record<ChapterStep, number>> = {
  'leader-fails': 0.85,
  timers: 1.12,
  election: 1.2,
  takeover: 0.9,
  down: 1.45,
  rescheduled: 1.25,
  created: 1.5,
  slots: 3,
};
const CLOSED_WEIGHT = 0.3;
const GAP_WEIGHTS = { least: 0.35, perDoubling: 0.2, perHighlight: 0.15, most: 1.5 } as const;
/** The open story keeps this share of the track, however long the session is. */
const MIN_OPEN_SHARE = 0.7;
/** So does one election: the open story's, or else the latest. */
const MIN_ELECTION_SHARE = 0.15;
const SHORT_GAP: Micros = 30_000_000;
const FAVOURED_GAP = { from: 10_000_000, factor: 4 } as const;
const NEVER = Number.POSITIVE_INFINITY;

const START: Beat = { at: 0, story: null, highlight: null, stop: null };

/** Returns the story at this time, or else the last one before it, or else the first. */
export const storyAt = (beats: readonly Beat[], now: Micros): EventId | null =>
  (beats.findLast(({ at, story }) => story && at <= now) ?? beats.find(({ story }) => story))?.story?.trigger ?? null;

const doublings = (span: Micros): number => Math.floor(Math.log2(Math.max(1, span / SHORT_GAP)));

/** Counts how often the time since the last story has doubled. Its gap widens in these steps. */
export function lastGapGrowth(beats: readonly Beat[], end: Micros): number {
  const index = beats.findLastIndex(({ story }) => story);
  return index < 0 ? 0 : doublings(end - (beats[index + 1]?.at ?? end));
}

export const chapterAt = (chapters: readonly Chapter[], at: Micros): Chapter =>
  chapters.findLast(({ from }) => from <= at) ?? chapters[0]!;

/** Returns a step's true duration, or null if it is unknown: a step goes on unseen while another story is told. */
export function durationOf(chapters: readonly Chapter[], index: number): Micros | null {
  const { kind, story, from, until } = chapters[index]!;
  if (kind !== 'step' || until === null) return null;
  const isOfOther = (other?: Chapter): boolean => Boolean(other?.story && other.story.trigger !== story?.trigger);
  const isFirst = chapters.findIndex((other) => other.story?.trigger === story?.trigger) === index;
  return isOfOther(chapters[index + 1]) || (!isFirst && isOfOther(chapters[index - 1])) ? null : until - from;
}

/** Without beats, the whole track is one gap. */
export function chaptersOf(beats: readonly Beat[], focus: ChapterFocus): Chapter[] {
  const votes = beats.filter(({ story }) => story?.step === 'election').map(({ story }) => story!.trigger);
  const voting = votes.find((trigger) => trigger === focus.open) ?? votes.at(-1);
  const isOpen = ({ story }: Pick<Chapter, 'story'>): boolean => story?.trigger === focus.open;
  const isElection = ({ story }: Pick<Chapter, 'story'>): boolean =>
    story?.step === 'election' && story.trigger === voting;
  const chapters = grouped(beats, (beat) => isOpen(beat) || isElection(beat));
  const moving = beats.at(-1)?.story;
  if (moving?.trigger === focus.open)
    chapters.push(...moving.coming.map((step) => emptyChapter('coming', { ...moving, step }, NEVER)));
  if (moving) chapters.push(emptyChapter('gap', null, NEVER));

  const afterOpen = chapters[chapters.findLastIndex(isOpen) + 1];
  const stuck = focus.isStuck && afterOpen?.kind === 'gap' ? afterOpen : null;
  for (const chapter of chapters) chapter.width = chapter === stuck ? GAP_WEIGHTS.most : weightOf(chapter, focus);
  reserve(chapters, MIN_OPEN_SHARE, (chapter) => isOpen(chapter) || chapter === stuck);
  const election = chapters.findLast(isElection);
  reserve(chapters, MIN_ELECTION_SHARE, (chapter) => chapter === election);
  let left = 0;
  for (const chapter of chapters) {
    chapter.left = left;
    left += chapter.width;
  }
  return chapters;
}

function emptyChapter(kind: Chapter['kind'], story: BeatStory | null, from: Micros): Chapter {
  return { kind, story, beats: [], from, until: null, left: 0, width: 0 };
}

function grouped(beats: readonly Beat[], showsStep: (beat: Beat) => boolean): Chapter[] {
  const chapters: Chapter[] = [];
  for (const beat of beats[0]?.at === 0 ? beats : [START, ...beats]) {
    const { at, story } = beat;
    const kind = !story ? 'gap' : showsStep(beat) ? 'step' : 'closed';
    const last = chapters.at(-1);
    const isSameStory = last?.kind === kind && last.story?.trigger === story?.trigger;
    if (!isSameStory || (kind === 'step' && last.story?.step !== story?.step)) {
      if (last) last.until = at;
      chapters.push(emptyChapter(kind, story, at));
    }
    chapters.at(-1)!.beats.push(beat);
  }
  return chapters;
}

function weightOf({ kind, story, beats, from, until }: Chapter, { growth, favoursGaps }: ChapterFocus): number {
  if (story) return kind === 'closed' ? CLOSED_WEIGHT : (STEP_WEIGHTS[story.step] ?? 1);
  const { least, perDoubling, perHighlight, most } = GAP_WEIGHTS;
  const length = until === null ? growth : doublings(until - from);
  const factor = favoursGaps && (until ?? NEVER) - from >= FAVOURED_GAP.from ? FAVOURED_GAP.factor : 1;
  return (
    factor * Math.min(most, least + perDoubling * length + perHighlight * beats.filter((beat) => beat.highlight).length)
  );
}

/** Scales the widths to a sum of 1, of which the chosen chapters have at least `least`. */
function reserve(chapters: readonly Chapter[], least: number, isChosen: (chapter: Chapter) => boolean): void {
  const sum = (list: readonly Chapter[]): number => list.reduce((total, { width }) => total + width, 0);
  const [all, chosen] = [sum(chapters), sum(chapters.filter(isChosen))];
  const share = chosen > 0 ? Math.max(least, chosen / all) : 0;
  for (const chapter of chapters) chapter.width *= isChosen(chapter) ? share / chosen : (1 - share) / (all - chosen);
}
