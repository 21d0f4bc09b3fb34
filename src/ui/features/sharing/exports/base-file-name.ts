/** Names an exported file after the lesson, talk or lab sheet that is open, or else after the cluster. */
import { scenarioNamed } from '../../../../content/scenarios/scenarios.ts';
import { slugOf } from '../../../../lib/slug.ts';
import { useActivity } from '../../../state/activity/activity.ts';
import { useCluster } from '../../../state/cluster-store.ts';

/** The name ends with the time that is shown, and has no extension. */
export function baseFileName(): string {
  const { start, snapshot } = useCluster.getState();
  // Only a built-in scenario has a name that is meant for users.
  const cluster = start && (scenarioNamed(start.name) ? start.name : start.title);
  const subject = useActivity.getState().title || `swarmscope ${cluster ?? ''}`;
  return `${slugOf(subject)}-${Math.round((snapshot?.now ?? 0) / 1e6)}s`;
}
