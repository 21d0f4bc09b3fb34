/** Decides whether to offer the failure test, which needs simulated services, permitted faults and a side panel. */
import { retrying } from '../../lib/retry.ts';
import { isPresenting } from '../state/activity/activity.ts';
import { hasCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { useHiddenParts } from '../state/hidden-parts.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import { embeddedPartsIn } from './requested-view.ts';

export function canTestFailures(): boolean {
  const { snapshot, withheld } = useCluster.getState();
  return (
    hasCapability('faults') &&
    (snapshot?.services.length ?? 0) > 0 &&
    !withheld &&
    !useHiddenParts.getState().hidden.includes('faults') &&
    !isPresenting() &&
    !useComparison.getState().active &&
    !isComparisonFrame() &&
    embeddedPartsIn(location.search) === null
  );
}

/** Loads the failure test's code, and opens it. */
export function showFailureTest(): void {
  void retrying(() => import('./failure-test.ts')).then(({ openFailureTest }) => openFailureTest());
}
