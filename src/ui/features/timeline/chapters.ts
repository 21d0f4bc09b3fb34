/**
 * Lays out the time bar's track as chapters: one per user action, with the current action expanded into the steps of
 * its story. A story is a narrated change, such as a failover; overlapping ones form a joint story; a beat is the span
 * of one caption. Widths follow from content, not duration, so they stay put while time passes. After `kill node1`, the
 * track might read: Setup | kill node1 | Timers run out | Election | New leader | (gap).
 */
import type { Beat, BeatStory, ChapterStep } from '../../../protocol/beat.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import { jointsOf, namesOf, storyIdOf } from '../../../protocol/joint-beats.ts';
import { namedLabel, stepLabels } from './chapter-text.ts';
import type { ActionEntry } from './use-actions.ts';

export interface Chapter {
  /**
   * `step`: a step of the expanded story. `coming`: an expected step. `action`: an action, up to its steps. `earlier`
   * and `later`: the actions that do not fit. `gap`: the time after a step, which need not be idle.
   */
  kind: 'step' | 'coming' | 'action' | 'earlier' | 'later' | 'gap';
  /** The actions that it stands for. */
  entries: readonly ActionEntry[];
  duration?: Micros | undefined;
  story: BeatStory | null;
  /** The nodes, services or tasks that a step of a joint story is about. */
  names: readonly string[];
  /** Empty if the chapter has not begun. `from` is then infinite. */
  beats: Beat[];
  from: Micros;
  /** Null until it has ended. */
  until: Micros | null;
  /** As fractions of the track's width. */
  left: number;
  width: number;
}

export interface ChapterFocus {
  /** The index of the entry that is expanded. */
  current: number;
  /** The event that began the open story, which is the one whose steps are shown. */
  open: EventId | null;
  /** The open story cannot go on, which the gap after it has to say. */
  isStuck: boolean;
  /** The playhead has passed the open story. */
  isOver: boolean;
  /** See `lastGapGrowth`. */
  growth: number;
  /** The track's width in pixels. */
  width: number;
}

/** The relative width of each step. The default is 1. */
const STEP_WEIGHTS: Partial<Record<ChapterStep, number>> = {
  'leader-fails': 0.95,
  timers: 1.12,
  election: 1.2,
  takeover: 0.9,
  down: 1.45,
  rescheduled: 1.25,
  created: 1.5,
  slots: 3,
};
/** A gap's weight grows with each doubling of its duration, and with each group of messages highlighted in it. */
const GAP_WEIGHTS = { least: 0.35, perDoubling: 0.2, perHighlight: 0.15, most: 1.5 } as const;
/** In pixels. A step's widths are for a weight of 1. `fold` is the width of the `earlier` or `later` chapter. */
const WIDTHS = { step: 62, leastStep: 46, longestName: 150, fold: 72, padding: 16, leastStory: 240 } as const;
/** On a wide track, a step keeps at least the space that this many steps would each get. */
const STEPS_PER_TRACK = 13;
/** More labels than this would compete with the caption. */
const MAX_LABELS = 6;
const SHORT_GAP: Micros = 30_000_000;
const NEVER = Number.POSITIVE_INFINITY;

const EMPTY_BEAT: Beat = { at: 0, story: null, highlight: null, stop: null };

/** Returns the entry's story at this time, or else its last one before it, or else its first. */
export function storyAt(beats: readonly Beat[], { from, until }: ActionEntry, now: Micros): EventId | null {
  const matching = beats.filter(
    ({ at, story }, index) => story && at < (until ?? NEVER) && (beats[index + 1]?.at ?? NEVER) > from,
  );
  const latestBegun = matching.findLast(({ at }) => at <= now && now >= from);
  const beat = latestBegun ?? matching.find(({ at }) => at >= from);
  return beat?.story?.trigger ?? null;
}

/** Counts how often `SHORT_GAP` doubles within the span: 0 below a minute, 1 from a minute, 2 from two minutes. */
const doublings = (span: Micros): number => Math.floor(Math.log2(Math.max(1, span / SHORT_GAP)));

/** Counts how often the time since the last story has doubled. The last gap widens with each doubling. */
export function lastGapGrowth(beats: readonly Beat[], end: Micros): number {
  const index = beats.findLastIndex(({ story }) => story);
  return index < 0 ? 0 : doublings(end - (beats[index + 1]?.at ?? end));
}

export const chapterAt = (chapters: readonly Chapter[], at: Micros): Chapter =>
  chapters.findLast(({ from }) => from <= at) ?? chapters[0]!;

const withLabels = (chapters: readonly Chapter[]): Chapter[] => chapters.filter(({ kind }) => kind !== 'gap');

