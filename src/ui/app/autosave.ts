/**
 * Asks the worker to autosave this tab's cluster, and sends it the view, the bookmarks and the activity to save with
 * it. In the worker's messages, "keep" means save. `what-opens.ts` decides at startup what to restore.
 */

import type { SavedView } from '../../protocol/autosave.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import { exportBookmarks, useBookmarks } from '../actions/bookmarks.ts';
import { recordOf, useActivity } from '../state/activity/activity.ts';
import { HOME_CLUSTER_KEY, LAST_CLUSTER_KEY } from '../state/activity/first-record.ts';
import { useClusterOwner } from '../state/cluster-owner.ts';
import { useCluster } from '../state/cluster-store.ts';
import { waitForClusterState } from '../state/first-paint.ts';
import { useKeepDraft } from '../state/keep-draft.ts';
import { setSaveFailure, showAutosaveNotice, useOpening } from '../state/opening.ts';
import { askForPersistentStorage } from '../state/persistent-storage.ts';
import { savedWorkspace } from '../state/saved-workspace.ts';
import { useSharing } from '../state/sharing-choice.ts';
import { noteUserWork } from '../state/stored-work.ts';
import { throttled } from '../state/throttle.ts';
import { hasUnsavedWork, protectWork } from '../state/unsaved-work.ts';
import { call, onCommandRun, onMessage, send, type WorkerConnection } from '../state/worker-client.ts';
import { useWorkspace } from '../state/workspace.ts';

/** The worker saves each new view at once, so the editor's text is sent only this often. */
const TYPING_SAVED_MS = 300;

/** The entry that the worker has written last, and the time of the user's last action in it in this tab. */
let lastWritten = { id: '', actedAt: 0 };
// The values last sent to the worker and last written to storage are kept, so that neither is repeated.
let lastSent = '';
let lastStored = '';

/** Call it once, before connecting to the worker. Saving begins with the first cluster, ahead of any input. */
export async function startAutosave(link: WorkerConnection): Promise<void> {
  if (link instanceof Worker) terminateOnPageCache(link);
  reportAuthorship();
  onMessage('kept', ({ id, actedAt, hasUnsaved }) => {
    lastWritten = { id, actedAt };
    sendSavedView();
    if (!hasUnsaved) setSaveFailure(null);
  });
  onMessage('kept-failed', ({ why, isFull }) => setSaveFailure({ why, isFull }));
  onMessage('history-short', () => showAutosaveNotice({ is: 'history short' }));
  onMessage('history-full', () => showAutosaveNotice({ is: 'history full' }));
  await waitForClusterState(() => useCluster.getState().snapshot !== null);
  useCluster.subscribe(({ view }, before) => view !== before.view && sendSavedView());
  for (const store of [useActivity, useBookmarks, useClusterOwner, useKeepDraft, useSharing])
    store.subscribe(sendSavedView);
  useWorkspace.subscribe(throttled(sendSavedView, TYPING_SAVED_MS));
  useWorkspace.subscribe(({ drafts }, before) => drafts.length > before.drafts.length && noteUserWork());
  sendSavedView();
  const { kept: isSaved, besideNewer } = await call({ call: 'keep' });
  if (!isSaved) return;
  addEventListener('beforeunload', () => {
    sendSavedView();
    send({ type: 'save-now' });
  });
  protectWork(() => useOpening.getState().saveFailure !== null);
  onCommandRun(() => void askForPersistentStorage());
  if (besideNewer) showAutosaveNotice({ is: 'beside newer' });
}

/**
 * WebKit's back-forward cache freezes a worker even in the middle of a transaction, which blocks the storage for all
 * other pages. So the worker ends, and Back restores the autosave, unless that would lose work.
 */
function terminateOnPageCache(worker: Worker): void {
  addEventListener('pagehide', ({ persisted }) => {
    if (!persisted || hasUnsavedWork()) return;
    worker.terminate();
    addEventListener('pageshow', () => location.reload());
  });
}

/** Sends the view to save, if it has changed. Only the activity whose cluster is shown may do that. */
function sendSavedView(): void {
  const { phase, cluster, activity } = useActivity.getState();
  if (phase !== 'ready' || cluster === null || cluster !== useCluster.getState().entry) return;
  const view = currentView();
  const text = JSON.stringify([cluster, view]);
  if (text !== lastSent) send({ type: 'view', entry: cluster, view });
  lastSent = text;
  if (cluster === lastWritten.id) storeClusterId(activity.kind);
}

/** Returns what is saved with the cluster. A talk is saved as free play: only the browser's history restores it. */
function currentView(): SavedView {
  const state = useActivity.getState();
  const { student } = useClusterOwner.getState();
  const record = state.activity.kind === 'talk' ? undefined : recordOf(state);
  const title = record && state.activity.kind !== 'free' ? state.title : undefined;
  return {
    title,
    [SAVED_VIEW_KEY]: useCluster.getState().view,
    marks: exportBookmarks(),
    sharing: useSharing.getState(),
    keepDraft: useKeepDraft.getState().keepDraft,
    workspace: savedWorkspace(),
    student,
    record,
    ...state.details,
  };
}

/** Stores the cluster's id, so that a new tab finds it. One that the user has not changed replaces no other id. */
function storeClusterId(kind: string): void {
  const { id, actedAt } = lastWritten;
  if (lastStored === `${id} ${actedAt} ${kind}`) return;
  lastStored = `${id} ${actedAt} ${kind}`;
  // The home cluster is that of free play, to which leaving an activity returns.
  const keys: string[] = kind === 'talk' ? [] : [LAST_CLUSTER_KEY];
  if (kind === 'free') keys.push(HOME_CLUSTER_KEY);
  try {
    sessionStorage.setItem(LAST_CLUSTER_KEY, id);
    for (const key of keys) if (actedAt > 0 || localStorage.getItem(key) === null) localStorage.setItem(key, id);
  } catch {
    // Storage may be forbidden or full: then this cluster is found in the list only.
  }
}

/** Tells autosave whether the user or a script acts, so that merely following a link is not their latest work. */
function reportAuthorship(): void {
  let hasInteracted = false;
  /** True if the user has asked for the activity that is opening. */
  let isUserRequested = false;
  let wasScripted = false;
  const onInteraction = (): void => {
    hasInteracted = true;
  };
  for (const type of ['pointerdown', 'click', 'keydown', 'drop', 'popstate'])
    addEventListener(type, onInteraction, { capture: true, once: true });
  useActivity.subscribe(({ signal, phase, isScripted, cluster }, before) => {
    if (signal !== before.signal) isUserRequested = hasInteracted;
    // The last action of an abandoned setup may still be running.
    const isOn = isScripted || phase === 'preparing' || (phase === 'requested' && wasScripted);
    if (isOn !== wasScripted) send({ type: 'scripted', isOn });
    wasScripted = isOn;
    if (!isUserRequested || phase !== 'ready' || cluster === null || cluster !== useCluster.getState().entry) return;
    isUserRequested = false;
    send({ type: 'acted', entry: cluster, isChange: false });
  });
}
