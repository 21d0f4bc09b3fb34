/** The parts of the page that the first picture does not need, and their prefetching. */
import { retrying } from '../../lib/retry.ts';
import { part } from '../components/lazy.tsx';
import { loadOverlays } from '../components/lazy-overlays.ts';
import { besideTerminals, terminalModules } from '../features/terminal/terminal-panel.tsx';
import { loadTimeline } from '../features/timeline/scrubber.tsx';
import { servedSession } from '../state/server-connection.ts';

const loaders = {
  application: () => import('../views/application/application-view.tsx'),
  raft: () => import('../views/raft/raft-view.tsx'),
  network: () => import('../views/network/network-view.tsx'),
  scheduler: () => import('../views/scheduler/scheduler-view.tsx'),
  sidePanel: () => import('./side-panel.tsx'),
  menu: () => import('../actions/action-menu.tsx'),
  starts: () => import('./top-bar/new-cluster-dialog.tsx'),
  help: () => import('./top-bar/help-dialog.tsx'),
  palette: () => import('./palette/palette-dialog.tsx'),
  share: () => import('../features/sharing/share-dialog.tsx'),
  lessons: () => import('../features/lessons/chooser-dialog.tsx'),
  lesson: () => import('./lesson-column.tsx'),
  crash: () => import('./crash-dialog.tsx'),
  compare: () => import('../features/comparison/compare-dialog.tsx'),
  comparison: () => import('../features/comparison/compare-panel.tsx'),
  kept: () => import('../features/sharing/autosave/restore-notice.tsx'),
  presenter: () => import('../features/lessons/presenter/presenter.tsx'),
  tour: () => import('../features/tour/tour.tsx'),
};

export const ApplicationView = part(loaders.application);
export const RaftView = part(loaders.raft);
export const NetworkView = part(loaders.network);
export const SchedulerView = part(loaders.scheduler);
export const SidePanel = part(loaders.sidePanel);
export const ActionMenu = part(loaders.menu);
export const StartsDialog = part(loaders.starts);
export const HelpDialog = part(loaders.help);
export const PaletteDialog = part(loaders.palette);
export const ShareDialog = part(loaders.share);
export const LessonsDialog = part(loaders.lessons);
export const LessonPanel = part(loaders.lesson);
export const CrashDialog = part(loaders.crash);
export const CompareDialog = part(loaders.compare);
export const ComparePanel = part(loaders.comparison);
export const KeptNotice = part(loaders.kept);
export const Presenter = part(loaders.presenter);
export const Tour = part(loaders.tour);
export const CastPlayer = part(() => import('../features/sharing/asciicast/cast-player.tsx'));

/** From now on the page reports a worker that does not answer. */
export const watchWorker = (): Promise<void> =>
  retrying(() => import('./silent-worker.tsx')).then(({ reportSilentWorker }) => reportSilentWorker());

/** Loads the remaining code, the most urgent first, and starts the background services. */
export async function loadRemainingParts({ autosave }: { autosave: boolean }): Promise<void> {
  // Menus and the inspector are one click away from the first screen.
  await Promise.all(
    [terminalModules, loadOverlays, loaders.sidePanel, loaders.menu].map((load) => retrying<unknown>(load)),
  );
  await watchWorker();
  await retrying(() => import('../state/activity.ts')).then(({ startPulse }) => startPulse());
  await retrying(() => import('../features/sharing/asciicast/record-cast.ts')).then(({ startCasts }) => startCasts());
  if (autosave) await retrying(() => import('./autosave.ts')).then(({ startKeeping }) => startKeeping());
  const rest = [besideTerminals, loadTimeline, ...Object.values(loaders)];
  await Promise.all(rest.map((load) => retrying<unknown>(load)));
  if (servedSession() === null)
    await retrying(() => import('../features/sharing/offline/offline.ts')).then(({ startOffline }) => startOffline());
}
