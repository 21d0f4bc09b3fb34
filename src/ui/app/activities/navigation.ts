/**
 * Switches the activity (free play, lesson, homework, lab sheet, talk or comparison) when the page loads, on Back and
 * Forward, and when a link is pasted or another cluster is loaded. `ui/README.md` explains the records.
 */

import type { SavedView } from '../../../protocol/autosave.ts';
import type { PageCallResult } from '../../../protocol/worker-messages.ts';
import { openLinkedAssignment, openSession } from '../../actions/share-link.ts';
import { replacementOf } from '../../actions/undo.ts';
import { useHasMissingPart } from '../../components/lazy.tsx';
import { unlessAborted } from '../../state/abortable.ts';
import {
  type ActivityState,
  setReplacedClusters,
  settleActivity,
  uncoverCluster,
  useActivity,
} from '../../state/activity/activity.ts';
import {
  enterHistory,
  type HistoryMove,
  leaveHistoryEntry,
  ownsHistoryEntry,
} from '../../state/activity/browser-history.ts';
import { recordInHistory } from '../../state/activity/first-record.ts';
import { FREE_PLAY, type Replacement, recordIn } from '../../state/activity/record.ts';
import { duringActivity, goTo, runActivity, setRunner, transition } from '../../state/activity/switching.ts';
import { startTabTitle } from '../../state/activity/tab-title.ts';
import { namesFile, type Opening } from '../../state/activity/what-opens.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { storeUntil } from '../../state/first-paint.ts';
import { dismissAutosaveNotice } from '../../state/opening.ts';
import { sessionInUrl } from '../../state/requested-session.ts';
import { servedSession } from '../../state/server-connection.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import { onSession } from '../../state/worker-client.ts';
import { reopenHomework, runRecord } from './run-activity.ts';
import { startSharingSheets } from './shared-sheets.ts';

type Opened = PageCallResult<'open'>;

const get = useActivity.getState;
const viewIn = ({ kept }: Opened): SavedView | null => (kept?.is === 'here' ? kept.view : null);

/** Undo goes back through this many clusters. */
const MAX_REPLACED = 10;

/** Called once, before the page connects to the worker. */
export function startActivities(first: Opening): void {
  setRunner(runRecord);
  startTabTitle();
  startSharingSheets();
  useActivity.subscribe(({ hidesCluster, phase }) => {
    document.documentElement.toggleAttribute('data-awaits-cluster', hidesCluster);
    document.documentElement.toggleAttribute('data-switching', phase !== 'ready');
  });
  useActivity.subscribe(({ phase }, { phase: earlier, activity }) => {
    const isArriving = phase === 'ready' && earlier !== 'ready';
    if (isArriving && activity.kind === 'free' && activity.homework && !namesFile(location))
      void reopenHomework(activity.homework);
  });
  useHasMissingPart.subscribe(uncoverCluster);
  useCluster.subscribe((state, before) => state.sessionNumber !== before.sessionNumber && onCluster(state, before));
  onSession(onOpened);
  addEventListener('popstate', onPopState);
  addEventListener('hashchange', onHashChange);
  void begin(first);
}

/** Starts the first activity. `boot.ts` has asked the worker for the saved work already. */
function begin({ record, from, followsAutosave }: Opening): Promise<void> {
  const isFree = record.activity.kind === 'free';
  // Until the autosave has opened, a reload has to look for it again.
  transition(record, {
    hidesCluster: !isFree && servedSession() === null,
    move: followsAutosave ? undefined : 'revisit',
  });
  return duringActivity(async (signal) => {
    const opened = from && (await unlessAborted(signal, nextOpened()));
    const view = opened && viewIn(opened);
    if (view && namesFile(location)) dismissAutosaveNotice();
    if (followsAutosave && view) return continueSaved(view, 'revisit');
    if (followsAutosave) enterHistory('revisit');
    if (view || !isFree) return runActivity(view);
    // A failed autosave falls back to the URL's session. A cancelled one does not, as that would take nearly as long.
    const link = opened?.kept && opened.kept.is !== 'stopped' ? sessionInUrl(location.hash) : null;
    if (link !== null) await openSession({ link });
    await storeUntil(() => useCluster.getState().snapshot !== null, signal);
    settleActivity();
  });
}

function nextOpened(): Promise<Opened> {
  return new Promise((resolve) => {
    const stop = onSession((opened) => {
      stop();
      resolve(opened);
    });
  });
}

/** Continues the activity that was saved with the cluster that has just opened. */
function continueSaved(view: SavedView, move: HistoryMove, home = recordIn(view).home): Promise<void> {
  const record = { ...recordIn(view), cluster: useCluster.getState().entry, home };
  transition(record, { move, hidesCluster: record.activity.kind !== 'free', isClusterGone: true });
  return runActivity(view);
}

function onPopState(): void {
  leaveHistoryEntry();
  const record = recordInHistory();
  if (!record) return;
  const { activity, cluster, phase } = get();
  // A link that has opened nothing leaves a second entry of the same activity.
  const isShown = phase === 'ready' && cluster !== null && cluster === record.cluster;
  if (isShown && activity.kind === record.activity.kind) return enterHistory('revisit');
  closeDialog();
  void goTo(record, 'revisit');
}

/** Opens a link that was pasted into the address bar. Back and Forward change the fragment too, and are ignored. */
function onHashChange(): void {
  if (recordInHistory() && ownsHistoryEntry()) return;
  const link = sessionInUrl(location.hash);
  if (link === null) {
    enterHistory('revisit');
    return openLinkedAssignment();
  }
  leaveHistoryEntry(FREE_PLAY);
  void openSession({ link });
}

/** Set while a saved cluster is shown, and the view and activity that were saved with it have not arrived. */
let arriving: { left: ActivityState; replacement: Replacement | null; signal: AbortSignal } | null = null;

/** Ends the activity when another cluster is loaded, except for a talk, whose speaker may show any cluster. */
function onCluster(state: ClusterState, before: ClusterState): void {
  const left = get();
  if (left.phase !== 'ready' || left.activity.kind === 'talk') return;
  const replacement = left.activity.kind === 'free' ? replacementOf(before, state) : null;
  arriving = { left, replacement, signal: transition(FREE_PLAY, { isClusterGone: true }).signal };
  if (!state.isOpened) arrive(null);
}

function onOpened(opened: Opened): void {
  const view = viewIn(opened);
  const left = get();
  if (!arriving && view && left.phase === 'ready' && recordIn(view).activity.kind !== 'free')
    arriving = { left, replacement: null, signal: transition(FREE_PLAY, { isClusterGone: true }).signal };
  if (arriving) arrive(view);
  else if (!ownsHistoryEntry() && left.phase === 'ready') enterHistory('revisit');
}

function arrive(view: SavedView | null): void {
  const { left, replacement, signal } = arriving!;
  arriving = null;
  if (signal.aborted) return;
  const wasFree = left.activity.kind === 'free';
  // A pasted link has its own entry already.
  const isLink = !ownsHistoryEntry();
  if (view && recordIn(view).activity.kind !== 'free')
    return void continueSaved(view, isLink ? 'revisit' : 'push', wasFree ? left.cluster : left.home);
  // No scenario can recreate an imported stack, so it counts as the user's work.
  if (!view && useCluster.getState().start?.imported) noteUserWork();
  if (replacement) setReplacedClusters([...left.replaced, replacement].slice(-MAX_REPLACED));
  settleActivity();
  enterHistory(isLink ? 'revisit' : wasFree ? 'replace' : 'push');
}
