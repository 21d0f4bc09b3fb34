/** Reads the followed request: one request whose path is shown hop by hop, as a "story" with its own clock. */
import { useShallow } from 'zustand/react/shallow';
import { type Exchange, type RequestStep, type RequestStory, stepIndexAt } from '../../protocol/request-story.ts';
import { type ClusterState, useCluster } from './cluster-store.ts';
import { storyMsNow } from './virtual-now.ts';

export interface Followed {
  story: RequestStory;
  index: number;
  step: RequestStep;
  exchange: Exchange;
}

export const followedAt = (story: RequestStory, index: number): Followed => {
  const step = story.steps[index]!;
  return { story, index, step, exchange: story.exchanges[step.exchange]! };
};

export function followedIn({ snapshot, time }: Pick<ClusterState, 'snapshot' | 'time'>): Followed | null {
  const story = snapshot?.followed;
  return story ? followedAt(story, stepIndexAt(story, time.storyMs ?? 0)) : null;
}

export const useFollowed = (): Followed | null => useCluster(useShallow(followedIn));

export const isFollowing = ({ snapshot }: Pick<ClusterState, 'snapshot'>): boolean => Boolean(snapshot?.followed);

/** Calls `draw` with the story's time: now, after each seek, and in each played frame. Returns an unsubscriber. */
export function onStoryTime(draw: (ms: number) => void): () => void {
  let frame = 0;
  const update = (): void => {
    cancelAnimationFrame(frame);
    const state = useCluster.getState();
    const followed = followedIn(state);
    if (!followed) return;
    // Only the worker begins the next step, together with its snapshot.
    draw(Math.min(followed.step.endMs, storyMsNow()));
    if (state.time.playing) frame = requestAnimationFrame(update);
  };
  update();
  const stop = useCluster.subscribe(({ time }, before) => time !== before.time && update());
  return () => {
    stop();
    cancelAnimationFrame(frame);
  };
}
