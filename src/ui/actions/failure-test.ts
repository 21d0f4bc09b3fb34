/**
 * The page's actions for the failure test, which tries faults on the cluster (its "experiments") and reports what
 * breaks. They open its panel, run or cancel it, and replay one experiment. The test itself runs in the worker. This
 * module also marks the report as outdated when the cluster changes.
 */
import type { EventKind } from '../../protocol/events.ts';
import type { Experiment } from '../../protocol/failure-test.ts';
import { eventsShown, onNewSession, subscribeToEvents, useCluster, type ViewId } from '../state/cluster-store.ts';
import { expandPanel, setPanelExpanded } from '../state/dock.ts';
import {
  beginTest,
  closeEmptyTestPanel,
  closeTestPanel,
  endTest,
  markReportOutdated,
  noteDeployment,
  noteWatchedExperiment,
  openTestPanel,
  resetFailureTest,
  setTestError,
  showTestReport,
  useFailureTest,
} from '../state/failure-test.ts';
import { setHistoryOpen } from '../state/side-panel.ts';
import { dismissRecaps } from '../state/stories.ts';
import { call, send } from '../state/worker-client.ts';
import { showBranch } from './time-control.ts';

export const TEST_BUTTON_ID = 'failure-test-button';
export const TEST_PANEL_ID = 'failure-test';

const OUTDATING_EVENTS = new Set<EventKind>([
  'service.created',
  'service.updated',
  'service.rolled-back',
  'service.removed',
  'node.joined',
  'node.updated',
  'node.removed',
  'node.availability',
  'node.role',
  'machine.power-on',
  'machine.power-off',
]);

/** Counts the runs, so that the answer to an abandoned one is dropped. */
let lastRun = 0;
/** Cancels a run that still waits for the deployment. */
let stopWaiting: (() => void) | undefined;

/** Shows the panel, and runs the test unless there is a report already. */
export function openFailureTest(): void {
  const { select, setView } = useCluster.getState();
  select(null);
  setView('application');
  setHistoryOpen(false);
  expandPanel('inspector');
  openTestPanel();
  document.getElementById(TEST_PANEL_ID)?.focus();
  if (!useFailureTest.getState().result) void runFailureTest();
}

export function closeFailureTest(): void {
  cancelFailureTest();
  closeTestPanel();
  document.getElementById(TEST_BUTTON_ID)?.focus();
}

/** Tests the cluster that is shown. A cancelled test keeps the previous report, and the Undo of the last fix. */
export async function runFailureTest(): Promise<void> {
  const { progress, isDeploying, deployment } = useFailureTest.getState();
  if (progress || isDeploying) return;
  const run = ++lastRun;
  const { branch } = useCluster.getState();
  beginTest();
  await withTestErrorReport(async () => {
    const isCancelled = await new Promise<boolean>((resolve) => {
      stopWaiting = () => resolve(true);
      void Promise.resolve(deployment).then(() => resolve(false));
    });
    if (run !== lastRun) return;
    noteDeployment(null);
    const report = isCancelled ? null : (await call({ call: 'failure-test' })).report;
    if (run !== lastRun) return;
    if (!report) return closeEmptyTestPanel();
    // The caption would go on summarising the deployment, instead of showing the test's headline.
    dismissRecaps(useCluster.getState().snapshot?.eventCount ?? 0);
    showTestReport(report, branch);
  });
  if (run === lastRun) endTest();
}

export function cancelFailureTest(): void {
  stopWaiting?.();
  if (useFailureTest.getState().progress) send({ type: 'failure-test-stop' });
}

export function watchExperiment(experiment: Experiment): Promise<void> {
  const { id } = experiment;
  setTestError('');
  return withTestErrorReport(async () => {
    await call({ call: 'watch-experiment', id });
    const { branch, setView } = useCluster.getState();
    noteWatchedExperiment(branch, id);
    setView(viewFor(experiment));
    setPanelExpanded(false);
  });
}

/** Returns the view that shows an experiment best: Application for failing calls, and otherwise the Overview. */
function viewFor({ failures, tolerated = [] }: Experiment): ViewId {
  return [...failures, ...tolerated].some(({ is, callers }) => is === 'requests-failing' || callers.length > 0)
    ? 'application'
    : 'cluster';
}

/** Leaves the branch of a repeated experiment. Any other branch stays. */
export function leaveExperiment(): Promise<void> {
  const { result } = useFailureTest.getState();
  return withTestErrorReport(async () => {
    if (result?.watched[useCluster.getState().branch]) await showBranch(result.branch);
  });
}

export async function withTestErrorReport(act: () => Promise<void>): Promise<void> {
  const { sessionNumber } = useCluster.getState();
  try {
    await act();
  } catch (error) {
    // Loading another cluster ends whatever was still running in the old one.
    if (useCluster.getState().sessionNumber === sessionNumber) setTestError((error as Error).message);
  }
}

onNewSession(() => {
  lastRun++;
  resetFailureTest();
});

// Marks the report as outdated if services or nodes have changed since the test.
subscribeToEvents(() => {
  const { result } = useFailureTest.getState();
  const state = useCluster.getState();
  if (!result || result.isOutdated || state.branch !== result.branch) return;
  // Search backwards for an outdating event, and stop at the first event that is no newer than the report.
  const latest = eventsShown(state).findLast(
    (event) => event.at <= result.report.at || OUTDATING_EVENTS.has(event.kind),
  );
  // An Undo can take back what was tested.
  const isUndone = state.actions.jumps > 0 && (state.time.newest ?? state.snapshot!.now) < result.report.at;
  if (isUndone || (latest && latest.at > result.report.at)) markReportOutdated();
});
