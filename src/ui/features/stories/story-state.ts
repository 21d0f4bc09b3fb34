/** The user's choices about stories, and which story the caption shows. */
import { create } from 'zustand';
import type { StoryView } from '../../../protocol/story.ts';
import { useWorld, type WorldState } from '../../state/world.ts';

interface StoryState {
  stepByStep: boolean;
  /** The key of the story whose recap was dismissed. */
  dismissed: string | null;
}

export const useStories = create<StoryState>()(() => ({ stepByStep: false, dismissed: null }));

/** Event ids repeat between clusters and between branches. */
export const storyKey = ({ worldNumber, branch, snapshot }: WorldState): string =>
  `${worldNumber} ${branch} ${snapshot?.story?.trigger}`;

/** A story would give away the answer to an incident, so none is shown while events are withheld. */
export function useShownStory(): StoryView | null {
  const dismissed = useStories((state) => state.dismissed);
  return useWorld((state) => {
    const story = state.withheld ? null : (state.snapshot?.story ?? null);
    return story?.phase.is === 'recap' && storyKey(state) === dismissed ? null : story;
  });
}
