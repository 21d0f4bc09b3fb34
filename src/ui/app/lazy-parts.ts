/** The lazily loaded parts of the page, which the first paint does not need, and their prefetching. */
import { retrying } from '../../lib/retry.ts';
import { lazyWithRetry } from '../components/lazy.tsx';
import { loadOverlays } from '../components/lazy-overlays.ts';
import { loadBrowserAndEditor, loadTerminal } from '../features/terminal/terminal-panel.tsx';
import { loadTimeline } from '../features/timeline/scrubber.tsx';
import { closeDialog } from '../state/dialog.ts';
import { isScormPackage } from '../state/is-scorm-package.ts';
import { prefetchTime } from '../state/prefetch-time.ts';
import { servedSession } from '../state/server-connection.ts';

const loaders = {
  requestStrip: () => import('../features/timeline/request-strip.tsx'),
  application: () => import('../views/application/application-view.tsx'),
  raft: () => import('../views/raft/raft-view.tsx'),
  network: () => import('../views/network/network-view.tsx'),
  scheduler: () => import('../views/scheduler/scheduler-view.tsx'),
  sidePanel: () => import('./side-panel.tsx'),
  problemList: () => import('../features/problems/problem-list.tsx'),
  outageMarks: () => import('../features/timeline/outage-marks.tsx'),
  menu: () => import('../actions/action-menu.tsx'),
  newCluster: () => import('./new-cluster/new-cluster-dialog.tsx'),
  assumptions: () => import('./new-cluster/assumptions-dialog.tsx'),
  importNotice: () => import('./new-cluster/import-notice.tsx'),
  help: () => import('./top-bar/help-dialog.tsx'),
  palette: () => import('./palette/palette-dialog.tsx'),
  share: () => import('../features/sharing/share-dialog.tsx'),
  crash: () => import('./crash-dialog.tsx'),
  compare: () => import('../features/comparison/compare-dialog.tsx'),
  comparison: () => import('../features/comparison/compare-panel.tsx'),
  restoreNotice: () => import('../features/sharing/autosave/restore-notice.tsx'),
  rescuedTexts: () => import('../features/terminal/editor/rescued-texts.tsx'),
  tour: () => import('../features/tour/tour.tsx'),
};

/** A dialog that could not be loaded counts as closed, so that its button tries again. */
const lazyDialog: typeof lazyWithRetry = (load) => lazyWithRetry(load, closeDialog);

export const ApplicationView = lazyWithRetry(loaders.application);
export const RaftView = lazyWithRetry(loaders.raft);
export const NetworkView = lazyWithRetry(loaders.network);
export const SchedulerView = lazyWithRetry(loaders.scheduler);
export const SidePanel = lazyWithRetry(loaders.sidePanel);
export const ProblemList = lazyWithRetry(loaders.problemList);
export const ActionMenu = lazyWithRetry(loaders.menu);
export const NewClusterDialog = lazyDialog(loaders.newCluster);
export const AssumptionsDialog = lazyDialog(loaders.assumptions);
export const ImportNotice = lazyWithRetry(loaders.importNotice);
export const HelpDialog = lazyDialog(loaders.help);
export const PaletteDialog = lazyDialog(loaders.palette);
export const ShareDialog = lazyDialog(loaders.share);
export const CrashDialog = lazyWithRetry(loaders.crash);
export const CompareDialog = lazyDialog(loaders.compare);
export const ComparePanel = lazyWithRetry(loaders.comparison);
export const RestoreNotice = lazyWithRetry(loaders.restoreNotice);
export const RescuedTexts = lazyWithRetry(loaders.rescuedTexts);
export const Tour = lazyWithRetry(loaders.tour);

// These are not prefetched. The course is large, and many visitors never open it.
export const LessonsDialog = lazyDialog(() => import('./course/chooser-dialog.tsx'));
export const TeachDialog = lazyDialog(() => import('./course/teach-dialog.tsx'));
export const AssignmentLinkDialog = lazyDialog(() => import('../features/homework/assignment-link-dialog.tsx'));
export const LessonPanel = lazyWithRetry(() => import('./lesson-column.tsx'));
export const Presenter = lazyWithRetry(() => import('../features/presenting/presenter.tsx'));
export const SceneBand = lazyWithRetry(() => import('../features/presenting/scene-band.tsx'));
export const Slide = lazyWithRetry(() => import('../features/presenting/slide.tsx'));
export const ReviewDialog = lazyDialog(() => import('../features/lessons/review/review-dialog.tsx'));
export const ClassResults = lazyDialog(() => import('../features/grading/results-page.tsx'));
export const WatchedRunBar = lazyWithRetry(() => import('../features/grading/watched-run-bar.tsx'));
export const HomeworkDialog = lazyDialog(() => import('../features/homework/homework-dialog.tsx'));
export const GlossaryDialog = lazyDialog(() => import('../player/text/glossary/glossary-dialog.tsx'));
export const PlatformLink = lazyWithRetry(() => import('../features/homework/scorm/platform-link.tsx'));
export const CastPlayer = lazyDialog(() => import('../features/sharing/asciicast/cast-player.tsx'));

/** From now on the page reports a worker that does not answer. */
export const watchWorker = (): Promise<void> =>
  retrying(() => import('./silent-worker.tsx')).then(({ reportSilentWorker }) => reportSilentWorker());

/** Starts the background services, and later loads the remaining code, the most urgent first. */
export async function loadRemainingParts({ autosave, drops }: { autosave: boolean; drops: boolean }): Promise<void> {
  await Promise.all([
    watchWorker(),
    retrying(() => import('../state/activity.ts')).then(({ startActivity }) => startActivity()),
    retrying(() => import('../features/sharing/asciicast/record-cast.ts')).then(({ startCasts }) => startCasts()),
    autosave && retrying(() => import('./autosave.ts')).then(({ startAutosave }) => startAutosave()),
    drops && retrying(() => import('./new-cluster/page-drops.ts')).then(({ listenToDrops }) => listenToDrops()),
  ]);
  await prefetchTime;
  // Menus and the inspector are one click away from the first screen.
  await Promise.all(
    [loadTerminal, loadOverlays, loaders.sidePanel, loaders.menu].map((load) => retrying<unknown>(load)),
  );
  const rest = [loadBrowserAndEditor, loadTimeline, ...Object.values(loaders)];
  await Promise.all(rest.map((load) => retrying<unknown>(load)));
  // A service worker would outlive the package on the platform's site.
  if (servedSession() === null && !isScormPackage())
    await retrying(() => import('../features/sharing/offline/offline.ts')).then(({ startOffline }) => startOffline());
}
