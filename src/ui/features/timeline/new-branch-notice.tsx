/** Acting in the past starts a branch, so later work seems lost. This notice at the time bar leads back to it. */

import { t } from '@lingui/core/macro';
import { GitBranch } from 'lucide-react';
import type { JSX } from 'react';
import { showBranch } from '../../actions/time-control.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { floatingCard } from '../../components/surfaces.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function NewBranchNotice(): JSX.Element | null {
  const from = useCluster(({ branches, branch, quietBranches }) =>
    quietBranches.includes(branch) ? null : branches.find(({ id }) => id === branch)?.from,
  );
  if (!from) return null;
  const [time, id] = [timeText(from.at, 1), from.branch];
  return (
    // In the dock it hangs over the terminal's suggestions, where it covers nothing of the picture.
    <div
      className={`absolute inset-x-2 bottom-full z-20 mx-auto mb-2 in-data-dock:top-full in-data-dock:right-14 in-data-dock:bottom-auto in-data-dock:mr-0 in-data-dock:py-1 flex w-fit items-center gap-2 py-1.5 pr-1.5 pl-3 text-small phone:gap-1 ${floatingCard}`}
    >
      <p role="status" className="min-w-0">{t`A new branch began at ${time}. Your later work is kept.`}</p>
      <Button size="small" icon={GitBranch} onClick={() => void showBranch(id)}>{t`Back to branch ${id}`}</Button>
      <CloseButton size="small" aria-label={t`Stay on this branch`} onClick={useCluster.getState().quietBranch} />
    </div>
  );
}