/** Returns the chapters that are labelled without hovering: the current one, the user's actions, then the nearest. */
export function labelledChapters(chapters: readonly Chapter[], current: Chapter): Chapter[] {
  const rankOf = (chapter: Chapter): number => {
    const distance = Math.abs(chapters.indexOf(chapter) - chapters.indexOf(current));
    const isUserAction = chapter.kind === 'action' && chapter.entries[0]!.kind !== 'setup';
    return isUserAction ? distance / chapters.length : distance;
  };
  // Of two that are equally near, the later one wins.
  return withLabels(chapters)
    .reverse()
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, MAX_LABELS);
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Action names get the width of their text, and the steps share the rest. An empty history is a single gap. */
export function layOutChapters(
  entries: readonly ActionEntry[],
  beats: readonly Beat[],
  focus: ChapterFocus,
  textWidth: (text: string) => number,
): Chapter[] {
  const { width } = focus;
  const [from, to] = expandedRange(entries, beats, focus);
  const fixedWidthOf = ({ kind, entries: [entry] }: Chapter): number => {
    if (kind === 'action') return Math.min(WIDTHS.longestName, textWidth(entry!.briefName) + WIDTHS.padding);
    return kind === 'earlier' || kind === 'later' ? Math.min(WIDTHS.fold, width / 4) : 0;
  };
  const flexibleWidth = (list: readonly Chapter[]): number => width - sum(list.map(fixedWidthOf));
  const collapsed = entries.map((entry) => collapsedChapter(entry, beats));
  // The chapters of the expanded entries, `from` to `to`. More than one means that steps are shown.
  let expanded = entries.slice(from, to + 1).flatMap((entry) => expandedChapters(entry, beats, focus.open));
  // Returns the track if the entries `first` to `last` are named, and those outside are folded into one chapter per
  // side. A lone first entry is named rather than folded.
  const chaptersBetween = (first: number, last: number): Chapter[] => [
    ...(first > 1 ? [linearChapter('earlier', entries.slice(0, first))] : []),
    ...collapsed.slice(first > 1 ? first : 0, from),
    ...expanded,
    ...collapsed.slice(to + 1, last + 1),
    ...(last + 1 < entries.length ? [linearChapter('later', entries.slice(last + 1))] : []),
  ];
  // Returns a chapter's share of the flexible width. A step with a subject's name gets what its label needs.
  const weigh = (chapter: Chapter): number => {
    if (expanded.length > 1 && chapter.entries.length > 0) return chapter.kind === 'gap' ? GAP_WEIGHTS.least / 2 : 0;
    if (chapter.story && chapter.names.length > 0)
      return (textWidth(shortestLabelOf(chapter, chapter.story, expanded)) + WIDTHS.padding / 2) / WIDTHS.leastStep;
    return focus.isStuck && chapter === expanded.at(-1) ? GAP_WEIGHTS.most : weightOf(chapter, focus);
  };
  // If the steps and the action names do not both fit, a story that is over may collapse into its action's name.
  // Otherwise the first and the expanded actions lose their names by becoming gaps, as does a lone entry.
  const isCramped =
    expanded.length > 1 && flexibleWidth(chaptersBetween(from, to)) < WIDTHS.leastStep * sum(expanded.map(weigh));
  const prefersNames = entries.length > (width < WIDTHS.leastStory ? 1 : 2);
  if (isCramped && focus.isOver && prefersNames && from === to) expanded = [collapsed[from]!];
  else if (isCramped || entries.length === 1)
    for (const chapter of [collapsed[0]!, ...expanded]) if (chapter.kind === 'action') chapter.kind = 'gap';

  // Further actions are named on both sides for as long as the steps keep their space, and the labels stay few.
  const pixelsPerStep = Math.max(WIDTHS.step, width / STEPS_PER_TRACK);
  const stepsWidth = expanded.length > 1 ? pixelsPerStep * sum(expanded.map(weigh)) : 0;
  const mostLabels = Math.max(MAX_LABELS, withLabels(chaptersBetween(from, to)).length);
  const fits = (list: readonly Chapter[]): boolean =>
    flexibleWidth(list) >= stepsWidth && withLabels(list).length <= mostLabels;
  let [first, last] = [from, to];
  for (let previousSpan = -1; previousSpan < last - first;) {
    previousSpan = last - first;
    if (first > 0 && fits(chaptersBetween(first - 1, last))) first--;
    if (last + 1 < entries.length && fits(chaptersBetween(first, last + 1))) last++;
  }
  // The pixels that the names leave are shared out by weight, and all widths become fractions of the track.
  const chapters = chaptersBetween(first, last);
  const pixelsPerWeight = Math.max(1, flexibleWidth(chapters)) / sum(chapters.map(weigh));
  const widths = chapters.map((chapter) => fixedWidthOf(chapter) + pixelsPerWeight * weigh(chapter));
  const shares = widths.map((one) => one / sum(widths));
  return chapters.map((chapter, index) => ({ ...chapter, left: sum(shares.slice(0, index)), width: shares[index]! }));
}

