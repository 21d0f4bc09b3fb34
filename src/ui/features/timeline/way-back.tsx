/** A change in the past starts a branch, and the later work seems gone. This bar leads back to it until it is closed. */

import { t } from '@lingui/core/macro';
import { GitBranch, X } from 'lucide-react';
import type { JSX } from 'react';
import { showBranch } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function WayBack(): JSX.Element | null {
  const from = useCluster(({ branches, branch, quietBranches }) =>
    quietBranches.includes(branch) ? null : branches.find(({ id }) => id === branch)?.from,
  );
  if (!from) return null;
  const [time, id] = [timeText(from.at, 1), from.branch];
  return (
    <div className="mb-1 flex items-center gap-x-3 bg-accent-soft py-0.5 pr-1 pl-3 text-small phone:gap-x-1">
      <p role="status" className="min-w-0">{t`A new branch began at ${time}. Your later work is kept.`}</p>
      <Button size="small" icon={GitBranch} onClick={() => void showBranch(id)}>{t`Back to branch ${id}`}</Button>
      <Button
        variant="quiet"
        size="small"
        icon={X}
        aria-label={t`Stay on this branch`}
        className="ml-auto"
        onClick={useCluster.getState().quietBranch}
      />
    </div>
  );
}
