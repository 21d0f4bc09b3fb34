/** Says whether the lesson may judge the cluster now. */
import { hasSettled } from '../../../course/goals/settled.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useLesson } from '../store/lesson-store.ts';

/** The actions of Show me, and those with which a step opens, count as one. */
export function hasActionSettled(): boolean {
  const { snapshot, actions } = useCluster.getState();
  return snapshot !== null && useLesson.getState().busy === null && hasSettled(snapshot, actions.runningSince);
}
