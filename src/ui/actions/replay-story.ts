/** Replays a story: the captioned sequence of events that an action caused. This changes nothing in the cluster. */
import { firstTriggerOf, type StoryView } from '../../protocol/story.ts';
import { historyKey, isPast, useCluster } from '../state/cluster-store.ts';
import { storeUntil } from '../state/first-paint.ts';
import { lookAt, setPlaying } from './time-control.ts';

/** Ends the store subscription of the running replay. Null if none is running. */
let stopFollowing: (() => void) | null = null;

export const isReplaying = (): boolean => stopFollowing !== null;

function forgetReplay(): void {
  stopFollowing?.();
  stopFollowing = null;
}

/** Plays the story from just before its first action, then returns to the present. */
export async function replayStory(told: StoryView): Promise<void> {
  const triggers = (told.parts ?? [told]).map(({ trigger }) => trigger);
  const history = historyKey(useCluster.getState());
  await lookAt({ before: firstTriggerOf(told) });
  setPlaying(true);
  let hasBegun = false;
  forgetReplay();
  stopFollowing = useCluster.subscribe((state) => {
    const story = state.snapshot?.story;
    const isOwn = story && [story, ...(story.parts ?? [])].some(({ trigger }) => triggers.includes(trigger));
    const isOver = hasBegun && story?.trigger === told.trigger && story.phase.is === 'recap';
    const isLeft = historyKey(state) !== history || (hasBegun && !(isOwn && isPast(state)));
    if (isOwn && story.phase.is !== 'recap') hasBegun = true;
    if (isOver || isLeft) forgetReplay();
    // A user who has paused and moved the playhead to the recap wants to stay there.
    if (isOver && !isLeft && state.time.playing) void lookAt('now');
  });
}

/** Ends a replay early, and resolves when the page shows the present. */
export async function leaveReplay(): Promise<void> {
  forgetReplay();
  await lookAt('now');
  await storeUntil(() => !isPast(useCluster.getState()));
}
