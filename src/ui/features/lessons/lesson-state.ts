/** Begins and leaves lessons, and moves between their steps. */

import { INCIDENTS, incident } from '../../../content/lessons/incidents/incident.ts';
import { type Lesson, solutionOf } from '../../../content/lessons/lesson.ts';
import { type Move, moveOf, withRoles } from '../../../content/lessons/move.ts';
import { openSession } from '../../actions/share-link.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { useDock } from '../../state/dock.ts';
import { storeUntil } from '../../state/first-paint.ts';
import { useGuide } from '../../state/guide.ts';
import { call, loadScenario, revealWithheld } from '../../state/worker-client.ts';
import { stopWatchingGoals, watchGoals } from './goal-watch.ts';
import { hideFault, isDiagnosing, isIncident } from './incident-state.ts';
import { latestSnapshot, performAll, runSetup } from './lesson-moves.ts';
import { noteCompletion, noteSolutionShown } from './lesson-record.ts';
import { notStarted, saveProgress, stepOf, updateVisit, useLesson, visitOf } from './lesson-store.ts';
import { startStepFocus } from './step-focus.ts';
import { replayStep } from './step-replay.ts';
import { clearScene, holdTime, runTime, showScene } from './step-scene.ts';
import { settingsOf } from './step-settings.ts';

const get = useLesson.getState;
const set = useLesson.setState;

const shownEventCount = (): number => useCluster.getState().snapshot?.eventCount ?? 0;

/** Counts the asynchronous jobs that were started. Only the latest continues. */
let jobs = 0;

/** Cancels the running job, and returns a function that tells whether the new one is still wanted. */
function startJob(): () => boolean {
  const mine = ++jobs;
  return () => mine === jobs;
}

/** Loads the lesson's cluster and starts a step, after playing the solutions of those before it. */
export async function beginLesson(lesson: Lesson, firstStep = 0): Promise<void> {
  const isWanted = startJob();
  stopWatchingGoals();
  clearScene();
  set({ ...notStarted, lesson, stepIndex: firstStep, busy: 'beginning' });
  useGuide.setState({ lesson: lesson.id, editingLesson: false });
  closeDialog();
  useDock.getState().set({ sheet: 'lesson', sheetUp: true, tab: 'terminal' });
  await loadLessonCluster(lesson);
  if (!isWanted()) return;
  useCluster.getState().setView(lesson.lens ?? 'cluster');
  hideFault();
  if (lesson.setup) await runSetup(lesson.setup, isWanted);
  for (const step of lesson.steps.slice(0, firstStep)) if (isWanted()) await replayStep(step, isWanted);
  const { eventCount } = await latestSnapshot();
  // The page's snapshot lags behind, and the setup must not count towards the first step's goals.
  await storeUntil(() => !isWanted() || shownEventCount() >= eventCount);
  if (!isWanted()) return;
  set({ busy: null });
  enterStep(firstStep);
}

/** If the lesson's saved session cannot be opened, the page shows the reason, and the lesson can still be read beside the default scenario. */
async function loadLessonCluster({ start, moment }: Lesson): Promise<void> {
  if (moment === undefined || !(await openSession({ link: moment }))) await loadScenario(start, { clients: true });
}

/**
 * Continues a lesson in a restored cluster, which already contains the effect of the step's own actions. Goals that
 * span time are watched from now on. The lesson may have become shorter since it was saved.
 */
export function resumeLesson(lesson: Lesson, saved: number): void {
  startJob();
  stopWatchingGoals();
  const { length } = lesson.steps;
  const index = saved === length ? length : Math.max(0, Math.min(Math.trunc(saved), length - 1));
  set({ ...notStarted, lesson, stepIndex: index, reached: index });
  hideFault();
  useGuide.setState({ lesson: lesson.id });
  useDock.getState().set({ sheet: 'lesson', sheetUp: true });
  const { snapshot, view } = useCluster.getState();
  if (index === length || !snapshot) return;
  startVisit(index);
  showScene({ ...settingsOf(lesson, index, snapshot), view, url: null });
}

/** Starts a random incident, or the one with the given number, optionally of one level. */
export function beginIncident(level?: number, number = Math.floor(Math.random() * INCIDENTS)): Promise<void> {
  return beginLesson(incident(number, level));
}

