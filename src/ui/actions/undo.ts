/** Undo and Redo for the user's actions, and in free play (no lesson or talk) also for replacing the cluster. */
import { t } from '@lingui/core/macro';
import type { Undoable, UserAction } from '../../protocol/undo.ts';
import { hasVisitors } from '../../protocol/visitors.ts';
import { type ActivityState, recordOf, useActivity } from '../state/activity/activity.ts';
import { isAutosaved } from '../state/activity/first-record.ts';
import type { Replacement } from '../state/activity/record.ts';
import { goToActivity } from '../state/activity/switching.ts';
import { type ClusterState, useCluster } from '../state/cluster-store.ts';
import { waitForClusterState } from '../state/first-paint.ts';
import { useGuide } from '../state/guide.ts';
import { printNote } from '../state/terminal-sessions.ts';
import { call, hasOwnWorker, loadScenario } from '../state/worker-client.ts';
import { actionName } from './action-name.ts';
import { reportRefusal, shownTerminal } from './effects.ts';

export type UndoDirection = 'undo' | 'redo';

/** An action, or the replacement of the cluster. */
export type UndoTarget = UserAction | Replacement;

/** Changes whenever the user acts on the cluster. A replacement can be redone only while this is unchanged. */
const actionsKey = ({ actions }: ClusterState): string => `${actions.changedAt} ${actions.undo?.after}`;

/** Describes a change of cluster for Undo. Returns null if the old cluster cannot be opened again. */
export function replacementOf(before: ClusterState, now: ClusterState): Replacement | null {
  if (before.entry === null || !isAutosaved()) return null;
  const isRestart = !now.isOpened && JSON.stringify(before.start) === JSON.stringify(now.start);
  return { cluster: before.entry, isRestart, actions: actionsKey(before) };
}

/** Returns what Undo or Redo would apply to. Actions before the event `floor` belong to a lesson or its past steps. */
export function undoTarget(
  direction: UndoDirection,
  cluster = useCluster.getState(),
  { phase, replaced, undone }: ActivityState = useActivity.getState(),
  floor = useGuide.getState().undoFloor,
): UndoTarget | null {
  // A served cluster has other users, and a real one has no undo.
  if (!hasOwnWorker() || phase !== 'ready') return null;
  const allowed = (one: Undoable | null): UserAction | null => (one && one.after >= floor ? one.action : null);
  // Undo takes back the cluster's own actions first, and then returns to the cluster that it replaced.
  if (direction === 'undo') return allowed(cluster.actions.undo) ?? replaced.at(-1) ?? null;
  const last = undone.at(-1);
  return last?.actions === actionsKey(cluster) ? last : allowed(cluster.actions.redo);
}

let queue: Promise<unknown> = Promise.resolve();

/** Undoes or redoes one step. Calls are queued, so that each waits until the page shows the one before it. */
export function undoOrRedo(direction: UndoDirection): Promise<unknown> {
  queue = queue.then(() => applyUndoOrRedo(direction)).catch((error: Error) => reportRefusal(error.message));
  return queue;
}

async function applyUndoOrRedo(direction: UndoDirection): Promise<void> {
  const target = undoTarget(direction);
  if (!target) return;
  if ('cluster' in target) return swapCluster(direction, target);
  const { actions, sessionNumber } = useCluster.getState();
  const floor = useGuide.getState().undoFloor;
  const { action } = await (direction === 'undo' ? call({ call: 'undo', floor }) : call({ call: 'redo' }));
  if (!action) return;
  const isReplaced = (): boolean => useCluster.getState().sessionNumber !== sessionNumber;
  await waitForClusterState(() => isReplaced() || useCluster.getState().actions.jumps > actions.jumps);
  const name = actionName(action);
  if (!isReplaced()) printNote(shownTerminal(), direction === 'undo' ? t`Undone: ${name}` : t`Redone: ${name}`);
}

/** Opens the cluster that `target` names, and puts the present one on the opposite stack. */
function swapCluster(direction: UndoDirection, target: Replacement): Promise<void> {
  const record = recordOf(useActivity.getState());
  const { cluster, replaced, undone } = record;
  const leaving = cluster === null ? [] : [{ ...target, cluster }];
  const stacks =
    direction === 'undo'
      ? { replaced: replaced.slice(0, -1), undone: [...undone, ...leaving] }
      : { replaced: [...replaced, ...leaving], undone: undone.slice(0, -1) };
  return goToActivity({ ...record, ...stacks, cluster: target.cluster }, 'replace');
}

/** Returns true in free play. A lesson restarts its steps itself, and a served cluster has other users. */
export const canStartOver = (): boolean => hasOwnWorker() && useActivity.getState().activity.kind === 'free';

/** Starts the scenario again. With `keepsFiles`, the files of the terminals come along. */
export async function startOver({ keepsFiles = false } = {}): Promise<void> {
  const { start, snapshot } = useCluster.getState();
  if (!start) return;
  const files = keepsFiles ? (await call({ call: 'list-files' })).files : [];
  await loadScenario(start, { clients: hasVisitors(snapshot?.visitors) ? 'visitors' : true });
  if (files.length === 0) return;
  const { moved } = await call({ call: 'return-files', files, inPlace: true });
  const places = moved.join(', ');
  if (moved.length > 0) printNote(shownTerminal(), t`Some files could not keep their place, and are now at ${places}.`);
}

export function useUndoTarget(direction: UndoDirection): UndoTarget | null {
  const activity = useActivity();
  const floor = useGuide((state) => state.undoFloor);
  return useCluster((cluster) => undoTarget(direction, cluster, activity, floor));
}
