/** Reads the work that this browser has saved, and tells autosave which changes are the user's. */
import type { AutosaveSummary } from '../../protocol/autosave.ts';
import { setScripted, useActivity } from './activity/activity.ts';
import { isAutosaved, LAST_CLUSTER_KEY } from './activity/first-record.ts';
import { isAbsent } from './cluster-owner.ts';
import { useCluster } from './cluster-store.ts';
import { readSetting } from './settings.ts';
import { call, send } from './worker-client.ts';

/** Lists the autosaves, most recently used first. Those of other students are left out. */
export async function listAutosaves(): Promise<AutosaveSummary[]> {
  // A first visit has none, and can show a lesson's text before the engine has arrived.
  if (!isAutosaved() || (useCluster.getState().entry ?? readSetting(LAST_CLUSTER_KEY)) === null) return [];
  return (await call({ call: 'kept', ask: 'list' })).list.filter(({ student }) => !isAbsent(student));
}

/** Tells autosave of user work that is no input to the cluster, such as answering a question. */
export function noteUserWork(): void {
  const { entry } = useCluster.getState();
  if (entry !== null && isAutosaved()) send({ type: 'acted', entry, isChange: true });
}

/** Runs the actions with which an activity opens. They do not count as the user's work. */
export async function asScripted(actions: () => Promise<unknown>): Promise<void> {
  const { signal } = useActivity.getState();
  setScripted(true);
  await actions().finally(() => signal.aborted || setScripted(false));
}
