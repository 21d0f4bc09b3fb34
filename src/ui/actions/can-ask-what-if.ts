/** Decides whether to offer What if. Its settings and runs would give away an exercise, so a lesson asks for itself. */
import { useActivity } from '../state/activity/activity.ts';
import type { Activity } from '../state/activity/record.ts';
import { useCluster } from '../state/cluster-store.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import { embeddedPartsIn } from './requested-view.ts';

const isExercise = ({ kind }: Activity): boolean => kind === 'lesson' || kind === 'homework';

/** True if the user is meant to find a cause or a setting for themselves. */
export const isSolvingExercise = (): boolean =>
  isExercise(useActivity.getState().activity) || useCluster.getState().withheld !== null;

export const canAskWhatIf = (): boolean =>
  !isSolvingExercise() && !isComparisonFrame() && embeddedPartsIn(location.search) === null;

export function useCanAskWhatIf(): boolean {
  useActivity(({ activity }) => activity.kind);
  useCluster(({ withheld }) => withheld !== null);
  return canAskWhatIf();
}
