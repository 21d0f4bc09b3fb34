/**
 * A scene's step with `follow` ends by showing its request's path hop by hop, which is the request's "story". These
 * functions let the clicker step through that story. Its end shows the answer to the step's question.
 */
import type { Step } from '../../../course/format/lesson.ts';
import { requestToFollow } from '../../../course/steps/request-to-follow.ts';
import type { Micros } from '../../../protocol/events.ts';
import { stopOf } from '../../../protocol/request-story.ts';
import type { ClickerDirection } from '../../actions/clicker.ts';
import { followRequest, seekStory } from '../../actions/follow-request.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { waitForClusterState } from '../../state/first-paint.ts';
import { followedIn, isFollowing } from '../../state/followed.ts';
import { call } from '../../state/worker-client.ts';
import { untilPainted } from '../../views/shared/painted.ts';

/**
 * Follows the request that the scene's step has sent, and pauses at the first or the last hop. Does nothing if no
 * request was sent since `began`, the step's start time.
 */
export async function openStory(step: Step, began: Micros, at: 'first' | 'last', signal: AbortSignal): Promise<void> {
  const request = requestToFollow(step, (await call({ call: 'typed-request' })).typed, began);
  if (!request || signal.aborted) return;
  if (!(await followRequest(request, at === 'first' ? 0 : Number.MAX_SAFE_INTEGER))) return;
  await waitForClusterState(() => isFollowing(useCluster.getState()), signal);
  if (at === 'first') await showStoryStep(0);
}

/** The story step that has been requested but not yet painted. A quick second press counts from there. */
let pendingStep: { index: number } | null = null;

/** Returns the index of the story's step in this direction, or null if there is none. */
export function adjacentStoryStep(direction: ClickerDirection): number | null {
  const followed = followedIn(useCluster.getState());
  if (!followed) return null;
  const index = (pendingStep ?? followed).index + (direction === 'next' ? 1 : -1);
  return followed.story.steps[index] ? index : null;
}

export async function showStoryStep(index: number): Promise<void> {
  const step = useCluster.getState().snapshot?.followed?.steps[index];
  if (!step) return;
  const ownRequest = { index };
  pendingStep = ownRequest;
  try {
    await seekStory(stopOf(step));
    await untilPainted();
  } finally {
    if (pendingStep === ownRequest) pendingStep = null;
  }
}
