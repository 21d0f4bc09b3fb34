/** Says which cluster is shown after saved work was refused or its replay was cancelled. */
import { t } from '@lingui/core/macro';
import { useCluster } from '../../state/cluster-store.ts';
import { useOpening } from '../../state/opening.ts';

/** The text follows the current cluster, because a lesson with a damaged session replaces it after the refusal. */
export function useRemainingClusterText(): string {
  const kept = useOpening((state) => state.keptCluster);
  const isKept = useCluster((state) => state.sessionNumber === kept);
  return isKept ? t`Your cluster was kept as it was.` : t`A new cluster is running instead.`;
}
