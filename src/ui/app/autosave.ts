/**
 * Autosave: asks the worker to save this tab's cluster, and sends it the view, bookmarks and lesson step to save with
 * it. It loads after the first paint; `clusters-to-restore.ts` decides at startup what to restore.
 */

import type { SavedView } from '../../protocol/autosave.ts';
import { exportBookmarks, useBookmarks } from '../actions/bookmarks.ts';
import { savedClusterKey } from '../features/sharing/autosave/clusters-to-restore.ts';
import { useClusterOwner } from '../state/cluster-owner.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useGuide } from '../state/guide.ts';
import { useOpening } from '../state/opening.ts';
import { askForPersistentStorage } from '../state/persistent-storage.ts';
import { call, onCommandRun, onMessage, send } from '../state/worker-client.ts';

/** Called once, after the first paint. */
export async function startAutosave(): Promise<void> {
  onMessage('kept', ({ id }) => {
    rememberSavedCluster(id);
    if (useOpening.getState().autosaveNotice?.is === 'failed') useOpening.setState({ autosaveNotice: null });
  });
  onMessage('kept-failed', ({ why, isFull }) => {
    if (useOpening.getState().autosaveNotice?.is !== 'aside')
      useOpening.setState({ autosaveNotice: { is: 'failed', why, isFull } });
  });
  const { autosaveNotice } = useOpening.getState();
  if (autosaveNotice?.is === 'here') await resumeSavedLesson(autosaveNotice.view);
  const { kept: isSaved, id, besideNewer } = await call({ call: 'keep', view: currentView() });
  if (!isSaved) return;
  if (id !== null) rememberSavedCluster(id);
  onCommandRun(() => void askForPersistentStorage());
  if (besideNewer) useOpening.setState({ autosaveNotice: { is: 'beside newer' } });
  let lastSent = JSON.stringify(currentView());
  const sendView = (): void => {
    const view = currentView();
    const text = JSON.stringify(view);
    if (text === lastSent) return;
    lastSent = text;
    send({ type: 'view', view });
  };
  useCluster.subscribe((state, before) => {
    if (state.view !== before.view || state.sessionNumber !== before.sessionNumber) sendView();
  });
  useBookmarks.subscribe(sendView);
  useClusterOwner.subscribe(sendView);
  const [{ useLesson }, { useObstacle }, { useIncident }] = await Promise.all([
    import('../player/store/lesson-store.ts'),
    import('../player/play/obstacle-store.ts'),
    import('../player/play/incident-store.ts'),
  ]);
  useObstacle.subscribe(sendView);
  useLesson.subscribe(sendView);
  useIncident.subscribe(sendView);
  currentLesson = () => {
    const { lesson, stepIndex, reached, assigned, busy, visits } = useLesson.getState();
    if (!lesson) return {};
    // The cluster of a graded challenge belongs to that step, also while an earlier one is being read.
    const step = assigned ? reached : stepIndex;
    const drift = useObstacle.getState().drifts[step];
    const incident = useIncident.getState();
    const isSettingUp = busy === 'beginning' || (step < lesson.steps.length && !visits[step]?.start);
    const which = assigned ? { assigned, isSettingUp } : { lesson: lesson.id, attempt: lesson.attempt };
    return { ...which, step, drift, history: visits[step]?.history, ...(incident.before && { incident }) };
  };
  // A lesson from the URL may have begun already.
  sendView();
}

let currentLesson: () => SavedView = () => ({});

function currentView(): SavedView {
  const { student } = useClusterOwner.getState();
  return { lens: useCluster.getState().view, marks: exportBookmarks(), student, ...currentLesson() };
}

/** Resumes the lesson that was in progress, at its step. */
async function resumeSavedLesson(view: SavedView): Promise<void> {
  const { lesson, attempt, drift, history, incident, assigned } = view;
  if (typeof lesson !== 'string' && !assigned) return;
  const { sessionNumber } = useCluster.getState();
  const [{ lessonToResume }, { beginLesson, resumeLesson }, { resumeIncident }] = await Promise.all([
    import('../player/store/lesson-lookup.ts'),
    import('../player/play/lesson-state.ts'),
    import('../player/play/incident-state.ts'),
  ]);
  const step = typeof view.step === 'number' ? view.step : 0;
  const item = assigned ? (await import('../player/assigned-ui/take-item.ts')).itemToResume(assigned) : undefined;
  const found = typeof lesson === 'string' ? lessonToResume(lesson, attempt, step) : item?.lesson;
  // A linked stack may have replaced the lesson's cluster meanwhile, or another lesson may have begun.
  if (!found || useGuide.getState().lesson !== null || useCluster.getState().sessionNumber !== sessionNumber) return;
  if (item && view.isSettingUp) return void beginLesson(found, step, item.assigned);
  resumeLesson(found, step, drift, item?.assigned, history);
  resumeIncident(incident);
}

/** Stores the cluster's id, so that a reloaded tab or a new one finds it. */
function rememberSavedCluster(id: string): void {
  try {
    sessionStorage.setItem(savedClusterKey, id);
    localStorage.setItem(savedClusterKey, id);
  } catch {
    // Storage may be forbidden or full: then this world is found in the list only.
  }
}
