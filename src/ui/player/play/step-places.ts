/**
 * Lets the learner review an earlier step by rewinding the cluster to the end of that step. Whatever they try there
 * happens on another branch, and going to the furthest step returns to the original branch.
 */

import { lookAt, showBranch } from '../../actions/time-control.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { useCluster, wantedTime } from '../../state/cluster-store.ts';
import { storeUntil } from '../../state/first-paint.ts';
import { call } from '../../state/worker-client.ts';
import { isGraded, type LessonState, setReview, useLesson } from '../store/lesson-store.ts';
import type { Moment } from '../store/step-history.ts';
import { stopWatchingGoals, watchGoals } from './goal-watch.ts';
import { holdTime, playUnlessHeld } from './step-scene.ts';

const get = useLesson.getState;

/** Returns when an earlier step ended. Null in graded work, because going back in time can cost points. */
export function placeOf(state: LessonState, index = state.stepIndex): Moment | null {
  return index < state.reached && !isGraded(state) ? (state.visits[index + 1]?.history?.start ?? null) : null;
}

/** Seeks to the end of the shown step, or back to the present if it is the furthest one. */
export async function showPlace(signal: AbortSignal): Promise<void> {
  const place = placeOf(get());
  if (!place && !get().review) return;
  const cluster = useCluster.getState();
  const review = get().review ?? { branch: cluster.branch, wasPlaying: wantedTime(cluster).playing };
  setReview(review);
  stopWatchingGoals();
  // This pauses, and shows the branch's newest moment.
  await unlessAborted(signal, showBranch(review.branch));
  holdTime(Number.POSITIVE_INFINITY);
  if (place) {
    await unlessAborted(signal, lookAt({ at: place.now, upTo: place.eventCount }));
    return holdTime(place.eventCount);
  }
  const { now, eventCount } = await call({ call: 'moment' });
  await storeUntil(() => {
    const { snapshot, branch, time } = useCluster.getState();
    const isThere = snapshot !== null && snapshot.now >= now && snapshot.eventCount >= eventCount;
    return isThere && branch === review.branch && time.newest === null;
  }, signal);
  setReview(null);
  watchGoals();
  if (review.wasPlaying) playUnlessHeld();
  else holdTime();
}
