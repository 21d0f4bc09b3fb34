/** The chapters of the branch that is shown. They change with the beats and the open story, and not with each moment. */
import { useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { NO_BEATS } from '../../../protocol/beat.ts';
import type { StoryStep } from '../../../protocol/story.ts';
import { beatsShown, type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { useMeasure } from '../../views/canvas/measure.ts';
import { type Chapter, chaptersOf, lastGapGrowth, storyAt } from './chapters.ts';
import { reportedEndOf } from './track-axis.ts';
import { type ActionEntry, entriesOf, useActions } from './use-actions.ts';

/** Returns the step that the story at the playhead cannot complete. */
export function stuckStepOf({ snapshot }: ClusterState): StoryStep | undefined {
  const story = snapshot?.story;
  return story?.phase.is === 'recap' ? story.steps[story.step] : undefined;
}

/** Returns true if the playhead is where the entry's `before` leads. */
export function isJustBefore({ from, after }: ActionEntry, { snapshot, time }: ClusterState): boolean {
  if (!snapshot || time.newest === null) return false;
  return snapshot.now === from - 1 || (snapshot.now === from && snapshot.eventCount <= after);
}

/** While `isHeld`, as during a drag, they stay as they are. */
export function useChapters(
  width: number,
  { isHeld = false, isLinear = false, hasNames = true, hasPlot = false },
): readonly Chapter[] {
  const [all, measure] = [useActions(), useMeasure()];
  const entries = useMemo(() => (hasNames && !isLinear ? all : entriesOf([], NO_BEATS)), [all, hasNames, isLinear]);
  const inputsOf = (state: ClusterState) => {
    const beats = isLinear ? NO_BEATS : beatsShown(state);
    const now = state.snapshot?.now ?? 0;
    const next = entries.findIndex((entry) => isJustBefore(entry, state));
    const current = next >= 0 ? next : entries.findLastIndex(({ from }) => from <= now);
    const isStuck = next < 0 && stuckStepOf(state) !== undefined;
    const isOver = next < 0 && !isStuck && !beats.findLast(({ at }) => at <= now)?.story;
    // The milliseconds of a story that is over would leave no room for the queues' rise and fall.
    const favoursGaps = hasPlot && isOver && Boolean(state.snapshot?.taskLoads?.length);
    const [open, growth] = [storyAt(beats, entries[current]!, now), lastGapGrowth(beats, reportedEndOf(state))];
    return { entries, beats, current, open, isStuck, isOver, favoursGaps, growth };
  };
  const last = useRef<ReturnType<typeof inputsOf>>(null);
  const inputs = useCluster(useShallow((state) => (isHeld && last.current) || inputsOf(state)));
  last.current = inputs;
  return useMemo(
    () => chaptersOf(inputs.entries, inputs.beats, { ...inputs, width }, (text) => measure(text, 12, 600)),
    [inputs, width, measure],
  );
}
