/**
 * Makes each step a place in the cluster's history. An earlier step shows the moment at which the next one began. Whatever
 * the learner tries there happens on another branch, and the furthest step returns to its own.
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

/** Returns the moment at which an earlier step ended. Graded work has none, because going back in time can cost its points. */
export function placeOf(state: LessonState, index = state.stepIndex): Moment | null {
  return index < state.reached && !isGraded(state) ? (state.visits[index + 1]?.history?.start ?? null) : null;
}

/** Shows the cluster of the step that is open. */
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
