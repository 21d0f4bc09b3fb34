/** Declares the dialogs, views and panels that load after the first paint, and prefetches most of them. */
import type { ComponentType } from 'react';
import { retrying } from '../../lib/retry.ts';
import { lazyWithRetry } from '../components/lazy.tsx';
import { loadOverlays } from '../components/lazy-overlays.ts';
import { importBrowserWindow } from '../features/terminal/browser/lazy-window.ts';
import { loadTerminal } from '../features/terminal/terminal-panel.tsx';
import { closeDialog, type DialogId } from '../state/dialog.ts';
import { isScormPackage } from '../state/is-scorm-package.ts';
import { servedSession } from '../state/server-connection.ts';
import { prefetchTime } from './prefetch-time.ts';

const loadSidePanel = () => import('./side-panel.tsx');
const loadMenu = () => import('../actions/action-menu.tsx');
const loaders: (() => Promise<unknown>)[] = [
  () => import('../features/timeline/request-strip.tsx'),
  () => import('../features/timeline/outage-marks.tsx'),
];

function prefetched<Part>(load: () => Promise<Part>): () => Promise<Part> {
  loaders.push(load);
  return load;
}

/** A dialog that could not be loaded counts as closed, so that its button tries again. */
const lazyDialog: typeof lazyWithRetry = (load) => lazyWithRetry(load, closeDialog);

export const dialogs: Record<DialogId, ComponentType> = {
  form: lazyDialog(prefetched(() => import('../features/forms/form-dialog.tsx'))),
  starts: lazyDialog(prefetched(() => import('./new-cluster/new-cluster-dialog.tsx'))),
  open: lazyDialog(prefetched(() => import('./open/open-dialog.tsx'))),
  assumptions: lazyDialog(prefetched(() => import('./new-cluster/assumptions-dialog.tsx'))),
  help: lazyDialog(prefetched(() => import('./top-bar/help-dialog.tsx'))),
  palette: lazyDialog(prefetched(() => import('./palette/palette-dialog.tsx'))),
  share: lazyDialog(prefetched(() => import('../features/sharing/share-dialog.tsx'))),
  'what-if': lazyDialog(prefetched(() => import('../features/what-if/what-if-screen.tsx'))),
  lessons: lazyDialog(() => import('./course/chooser-dialog.tsx')),
  puzzles: lazyDialog(() => import('../features/lessons/course-map/puzzles-dialog.tsx')),
  keep: lazyDialog(() => import('./course/keep-dialog.tsx')),
  teach: lazyDialog(() => import('./course/teach-dialog.tsx')),
  'assignment-link': lazyDialog(() => import('../features/homework/assignment-link-dialog.tsx')),
  review: lazyDialog(() => import('../features/lessons/review/review-dialog.tsx')),
  'class-results': lazyDialog(() => import('../features/homework/grading/results-page.tsx')),
  homework: lazyDialog(() => import('../features/homework/homework-dialog.tsx')),
  glossary: lazyDialog(() => import('../player/text/glossary/glossary-dialog.tsx')),
  cast: lazyDialog(() => import('../features/sharing/asciicast/cast-player.tsx')),
};

export const ApplicationView = lazyWithRetry(prefetched(() => import('../views/application/application-view.tsx')));
export const RaftView = lazyWithRetry(prefetched(() => import('../views/raft/raft-view.tsx')));
export const NetworkView = lazyWithRetry(prefetched(() => import('../views/network/network-view.tsx')));
export const SchedulerView = lazyWithRetry(prefetched(() => import('../views/scheduler/scheduler-view.tsx')));
export const SidePanel = lazyWithRetry(loadSidePanel);
export const ProblemList = lazyWithRetry(prefetched(() => import('../features/problems/problem-list.tsx')));
export const ActionMenu = lazyWithRetry(loadMenu);
export const ImportNotice = lazyWithRetry(prefetched(() => import('./new-cluster/import-notice.tsx')));
export const CrashDialog = lazyWithRetry(prefetched(() => import('./crash-dialog.tsx')));
export const ComparePanel = lazyWithRetry(prefetched(() => import('../features/comparison/compare-panel.tsx')));
export const NotSavedNotice = lazyWithRetry(
  prefetched(() => import('../features/sharing/autosave/not-saved-notice.tsx')),
);
export const RestoreNotice = lazyWithRetry(prefetched(() => import('../features/sharing/autosave/restore-notice.tsx')));
export const RescuedTexts = lazyWithRetry(prefetched(() => import('../features/workspace/rescued-texts.tsx')));
export const BypassedNotice = lazyWithRetry(prefetched(() => import('../features/workspace/bypassed-notice.tsx')));
export const WorkspaceColumn = lazyWithRetry(prefetched(() => import('./workspace-column.tsx')));

// These are not prefetched. The course is large, and many visitors never open it.
export const LessonPanel = lazyWithRetry(() => import('./lesson-column.tsx'));
export const SheetPanel = lazyWithRetry(() => import('./sheet-column.tsx'));
export const Presenter = lazyWithRetry(() => import('../features/presenting/presenter.tsx'));
export const PresenterBar = lazyWithRetry(() => import('../features/presenting/presenter-bar.tsx'));
export const SceneBand = lazyWithRetry(() => import('../features/presenting/scene-band.tsx'));
export const Slide = lazyWithRetry(() => import('../features/presenting/slide.tsx'));
export const WatchedRunBar = lazyWithRetry(() => import('../features/homework/grading/watched-run-bar.tsx'));
export const PlatformLink = lazyWithRetry(() => import('../features/homework/scorm/platform-link.tsx'));

/** Starts to report a worker that does not answer. */
export const watchWorker = (): Promise<void> =>
  retrying(() => import('./silent-worker.tsx')).then(({ reportSilentWorker }) => reportSilentWorker());

/** Starts the background services, and later loads the remaining code, the most urgent first. */
export async function loadRemainingParts({ drops }: { drops: boolean }): Promise<void> {
  await Promise.all([
    watchWorker(),
    retrying(() => import('./shown-notes.ts')).then(({ startShownNotes }) => startShownNotes()),
    retrying(() => import('../state/heartbeats.ts')).then(({ startHeartbeatLog }) => startHeartbeatLog()),
    retrying(() => import('../features/sharing/asciicast/record-cast.ts')).then(({ startRecordingCasts: startCasts }) =>
      startCasts(),
    ),
    drops && retrying(() => import('./open/page-drops.ts')).then(({ listenToDrops }) => listenToDrops()),
  ]);
  await prefetchTime;
  // Menus and the inspector are one click away from the first screen.
  await Promise.all([loadTerminal, loadOverlays, loadSidePanel, loadMenu].map((load) => retrying<unknown>(load)));
  const rest = [importBrowserWindow, ...loaders];
  await Promise.all(rest.map((load) => retrying<unknown>(load)));
  // A service worker would outlive a SCORM package on the learning platform's site.
  if (servedSession() === null && !isScormPackage())
    await retrying(() => import('../features/sharing/offline/offline.ts')).then(
      ({ registerServiceWorker: startOffline }) => startOffline(),
    );
}
