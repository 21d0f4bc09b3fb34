/** Connects the page's stores to the worker that `boot.ts` has started, and begins the first activity. */

import { canAskWhatIf } from '../actions/can-ask-what-if.ts';
import { showMyAppProject } from '../actions/my-app.ts';
import { applyRequestedView, embeddedPartsIn } from '../actions/requested-view.ts';
import { startSharing } from '../actions/share-link.ts';
import { restoreAutoSpeed } from '../actions/time-control.ts';
import { watchPointer } from '../components/resting-pointer.ts';
import { startFollowingLiveHost } from '../features/terminal/terminal-host.ts';
import { setWallClock } from '../narration/time-text.ts';
import { isAutosaved } from '../state/activity/first-record.ts';
import { hasCapability } from '../state/capabilities.ts';
import { onNewSession, useCluster } from '../state/cluster-store.ts';
import { openDialog } from '../state/dialog.ts';
import { lowerForFollowedRequest, lowerForStory, lowerTerminal, resetDockForNewCluster } from '../state/dock.ts';
import { deferFirstCluster } from '../state/first-cluster.ts';
import { firstPaint } from '../state/first-paint.ts';
import { isFollowing } from '../state/followed.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import { startLayers } from '../state/layers.ts';
import { forgetEditors, startEditors } from '../state/open-editors.ts';
import { watchScriptSources } from '../state/page-scripts.ts';
import { forgetPreviews, startPreviews } from '../state/preview-state.ts';
import { parameterIn } from '../state/requested-session.ts';
import { forgetTerminals, startTerminals } from '../state/terminal-sessions.ts';
import { startPresentationMode, startTheme } from '../state/theme.ts';
import { useTools } from '../state/tools.ts';
import { openWhatIf } from '../state/what-if.ts';
import { connectWorker, showFirstSnapshot } from '../state/worker-client.ts';
import { startActivities } from './activities/navigation.ts';
import { startAutosave } from './autosave.ts';
import { booted } from './boot.ts';
import { readFirstSnapshot } from './first-snapshot.ts';
import { createSwarmscope, type Swarmscope } from './scripting.ts';
import { pauseWhenUnattended } from './unattended.ts';
import { onUserStory } from './user-stories.ts';

declare global {
  interface Window {
    swarmscope: Swarmscope;
  }
}

export function startPage(): void {
  // `cluster` is 'recorded' if the HTML holds the first snapshot, and 'linked' if a lesson or talk loads its own.
  const { link, cluster, loadCluster, earlyMessages, onWorkerError, scenarioFailure } = booted;
  if (cluster === 'linked') deferFirstCluster(loadCluster);
  startTheme();
  watchPointer();
  startPresentationMode();
  startLayers(location.search);
  startTerminals();
  onUserStory(({ steps }) => {
    // `docker swarm init` prints the join command, which the user needs next.
    if (!steps.includes('founded')) lowerForStory();
  });
  lowerDockWhileFollowing();
  lowerTerminalForViewsAndTools();
  startEditors();
  watchScriptSources();
  startPreviews();
  onNewSession((state) => {
    setWallClock(!hasCapability('virtualTime') && state.snapshot ? state.snapshot.epochMs : null);
    forgetTerminals();
    forgetEditors();
    forgetPreviews();
    resetDockForNewCluster();
    if (!isComparisonFrame() && embeddedPartsIn(location.search) === null) showMyAppProject();
  });
  if (!isComparisonFrame()) startFollowingLiveHost();
  if (scenarioFailure) openDialog('starts', scenarioFailure);
  if (!isComparisonFrame()) {
    // The last cluster is restored first, so that it stays if the stack cannot be imported.
    if (/[?&]stack=/.test(location.search)) void firstPaint.then(() => openDialog('open'));
    openLinkedQuestion();
    startSharing();
    startActivities(booted.firstActivity);
    applyRequestedView(location.search);
    // The call fails only if the simulation has crashed, which has its own dialog.
    if (isAutosaved()) startAutosave(link).catch((error) => console.debug('Autosave did not start:', error));
  }
  const first = cluster === 'recorded' && readFirstSnapshot();
  if (first) showFirstSnapshot(first);
  if (cluster === 'recorded') loadCluster();
  connectWorker(link, earlyMessages);
  // The worker may have failed already, and a cluster that is shown clears the report.
  onWorkerError((message) => useCluster.getState().crashed(message, ''));
  if (!isComparisonFrame()) restoreAutoSpeed();
  pauseWhenUnattended();
  window.swarmscope = createSwarmscope();
}

/** `?what-if=ID` asks a ready question, over whatever cluster the page opens with. */
function openLinkedQuestion(): void {
  const id = parameterIn(location.search, 'what-if');
  if (id !== null) void firstPaint.then(() => canAskWhatIf() && openWhatIf(id ? { subject: { is: 'ready', id } } : {}));
}

/** Whoever chooses another view or a tool wants to see the picture. */
function lowerTerminalForViewsAndTools(): void {
  useCluster.subscribe(({ view }, before) => view !== before.view && lowerTerminal());
  useTools.subscribe(({ tool }, before) => tool !== null && tool !== before.tool && lowerTerminal());
}

function lowerDockWhileFollowing(): void {
  let restoreDock: (() => void) | undefined;
  useCluster.subscribe((state, before) => {
    if (isFollowing(state) === isFollowing(before)) return;
    restoreDock?.();
    restoreDock = isFollowing(state) ? lowerForFollowedRequest() : undefined;
  });
}
