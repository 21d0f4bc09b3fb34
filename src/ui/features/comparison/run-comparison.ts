/**
 * Opens the comparison that `activity` names, either a preset or a custom plan. If it `isRestored`, the autosaved
 * clusters are resumed; otherwise it starts again. If neither works, the Compare dialog opens.
 */
import { t } from '@lingui/core/macro';
import type { ActivityOf } from '../../state/activity/record.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { compare, resumeComparison } from '../../state/comparison.ts';
import { openDialog } from '../../state/dialog.ts';
import { comparisons } from './presets.ts';

export async function runComparison(activity: ActivityOf<'comparison'>, isRestored: boolean): Promise<void> {
  const preset = comparisons.find(({ id }) => id === activity.preset);
  const plan = preset ?? activity.plan;
  if (plan && isRestored && (await resumeComparison(plan, activity.both ?? true))) return;
  // A comparison of branches cannot be started again, because they exist only in their own cluster.
  if (plan && !('branch' in plan.with)) {
    if (!(await compare(plan))) openDialog('compare');
    return;
  }
  const id = activity.preset;
  openDialog('compare', id && !plan ? t`There is no comparison “${id}”.` : '');
  await leaveActivity({ keepsCluster: isRestored, isFailure: true });
}
