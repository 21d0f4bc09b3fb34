/** Lists the branches in the History panel, to show or compare. A branch begins when the user acts in the past. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { showBranch } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { compareBranch } from '../../state/comparison.ts';

export function BranchList({ canCompare }: { canCompare: boolean }): JSX.Element | null {
  const branches = useCluster((state) => state.branches);
  const current = useCluster((state) => state.branch);
  if (branches.length < 2) return null;
  return (
    <ul aria-label={t`Branches`} className="mb-1">
      {branches.map(({ id, from }) => {
        const [parent, time] = [from?.branch ?? 0, timeText(from?.at ?? 0, 1)];
        return (
          <li key={id} aria-current={id === current} className="flex min-h-7 items-center gap-1.5">
            <p className="flex-1">
              <b className="font-semibold">{t`Branch ${id}`}</b>{' '}
              <span className="text-t2">{from ? t`from branch ${parent} at ${time}` : t`original`}</span>
            </p>
            {id === current ? (
              <span className="font-semibold text-accent">{t`shown`}</span>
            ) : (
              <Button
                size="small"
                aria-label={t`Show branch ${id}`}
                onClick={() => void showBranch(id)}
              >{t`Show`}</Button>
            )}
            {id !== current && canCompare && (
              <Button
                size="small"
                aria-label={t`Compare with branch ${id}`}
                onClick={() => void compareBranch(id)}
              >{t`Compare`}</Button>
            )}
          </li>
        );
      })}
    </ul>
  );
}
