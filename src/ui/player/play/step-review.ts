/**
 * Lets the learner review an earlier step by rewinding the cluster to the end of that step. Whatever they try there
 * happens on another branch, and going to the furthest step returns to the original branch.
 */

import { seekTo, showBranch } from '../../actions/time-control.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { requestedPlayback, useCluster } from '../../state/cluster-store.ts';
import { waitForClusterState } from '../../state/first-paint.ts';
import { call } from '../../state/worker-client.ts';
import { isGraded, type LessonState, setReview, useLesson } from '../store/lesson-store.ts';
import type { Moment } from '../store/step-history.ts';
import { stopWatchingGoals, watchGoals } from './goal-watch.ts';
import { pauseUntilAction, playUnlessHeld } from './step-presentation.ts';

const get = useLesson.getState;

/** Returns when an earlier step ended. Null in graded work, because going back in time can cost points. */
export function stepEndOf(state: LessonState, index = state.stepIndex): Moment | null {
  return index < state.reached && !isGraded(state) ? (state.visits[index + 1]?.history?.start ?? null) : null;
}

/** Seeks to the end of the shown step, or back to the present if it is the furthest one. */
export async function seekToShownStep(signal: AbortSignal): Promise<void> {
  const stepEnd = stepEndOf(get());
  if (!stepEnd && !get().review) return;
  const cluster = useCluster.getState();
  const review = get().review ?? { branch: cluster.branch, wasPlaying: requestedPlayback(cluster).playing };
  setReview(review);
  stopWatchingGoals();
  // This pauses, and shows the branch's newest moment.
  await unlessAborted(signal, showBranch(review.branch));
  pauseUntilAction(Number.POSITIVE_INFINITY);
  if (stepEnd) {
    await unlessAborted(signal, seekTo({ at: stepEnd.now, upTo: stepEnd.eventCount }));
    return pauseUntilAction(stepEnd.eventCount);
  }
  // The furthest step is shown again, so the review ends once the page has caught up with the present.
  const { now, eventCount } = await call({ call: 'moment' });
  await waitForClusterState(() => {
    const { snapshot, branch, time } = useCluster.getState();
    const isThere = snapshot !== null && snapshot.now >= now && snapshot.eventCount >= eventCount;
    return isThere && branch === review.branch && time.newest === null;
  }, signal);
  setReview(null);
  watchGoals();
  if (review.wasPlaying) playUnlessHeld();
  else pauseUntilAction();
}