/** Leaves the lesson and keeps the cluster. */
export function leaveLesson(): void {
  startJob();
  stopWatchingGoals();
  clearScene();
  void revealWithheld();
  set(notStarted);
  useGuide.setState({ lesson: null });
  useDock.getState().set({ ...(useDock.getState().sheet === 'lesson' && { sheet: 'inspector' }) });
}

/** Shows a step. One that was opened before keeps its answer and its goals, and does not repeat its own actions. */
export function enterStep(index: number): void {
  const { lesson, reached, visits, progress } = get();
  const step = lesson?.steps[index];
  const { snapshot } = useCluster.getState();
  if (!lesson || !step || !snapshot) return;
  const isNew = index >= reached && !visits[index];
  if (isNew) startVisit(index);
  set({ stepIndex: index });
  showScene(settingsOf(lesson, index, visitOf(get()).start ?? snapshot));
  if (!isNew) return;
  if (!isIncident(lesson)) saveProgress({ steps: { ...progress.steps, [lesson.id]: index }, last: lesson.id });
  void playOpening();
}

function startVisit(index: number): void {
  const step = get().lesson?.steps[index];
  const { snapshot } = useCluster.getState();
  if (!step || !snapshot) return;
  set({ stepIndex: index, reached: index });
  updateVisit(index, { start: snapshot, isDone: !step.goals && !isDiagnosing(get()) });
  watchGoals(step, snapshot);
}

/** Runs the step's own actions, and then lets time pass as the step asks. */
async function playOpening(): Promise<void> {
  const step = stepOf(get());
  if (!step) return;
  runTime(step.time);
  if (step.run) {
    if (!(await playMoves(step.run.map(moveOf), 'running'))) return;
    // On a phone, a command has put the terminal in front of a text that has not been read yet.
    useDock.getState().set({ sheet: 'lesson' });
    // The page may only exist now.
    const { browserRequest } = get();
    if (step.url && browserRequest) set({ browserRequest: { ...browserRequest } });
  }
  if (step.time === 'paused') holdTime();
}

/** Returns false if something else has started meanwhile. */
async function playMoves(moves: readonly Move[], busy: 'running' | 'showing'): Promise<boolean> {
  const isWanted = startJob();
  const { start } = visitOf(get());
  set({ busy });
  try {
    await performAll(start ? moves.map((move) => withRoles(move, start)) : moves, isWanted);
  } finally {
    if (isWanted()) set({ busy: null });
  }
  return isWanted();
}

/** Goes to the next step, or completes the lesson. */
export function nextStep(): void {
  const { lesson, stepIndex } = get();
  if (!lesson) return;
  useDock.getState().set({ sheet: 'lesson', sheetUp: true });
  if (stepIndex + 1 < lesson.steps.length) return enterStep(stepIndex + 1);
  stopWatchingGoals();
  clearScene();
  noteCompletion(lesson);
  set({ stepIndex: lesson.steps.length, reached: lesson.steps.length });
}

/** Returns the cluster to the start of the step. The failed attempt stays behind on its own branch. */
export async function beginStepAgain(): Promise<void> {
  const isWanted = startJob();
  const { stepIndex } = get();
  const beganAfter = visitOf(get()).start?.eventCount ?? 0;
  stopWatchingGoals();
  set({ busy: null });
  // Several events can share one virtual time, so the target is an event and not a time.
  if (shownEventCount() > beganAfter) {
    await call<'look'>({ call: 'look', target: { before: beganAfter + 1 }, startsOver: true });
    const { eventCount } = await latestSnapshot();
    await storeUntil(() => !isWanted() || shownEventCount() <= eventCount);
  }
  if (!isWanted()) return;
  startVisit(stepIndex);
  if (stepOf(get())?.run) await playOpening();
  else holdTime();
}

/** Plays the step's solution, as the learner would. */
export async function showSolution(): Promise<void> {
  const step = stepOf(get());
  if (!step || get().busy) return;
  noteSolutionShown();
  setPlaying(true);
  await playMoves(solutionOf(step), 'showing');
}

startStepFocus();

// A lesson ends when another cluster is loaded.
useCluster.subscribe(({ sessionNumber }, before) => {
  if (sessionNumber !== before.sessionNumber && get().lesson && get().busy !== 'beginning') leaveLesson();
});
