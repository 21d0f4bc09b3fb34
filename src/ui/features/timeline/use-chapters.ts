/**
 * Hooks that lay out the time bar's chapters and find the one at the playhead. A chapter is a section of the track: one
 * of the user's actions, or a step of the story (narrated change) that it caused. `chapters.ts` computes the layout. It
 * runs again only when its inputs change, not on every frame.
 */
import { useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { NO_BEATS } from '../../../protocol/beat.ts';
import type { StoryStep } from '../../../protocol/story.ts';
import { beatsShown, type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { useMeasure } from '../../views/shared/measure.ts';
import { type Chapter, chapterAt, lastGapGrowth, layOutChapters, storyAt } from './chapters.ts';
import { LABEL_FONT, newestReportedTime } from './track-axis.ts';
import { type ActionEntry, buildActionEntries, useActionEntries } from './use-actions.ts';

/** Returns the step at which the story (narrated change) at the playhead has ended without completing it, if any. */
export function stuckStepOf({ snapshot }: ClusterState): StoryStep | undefined {
  const story = snapshot?.story;
  return story?.phase.is === 'recap' ? story.steps[story.step] : undefined;
}

/** Returns true if the playhead is just before the action, where its `before` target leads. */
function isJustBefore({ from, after }: ActionEntry, { snapshot, time }: ClusterState): boolean {
  if (!snapshot || time.newest === null) return false;
  return snapshot.now === from - 1 || (snapshot.now === from && snapshot.eventCount <= after);
}

/** Returns the chapter of the action that the playhead is just before. Several actions can share a time. */
export const upcomingActionChapter = (chapters: readonly Chapter[], state: ClusterState): Chapter | undefined =>
  chapters.find(({ kind, entries }) => kind === 'action' && isJustBefore(entries[0]!, state));

export const useCurrentChapter = (chapters: readonly Chapter[]): Chapter =>
  useCluster((state) => upcomingActionChapter(chapters, state) ?? chapterAt(chapters, state.snapshot?.now ?? 0));

/**
 * Lays out the chapters for a track of `width` pixels. While `isHeld` is true, as during a drag, they do not change.
 * `isLinear` gives a single chapter in which time is to scale. Without `hasNames`, actions get no chapters.
 */
export function useChapters(width: number, { isHeld = false, isLinear = false, hasNames = true }): readonly Chapter[] {
  const allEntries = useActionEntries();
  const measure = useMeasure();
  const entries = useMemo(
    () => (hasNames && !isLinear ? allEntries : buildActionEntries([], NO_BEATS)),
    [allEntries, hasNames, isLinear],
  );
  // Returns the entries (actions), the beats (caption spans), and the `ChapterFocus` without its width.
  const inputsOf = (state: ClusterState) => {
    const beats = isLinear ? NO_BEATS : beatsShown(state);
    const now = state.snapshot?.now ?? 0;
    const upcomingIndex = entries.findIndex((entry) => isJustBefore(entry, state));
    const playheadIndex = upcomingIndex >= 0 ? upcomingIndex : entries.findLastIndex(({ from }) => from <= now);
    // If the setup has no story, expands the first action instead, so that a drag from the start can reach its steps.
    const isLeadIn = playheadIndex === 0 && entries.length > 1 && storyAt(beats, entries[0]!, now) === null;
    const current = isLeadIn ? 1 : playheadIndex;
    const isStuck = upcomingIndex < 0 && stuckStepOf(state) !== undefined;
    const isOver = upcomingIndex < 0 && !isStuck && !beats.findLast(({ at }) => at <= now)?.story;
    const open = storyAt(beats, entries[current]!, now);
    const growth = lastGapGrowth(beats, newestReportedTime(state));
    return { entries, beats, current, open, isStuck, isOver, growth };
  };
  const lastInputs = useRef<ReturnType<typeof inputsOf>>(null);
  const inputs = useCluster(useShallow((state) => (isHeld && lastInputs.current) || inputsOf(state)));
  lastInputs.current = inputs;
  return useMemo(
    () =>
      layOutChapters(inputs.entries, inputs.beats, { ...inputs, width }, (text) =>
        measure(text, LABEL_FONT.size, LABEL_FONT.bold),
      ),
    [inputs, width, measure],
  );
}
