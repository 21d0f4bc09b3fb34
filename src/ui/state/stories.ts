/**
 * Stores the user's choices about stories. A story narrates the effects of an action in the caption, step by step, and
 * ends with a recap. The choices are whether time pauses at its steps, and which recaps have been dismissed.
 */
import { create } from 'zustand';
import type { EventId } from '../../protocol/events.ts';
import type { StoryView } from '../../protocol/story.ts';
import { historyKey, useCluster } from './cluster-store.ts';

interface StoryState {
  stepByStep: boolean;
  /** A lesson's step pauses at decisions, and its own button continues. */
  stepByDecision: boolean;
  /** Recaps up to the event `upTo` are hidden, but only while `historyKey` stays `history`, as event ids repeat. */
  dismissed: { history: string; upTo: EventId } | null;
}

export const useStories = create<StoryState>()(() => ({ stepByStep: false, stepByDecision: false, dismissed: null }));

/** These record a mode for the page. `actions/step-by-step.ts` also tells the worker. */
export const noteStepByStep = (stepByStep: boolean): void => useStories.setState({ stepByStep });
export const noteStepByDecision = (stepByDecision: boolean): void => useStories.setState({ stepByDecision });

/** Hides the recap of every story that began at or before this event. */
export function dismissRecaps(upTo: EventId): void {
  useStories.setState({ dismissed: { history: historyKey(useCluster.getState()), upTo } });
}

export function useShownStory(): StoryView | null {
  const dismissed = useStories((state) => state.dismissed);
  return useCluster((state) => {
    const { snapshot } = state;
    const story = snapshot?.story ?? null;
    const upTo = dismissed?.history === historyKey(state) ? dismissed.upTo : 0;
    return story?.phase.is === 'recap' && story.trigger <= upTo ? null : story;
  });
}
