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
  // True once an earlier update has shown a step. Until then, a recap or another story does not end the replay.
  let hasShownStep = false;
  stopWatchingReplay();
  unsubscribe = useCluster.subscribe((state) => {
    const story = state.snapshot?.story;
    const showsAnyPart = story && [story, ...(story.parts ?? [])].some(({ trigger }) => triggers.includes(trigger));
    // The replay goes on while any part is shown, but only the recap (closing summary) of `replayed` completes it.
    const hasReachedRecap = hasShownStep && story?.trigger === replayed.trigger && story.phase.is === 'recap';
    const hasLeftReplay = historyKey(state) !== history || (hasShownStep && !(showsAnyPart && isPast(state)));
    if (showsAnyPart && story.phase.is !== 'recap') hasShownStep = true;
    if (hasReachedRecap || hasLeftReplay) stopWatchingReplay();
    // A user who has paused and moved the playhead to the recap wants to stay there.
    if (hasReachedRecap && !hasLeftReplay && state.time.playing) void seekTo('now');
  });
}

/** Ends a replay early, and resolves when the page shows the present. */
export async function leaveReplay(): Promise<void> {
  stopWatchingReplay();
  await seekTo('now');
  await waitForClusterState(() => !isPast(useCluster.getState()));
}
