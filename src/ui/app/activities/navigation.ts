/**
 * Switches the activity (free play, lesson, homework, lab sheet, talk or comparison) when the page loads, on Back and
 * Forward, and when a link is pasted or another cluster is loaded. Each entry of the browser's history holds a record:
 * an activity and the id of its cluster's autosave. The mode `revisit` overwrites the current entry and keeps its URL.
 * `ui/README.md` says more.
 */

import type { SavedView } from '../../../protocol/autosave.ts';
import type { PageCallResult } from '../../../protocol/worker-messages.ts';
import { openLinkedAssignment, openSession } from '../../actions/share-link.ts';
import { replacementOf } from '../../actions/undo.ts';
import { useHasMissingPart } from '../../components/lazy.tsx';
import { unlessAborted } from '../../state/abortable.ts';
import {
  type ActivityState,
  markActivityReady,
  setReplacedClusters,
  uncoverCluster,
  useActivity,
} from '../../state/activity/activity.ts';
import {
  enterHistory,
  type HistoryMode,
  leaveHistoryEntry,
  ownsHistoryEntry,
} from '../../state/activity/browser-history.ts';
import { recordInHistory } from '../../state/activity/first-record.ts';
import { FREE_PLAY, type Replacement, recordIn } from '../../state/activity/record.ts';
import { duringActivity, goToActivity, runActivity, setRunner, transition } from '../../state/activity/switching.ts';
import { startTabTitle } from '../../state/activity/tab-title.ts';
import { linksToFile, type Opening } from '../../state/activity/what-opens.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { waitForClusterState } from '../../state/first-paint.ts';
import { dismissAutosaveNotice } from '../../state/opening.ts';
import { sessionInUrl } from '../../state/requested-session.ts';
import { servedSession } from '../../state/server-connection.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import { onSession } from '../../state/worker-client.ts';
import { reopenHomework, runRecord, startSharingSheets } from './run-activity.ts';

type Opened = PageCallResult<'open'>;

const get = useActivity.getState;
/** Returns what was autosaved with the cluster, including its activity. Null unless an autosave has opened. */
const savedViewOf = ({ kept }: Opened): SavedView | null => (kept?.is === 'here' ? kept.view : null);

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
    if (isArriving && activity.kind === 'free' && activity.homework && !linksToFile(location))
      void reopenHomework(activity.homework);
  });
  useHasMissingPart.subscribe(uncoverCluster);
  useCluster.subscribe(
    (state, before) => state.sessionNumber !== before.sessionNumber && onClusterReplaced(state, before),
  );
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
    const view = opened && savedViewOf(opened);
    if (view && linksToFile(location)) dismissAutosaveNotice();
    if (followsAutosave && view) return continueSaved(view, 'revisit');
    if (followsAutosave) enterHistory('revisit');
    if (view || !isFree) return runActivity(view);
    // A failed autosave falls back to the URL's session. A cancelled one does not, as that would take nearly as long.
    const link = opened?.kept && opened.kept.is !== 'stopped' ? sessionInUrl(location.hash) : null;
    if (link !== null) await openSession({ link });
    await waitForClusterState(() => useCluster.getState().snapshot !== null, signal);
    markActivityReady();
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
function continueSaved(view: SavedView, move: HistoryMode, home = recordIn(view).home): Promise<void> {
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
  void goToActivity(record, 'revisit');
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
let pendingSwitch: { left: ActivityState; replacement: Replacement | null; signal: AbortSignal } | null = null;

/** Ends the activity when another cluster is loaded, except for a talk, whose speaker may show any cluster. */
function onClusterReplaced(state: ClusterState, before: ClusterState): void {
  const previous = get();
  if (previous.phase !== 'ready' || previous.activity.kind === 'talk') return;
  const replacement = previous.activity.kind === 'free' ? replacementOf(before, state) : null;
  pendingSwitch = { left: previous, replacement, signal: transition(FREE_PLAY, { isClusterGone: true }).signal };
  if (!state.isOpened) finishSwitch(null);
}

/** Runs when a saved cluster has opened, and switches to the activity that was saved with it. */
function onOpened(opened: Opened): void {
  const view = savedViewOf(opened);
  const previous = get();
  if (!pendingSwitch && view && previous.phase === 'ready' && recordIn(view).activity.kind !== 'free')
    pendingSwitch = {
      left: previous,
      replacement: null,
      signal: transition(FREE_PLAY, { isClusterGone: true }).signal,
    };
  if (pendingSwitch) finishSwitch(view);
  else if (!ownsHistoryEntry() && previous.phase === 'ready') enterHistory('revisit');
}

/** Completes `pendingSwitch`: continues the activity in `view`, or else enters free play. */
function finishSwitch(view: SavedView | null): void {
  const { left: previous, replacement, signal } = pendingSwitch!;
  pendingSwitch = null;
  if (signal.aborted) return;
  const wasFree = previous.activity.kind === 'free';
  // A pasted link has its own entry already.
  const isLink = !ownsHistoryEntry();
  if (view && recordIn(view).activity.kind !== 'free')
    return void continueSaved(view, isLink ? 'revisit' : 'push', wasFree ? previous.cluster : previous.home);
  // No scenario can recreate an imported stack, so it counts as the user's work.
  if (!view && useCluster.getState().start?.imported) noteUserWork();
  if (replacement) setReplacedClusters([...previous.replaced, replacement].slice(-MAX_REPLACED));
  markActivityReady();
  if (isLink) enterHistory('revisit');
  else enterHistory(wasFree ? 'replace' : 'push');
}
