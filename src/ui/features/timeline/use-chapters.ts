/** The chapters of the branch that is shown. They change with the beats and the open story, and not with each moment. */
import { useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type Beat, NO_BEATS } from '../../../protocol/beat.ts';
import type { StoryStep } from '../../../protocol/story.ts';
import { beatsShown, type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { type Chapter, type ChapterFocus, chaptersOf, lastGapGrowth, storyAt } from './chapters.ts';
import { reportedEndOf } from './track-axis.ts';

/** Returns the step that the story at the playhead cannot complete. */
export function stuckStepOf({ snapshot }: ClusterState): StoryStep | undefined {
  const story = snapshot?.story;
  return story?.phase.is === 'recap' ? story.steps[story.step] : undefined;
}

/** While `isHeld`, as during a drag, they stay as they are. */
export function useChapters({ isHeld = false, isLinear = false, hasPlot = false } = {}): readonly Chapter[] {
  const last = useRef<ChapterFocus & { beats: readonly Beat[] }>(null);
  const inputs = useCluster(
    useShallow((state) => {
      if (isHeld && last.current) return last.current;
      const beats = isLinear ? NO_BEATS : beatsShown(state);
      const now = state.snapshot?.now ?? 0;
      const isStuck = stuckStepOf(state) !== undefined;
      // The milliseconds of a story that is over would leave no room for the queues' rise and fall.
      const favoursGaps =
        hasPlot &&
        !isStuck &&
        Boolean(state.snapshot?.taskLoads?.length) &&
        !beats.findLast(({ at }) => at <= now)?.story;
      const open = favoursGaps ? null : storyAt(beats, now);
      return { beats, open, isStuck, favoursGaps, growth: lastGapGrowth(beats, reportedEndOf(state)) };
    }),
  );
  last.current = inputs;
  return useMemo(() => chaptersOf(inputs.beats, inputs), [inputs]);
}
