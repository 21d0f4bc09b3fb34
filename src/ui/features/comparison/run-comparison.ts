/**
 * Resumes the autosaved comparison that `activity` names. If that is gone, the id of a preset opens the ready question
 * of the same name.
 */
import type { ActivityOf } from '../../state/activity/record.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { resumeComparison } from '../../state/comparison.ts';
import { openWhatIf } from '../../state/what-if.ts';

export async function runComparison(
  { plan, preset, both = true }: ActivityOf<'comparison'>,
  isRestored: boolean,
): Promise<void> {
  if (plan && isRestored && (await resumeComparison(plan, both))) return;
  await leaveActivity({ keepsCluster: isRestored, isFailure: true });
  openWhatIf(preset ? { subject: { is: 'ready', id: preset } } : {});
}