/** Returns the range of entries to expand: all of a joint story if their steps fit, or else the current one. */
function expandedRange(entries: readonly ActionEntry[], beats: readonly Beat[], focus: ChapterFocus): [number, number] {
  const { current, open, width } = focus;
  const joint = open === null ? undefined : jointsOf(beats).get(open)?.first;
  const matching = entries.flatMap((entry, index) => (index === current || entry.joint === joint ? index : []));
  const steps = sum(matching.map((index) => entries[index]!.chapters.length));
  return steps * WIDTHS.leastStep <= width ? [matching[0]!, matching.at(-1)!] : [current, current];
}

/**
 * Returns the label for which a step of a joint story reserves space: the shortest one, with a name only where the
 * subject changes. An action's name serves for the step after it, and several names are left to the tooltip.
 */
function shortestLabelOf(chapter: Chapter, story: BeatStory, expanded: readonly Chapter[]): string {
  const before = expanded.slice(0, expanded.indexOf(chapter));
  const isNew = before.findLast((one) => one.story)?.names.join() !== chapter.names.join();
  const isNamed = isNew && chapter.names.length === 1 && before.at(-1)?.kind !== 'action';
  const plain = stepLabels(story.step, []).at(-1) ?? '';
  return isNamed ? namedLabel(plain, chapter.names) : plain;
}

function emptyChapter(kind: Chapter['kind'], story: BeatStory | null, from: Micros): Chapter {
  return { kind, story, names: [], entries: [], beats: [], from, until: null, left: 0, width: 0 };
}

/** Returns one chapter for all these entries, in which time is linear. */
function linearChapter(kind: Chapter['kind'], entries: readonly ActionEntry[]): Chapter {
  const [{ from }, { until }] = [entries[0]!, entries.at(-1)!];
  return { ...emptyChapter(kind, null, from), entries, until, beats: [{ ...EMPTY_BEAT, at: from }] };
}

/** Returns the entry as one chapter. It keeps its beats, so that a drag across it passes even the briefest step. */
function collapsedChapter(entry: ActionEntry, beats: readonly Beat[]): Chapter {
  const chapter = linearChapter('action', [entry]);
  const matching = beats.filter(
    ({ at }, index) => at < (entry.until ?? NEVER) && (beats[index + 1]?.at ?? NEVER) > entry.from,
  );
  chapter.beats.push(...matching.map((beat) => ({ ...beat, at: Math.max(beat.at, entry.from) })));
  return chapter;
}

/** Returns the action's chapter, then the steps of the open story and of stories that earlier actions have begun. */
function expandedChapters(entry: ActionEntry, beats: readonly Beat[], open: EventId | null): Chapter[] {
  const chapters = [linearChapter('action', [entry])];
  const joints = jointsOf(beats);
  const isOpen = (trigger: EventId): boolean => open !== null && storyIdOf(trigger, joints) === storyIdOf(open, joints);
  for (const [index, beat] of beats.entries()) {
    const next = beats[index + 1];
    if ((next?.at ?? NEVER) <= entry.from || beat.at >= (entry.until ?? NEVER)) continue;
    // A story is identified by its trigger, the id of the event that began it.
    const trigger = beat.story?.trigger ?? NEVER;
    const isShown = isOpen(trigger) || (trigger < entry.after && beat.at > entry.from);
    const at = Math.max(beat.at, entry.from);
    const story = isShown ? beat.story : null;
    // Consecutive beats of one step share a chapter.
    if (chapters.at(-1)!.story?.step !== story?.step) {
      chapters.at(-1)!.until = at;
      chapters.push({ ...emptyChapter(story ? 'step' : 'gap', story, at), until: entry.until });
    }
    const chapter = chapters.at(-1)!;
    chapter.beats.push({ ...beat, at });
    if (!story) continue;
    chapter.duration = next?.lasted;
    chapter.names = [...new Set([...chapter.names, ...namesOf(story, joints)])];
  }
  // A story that is still in progress also shows the steps that are expected next.
  const activeStory = beats.at(-1)?.story;
  if (entry.until !== null || !activeStory || !isOpen(activeStory.trigger)) return chapters;
  return [...chapters, ...upcomingChapters(activeStory), emptyChapter('gap', null, NEVER)];
}

/** Returns the chapters of the expected steps. A step that several parts of a joint story expect appears once. */
function upcomingChapters(story: BeatStory): Chapter[] {
  const parts = story.joint?.parts ?? [{ names: [], coming: story.coming }];
  const steps = parts.toSorted((a, b) => b.coming.length - a.coming.length).flatMap(({ coming }) => coming);
  return [...new Set(steps)].map((step) => ({
    ...emptyChapter('coming', { ...story, step }, NEVER),
    names: [...new Set(parts.flatMap(({ names, coming }) => (coming.includes(step) ? names : [])))],
  }));
}

function weightOf({ story, beats, from, until }: Chapter, { growth }: ChapterFocus): number {
  if (story) return STEP_WEIGHTS[story.step] ?? 1;
  const { least, perDoubling, perHighlight, most } = GAP_WEIGHTS;
  const length = until === null ? growth : doublings(until - from);
  return Math.min(most, least + perDoubling * length + perHighlight * beats.filter((beat) => beat.highlight).length);
}
