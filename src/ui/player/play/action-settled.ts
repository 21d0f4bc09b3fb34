/** Decides whether the learner's last action has taken effect, so that the lesson may give feedback. */
import { hasSettled } from '../../../course/goals/settled.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useLesson } from '../store/lesson-store.ts';

/** Returns false while the lesson runs commands itself, so that they count as one action. */
export function hasActionSettled(): boolean {
  const { snapshot, actions } = useCluster.getState();
  return snapshot !== null && useLesson.getState().busy === null && hasSettled(snapshot, actions.runningSince);
}
