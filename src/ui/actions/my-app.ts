/** The way into the scenario `my-app`, from Learn, a lesson's end and the search. */
import { MY_APP } from '../../content/scenarios/my-app.ts';
import { useActivity } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';
import { closeDialog } from '../state/dialog.ts';
import { loadScenario } from '../state/worker-client.ts';
import { openWorkspace } from '../state/workspace.ts';
import { reportRefusal } from './effects.ts';

const showProject = (): Promise<void> => openWorkspace({ host: 'node1', folder: '~/notes' });

/** Returns to the project if its cluster is running, so that no work is replaced. */
export async function openMyApp(): Promise<void> {
  closeDialog();
  const isRunning = useCluster.getState().start?.name === MY_APP && useActivity.getState().activity.kind === 'free';
  try {
    await (isRunning ? showProject() : loadScenario(MY_APP, { clients: true }));
  } catch (error) {
    reportRefusal((error as Error).message);
  }
}

/** Opens the workspace if a new cluster is that scenario. */
export function showMyAppProject(): void {
  if (useCluster.getState().start?.name === MY_APP) void showProject();
}
