/** Replays a story: the captioned sequence of events that an action caused. This changes nothing in the cluster. */
import { firstTriggerOf, type StoryView } from '../../protocol/story.ts';
import { historyKey, isPast, useCluster } from '../state/cluster-store.ts';
import { waitForClusterState } from '../state/first-paint.ts';
import { seekTo, setPlaying } from './time-control.ts';

/** Ends the store subscription of the running replay. Null if none is running. */
let unsubscribe: (() => void) | null = null;

export const isReplaying = (): boolean => unsubscribe !== null;

function stopWatchingReplay(): void {
  unsubscribe?.();
  unsubscribe = null;
}

/** Plays the story from just before its first action, then returns to the present. */
export async function replayStory(replayed: StoryView): Promise<void> {
  // A story is identified by its trigger, the event that began it. Overlapping stories are joined as `parts`.
  const triggers = (replayed.parts ?? [replayed]).map(({ trigger }) => trigger);
  const history = historyKey(useCluster.getState());
  await seekTo({ before: firstTriggerOf(replayed) });
  setPlaying(true);
  let hasBegun = false;
  stopWatchingReplay();
  unsubscribe = useCluster.subscribe((state) => {
    const story = state.snapshot?.story;
    const isReplayedStory = story && [story, ...(story.parts ?? [])].some(({ trigger }) => triggers.includes(trigger));
    // The recap is the summary that ends a story.
    const isOver = hasBegun && story?.trigger === replayed.trigger && story.phase.is === 'recap';
    const hasLeft = historyKey(state) !== history || (hasBegun && !(isReplayedStory && isPast(state)));
    if (isReplayedStory && story.phase.is !== 'recap') hasBegun = true;
    if (isOver || hasLeft) stopWatchingReplay();
    // A user who has paused and moved the playhead to the recap wants to stay there.
    if (isOver && !hasLeft && state.time.playing) void seekTo('now');
  });
}

/** Ends a replay early, and resolves when the page shows the present. */
export async function leaveReplay(): Promise<void> {
  stopWatchingReplay();
  await seekTo('now');
  await waitForClusterState(() => !isPast(useCluster.getState()));
}
