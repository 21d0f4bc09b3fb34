/** The user's choices about stories, and which story the caption shows. */
import { create } from 'zustand';
import type { EventId } from '../../protocol/events.ts';
import type { StoryView } from '../../protocol/story.ts';
import { useCluster } from './cluster-store.ts';

interface StoryState {
  stepByStep: boolean;
  /** Event ids repeat between clusters and between branches, so a dismissal holds for one of each. */
  dismissed: { sessionNumber: number; branch: number; upTo: EventId } | null;
}

export const useStories = create<StoryState>()(() => ({ stepByStep: false, dismissed: null }));

/** Hides the recap of every story that began at or before this event. */
export function dismissRecaps(upTo: EventId): void {
  const { sessionNumber, branch } = useCluster.getState();
  useStories.setState({ dismissed: { sessionNumber, branch, upTo } });
}

export function useShownStory(): StoryView | null {
  const dismissed = useStories((state) => state.dismissed);
  return useCluster(({ snapshot, sessionNumber, branch }) => {
    const story = snapshot?.story ?? null;
    const upTo = dismissed?.sessionNumber === sessionNumber && dismissed.branch === branch ? dismissed.upTo : 0;
    return story?.phase.is === 'recap' && story.trigger <= upTo ? null : story;
  });
}
