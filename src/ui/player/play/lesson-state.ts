/** Begins and leaves lessons, and moves between their steps. */

import { readDrift } from '../../../course/dead-ends/drift.ts';
import { type Lesson, solutionOf } from '../../../course/format/lesson.ts';
import { type Move, moveOf, withRoles } from '../../../course/format/move.ts';
import { INCIDENTS, incident, isIncident, STEPS } from '../../../course/incidents/incident.ts';
import { isPuzzle } from '../../../course/outline.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { openSession } from '../../actions/share-link.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { useClusterOwner } from '../../state/cluster-owner.ts';
import { onNewSession, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { useDock } from '../../state/dock.ts';
import { storeUntil } from '../../state/first-paint.ts';
import { useGuide } from '../../state/guide.ts';
import { stopAwaitingLinkedCluster } from '../../state/linked-cluster.ts';
import { useOpening } from '../../state/opening.ts';
import { holdForSetup } from '../../state/setup-hold.ts';
import { terminalHistories } from '../../state/terminal-sessions.ts';
import { call, loadScenario, revealWithheld, send } from '../../state/worker-client.ts';
import {
  challengeAt,
  openPreparedCluster,
  recordingsStored,
  recordUnsolved,
  resumeChallenge,
} from '../assigned/graded-challenge.ts';
import { practisingStudent } from '../assigned/practice.ts';
import {
  type AssignedItem,
  notStarted,
  saveProgress,
  stepOf,
  updateVisit,
  useLesson,
  visitOf,
  workOf,
} from '../store/lesson-store.ts';
import { readHistory, type StepHistory } from '../store/step-history.ts';
import { stopWatchingGoals, watchGoals } from './goal-watch.ts';
import { hideFault, isDiagnosing } from './incident-state.ts';
import { closeFiles, copyFiles, keepingFiles, noteGivenFiles, openFiles, returnFiles } from './learner-files.ts';
import { interruptHosts, latestSnapshot, performAll, runSetup } from './lesson-moves.ts';
import { noteCompletion, noteSolutionShown } from './lesson-record.ts';
import { type RestoreReason, useObstacle } from './obstacle-store.ts';
import { hasDrifted, resumeDrift, stopWatchingObstacles, watchObstacles } from './obstacle-watch.ts';
import { startStepFocus } from './step-focus.ts';
import { wouldComplete } from './step-rehearsal.ts';
import { replayStep } from './step-replay.ts';
import { clearScene, holdTime, playUnlessHeld, runTime, showScene } from './step-scene.ts';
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
export function beginLesson(lesson: Lesson, firstStep = 0, assigned: AssignedItem | null = null): Promise<void> {
  openFiles({ lesson: lesson.id, student: assigned?.student ?? practisingStudent(lesson.id) }, firstStep, 'new');
  return keepingFiles(() => setUpLesson(lesson, firstStep, assigned));
}

async function setUpLesson(lesson: Lesson, firstStep: number, assigned: AssignedItem | null): Promise<void> {
  void recordUnsolved();
  stopWatching();
  clearScene();
  set({ ...notStarted, lesson, assigned, stepIndex: firstStep, reached: firstStep, busy: 'beginning' });
  useGuide.setState({ lesson: lesson.id, editingLesson: false });
  closeDialog();
  useDock.setState({ sheet: 'lesson', sheetUp: true, tab: 'terminal' });
  await beginInNewCluster(lesson, firstStep);
}

async function beginInNewCluster(lesson: Lesson, index: number): Promise<void> {
  const isWanted = startJob();
  const starts = await buildCluster(lesson, index, isWanted);
  if (!isWanted()) return;
  if (starts) noteGivenFiles();
  set({ busy: null });
  if (starts) await showStep(index);
}

/**
 * Builds the cluster anew, as the furthest step expects it, and begins that step again. The learner's answers, hints and
 * score stay, and so do their files.
 */
export const restoreCluster = (): Promise<void> => keepingFiles(() => rebuildStep('asked'));

/** Returns false if something else has started meanwhile. */
async function rebuildStep(reason: RestoreReason): Promise<boolean> {
  const { lesson, reached } = get();
  if (!lesson) return false;
  void recordUnsolved();
  const isWanted = startJob();
  stopWatching();
  clearScene();
  set({ stepIndex: reached, busy: 'beginning' });
  useObstacle.setState({ restored: reason });
  const starts = await buildCluster(lesson, reached, isWanted);
  if (!isWanted()) return false;
  if (!starts) {
    useObstacle.setState({ restored: null });
    updateVisit(reached, { start: null });
    set({ busy: null });
    return false;
  }
  noteGivenFiles();
  // The buttons of the earlier steps must name the hosts that had the roles in this cluster.
  for (const [index, start] of starts.entries()) if (get().visits[index]) updateVisit(index, { start });
  startVisit(reached);
  set({ busy: null });
  useObstacle.setState({ restored: reason });
  void showStep(reached);
  return playOpening();
}

function stopWatching(): void {
  stopWatchingGoals();
  stopWatchingObstacles();
}

/**
 * Replaces the cluster by the one that a step begins with. Returns the cluster at the start of each step that was played
 * for that, or null if a graded challenge could not be prepared.
 */
async function buildCluster(lesson: Lesson, index: number, isWanted: () => boolean): Promise<Snapshot[] | null> {
  const challenge = challengeAt(get(), index);
  await recordingsStored();
  if (!isWanted()) return [];
  if (challenge) return (await openPreparedCluster(challenge, isWanted)) ? [] : null;
  try {
    return await playUpTo(lesson, index, isWanted);
  } catch (error) {
    // Time stands still for as long as a lesson is being set up.
    if (isWanted()) leaveLesson();
    throw error;
  }
}

/** Loads the lesson's cluster, and plays its setup and the first `steps` steps. Returns the cluster at each one's start. */
async function playUpTo(lesson: Lesson, steps: number, isWanted: () => boolean): Promise<Snapshot[]> {
  const starts: Snapshot[] = [];
  await loadLessonCluster(lesson, isWanted);
  if (!isWanted()) return starts;
  useCluster.getState().setView(lesson.lens ?? 'cluster');
  if (lesson.setup) await runSetup(lesson.setup, isWanted);
  for (const step of lesson.steps.slice(0, steps)) if (isWanted()) starts.push(await replayStep(step, isWanted));
  const { eventCount } = await latestSnapshot();
  // The page's snapshot lags behind, and the setup must not count towards the first step's goals.
  await storeUntil(() => !isWanted() || shownEventCount() >= eventCount);
  return starts;
}

/** If the lesson's saved session cannot be opened, the page shows the reason, and the lesson can still be read beside the default scenario. */
async function loadLessonCluster({ start, moment }: Lesson, isWanted: () => boolean): Promise<void> {
  if (moment !== undefined) {
    if ((await openSession({ link: moment })) || !isWanted()) return;
    if (useOpening.getState().cancelled) return leaveLesson();
  }
  await loadScenario(start, { clients: true, paused: true });
}

/**
 * Continues a lesson in a restored cluster, which already contains the effect of the step's own actions. Goals that
 * span time are watched from now on, unless the step has a saved history. The lesson may have become shorter since it was saved.
 */
export function resumeLesson(
  lesson: Lesson,
  saved: number,
  savedDrift?: unknown,
  assigned: AssignedItem | null = null,
  savedHistory?: unknown,
): void {
  startJob();
  stopWatching();
  const { length } = lesson.steps;
  const index = saved === length ? length : Math.max(0, Math.min(Math.trunc(saved), length - 1));
  openFiles({ lesson: lesson.id, student: assigned?.student ?? practisingStudent(lesson.id) }, index, 'restored');
  set({ ...notStarted, lesson, assigned, stepIndex: index, reached: index });
  // The cluster may have been saved while it was waiting for them.
  void returnFiles();
  hideFault();
  useGuide.setState({ lesson: lesson.id });
  useDock.setState({ sheet: 'lesson', sheetUp: true });
  const { snapshot, view } = useCluster.getState();
  if (index === length || !snapshot) return;
  const history = readHistory(savedHistory, snapshot);
  if (lesson.steps[index]?.puzzle && !history) return void restoreCluster();
  resumeDrift(index, readDrift(savedDrift));
  startVisit(index, history);
  if (snapshot.raftHold) holdTime();
  if (assigned && workOf(get()).solved) updateVisit(index, { isDone: true });
  resumeChallenge();
  showScene({ ...settingsOf(lesson, index, snapshot), view, url: null });
}

/** Starts a random incident, or the one with the given number, optionally of one level. */
export function beginIncident(level?: number, number = Math.floor(Math.random() * INCIDENTS)): Promise<void> {
  return beginLesson(incident(number, level));
}

/** Leaves the lesson and keeps the cluster. */
export function leaveLesson(): void {
  const { lesson } = get();
  if (lesson && isPuzzle(lesson.id) && visitOf(get(), 0).isDone) noteCompletion(lesson);
  void recordUnsolved();
  void copyFiles();
  void returnFiles();
  endLesson();
}

/** Ends the lesson without recording a graded challenge, whose cluster or assignment is gone. */
export function endLesson(): void {
  startJob();
  stopWatching();
  clearScene();
  void revealWithheld();
  set(notStarted);
  useGuide.setState({ lesson: null });
  useDock.setState({ ...(useDock.getState().sheet === 'lesson' && { sheet: 'inspector' }) });
}

/** Goes to a step. The first time, a graded challenge replaces the cluster by its own. */
export function enterStep(index: number): void {
  const { lesson, reached, visits } = get();
  const isRepair = lesson !== null && isIncident(lesson) && index === STEPS.repair;
  if (!lesson || index < reached || visits[index]) return void showStep(index);
  if (!isRepair && challengeAt(get(), index)) void keepingFiles(() => enterChallenge(lesson, index));
  else if (lesson.steps[index]?.run) void keepingFiles(() => showStep(index));
  else void showStep(index);
}

function enterChallenge(lesson: Lesson, index: number): Promise<void> {
  stopWatching();
  setPlaying(false);
  set({ stepIndex: index, reached: index, watched: notStarted.watched, busy: 'beginning' });
  return beginInNewCluster(lesson, index);
}

/** Shows a step. One that was opened before keeps its answer and its goals, and does not repeat its own actions. */
async function showStep(index: number): Promise<void> {
  const { lesson, reached, visits, progress, assigned } = get();
  const step = lesson?.steps[index];
  const { snapshot } = useCluster.getState();
  if (!lesson || !step || !snapshot) return;
  const isNew = index >= reached && !visits[index];
  if (isNew) startVisit(index);
  set({ stepIndex: index });
  showScene(settingsOf(lesson, index, visitOf(get()).start ?? snapshot));
  if (!isNew) return;
  // A puzzle on the side must not take the learner's place in the course.
  if (!isIncident(lesson) && !isPuzzle(lesson.id) && !assigned)
    saveProgress({ steps: { ...progress.steps, [lesson.id]: index }, last: lesson.id });
  await playOpening();
}

function startVisit(index: number, history: StepHistory | null = null): void {
  const { lesson } = get();
  const step = lesson?.steps[index];
  const { snapshot } = useCluster.getState();
  if (!lesson || !step || !snapshot) return;
  watchObstacles(lesson, index, snapshot);
  set({ stepIndex: index, reached: index });
  const start = history
    ? { ...snapshot, now: history.start.now, eventCount: history.start.eventCount, raftHold: history.raftHold }
    : snapshot;
  updateVisit(index, {
    start,
    solvedIn: undefined,
    hasRunSolution: false,
    isDone: !step.goals && !isDiagnosing(get()),
  });
  watchGoals(step, snapshot, start, history?.sightings);
}

/** Runs the step's own actions, and then lets time pass as the step asks. Returns false if it was interrupted. */
async function playOpening(): Promise<boolean> {
  const step = stepOf(get());
  if (!step) return false;
  runTime(step.time);
  // The cluster of a graded challenge has been prepared with these actions.
  if (step.run && !challengeAt(get(), get().stepIndex)) {
    if (!(await playMoves(step.run.map(moveOf), 'running'))) return false;
    // On a phone, a command has put the terminal in front of a text that has not been read yet.
    useDock.setState({ sheet: 'lesson' });
  }
  if (step.time === 'paused') holdTime();
  return true;
}

/** The real time before each move that Show me makes while messages are held. */
const SHOWN_MOVE_MS = 1500;

/** Returns false if something else has started meanwhile. */
async function playMoves(moves: readonly Move[], busy: 'running' | 'showing'): Promise<boolean> {
  const isWanted = startJob();
  const { start } = visitOf(get());
  set({ busy });
  const resolved = start ? moves.map((move) => withRoles(move, start)) : moves;
  if (busy === 'showing') interruptHosts(resolved);
  try {
    await performAll(resolved, isWanted, busy === 'showing' ? SHOWN_MOVE_MS : 0);
  } finally {
    if (isWanted()) set({ busy: null });
  }
  // The actions may have created the step's page, or changed it.
  const { browserRequest } = get();
  if (isWanted() && stepOf(get())?.url && browserRequest) set({ browserRequest: { ...browserRequest } });
  return isWanted();
}

/** Goes to the next step, or completes the lesson. */
export function nextStep(): void {
  const { lesson, stepIndex } = get();
  if (!lesson) return;
  useDock.setState({ sheet: 'lesson', sheetUp: true });
  if (stepIndex + 1 < lesson.steps.length) return enterStep(stepIndex + 1);
  stopWatching();
  clearScene();
  noteCompletion(lesson);
  set({ stepIndex: lesson.steps.length, reached: lesson.steps.length });
}

/**
 * Returns the cluster to the start of the step. The failed attempt stays behind on its own branch. If the step cannot be
 * solved from there either, the cluster is restored. A graded challenge is prepared again.
 */
export const beginStepAgain = (): Promise<void> => keepingFiles(rewindStep);

async function rewindStep(): Promise<void> {
  const isWanted = startJob();
  const { lesson, stepIndex } = get();
  const step = stepOf(get());
  if (!lesson || !step) return;
  if (challengeAt(get(), stepIndex) || get().watched.foul === 'before-start') return void (await rebuildStep('asked'));
  const beganAfter = visitOf(get()).start?.eventCount ?? 0;
  stopWatchingGoals();
  set({ busy: 'running' });
  // A line that was typed behind a waiting command would run in the restarted step.
  for (const [host] of terminalHistories()) send({ type: 'terminal-interrupt', host });
  // Several events can share one virtual time, so the target is an event and not a time.
  if (shownEventCount() > beganAfter) {
    await call({ call: 'look', target: { before: beganAfter + 1 }, startsOver: true });
    const { eventCount } = await latestSnapshot();
    await storeUntil(() => !isWanted() || shownEventCount() <= eventCount);
  }
  if (!isWanted()) return;
  startVisit(stepIndex);
  const moves = [...(step.run ?? []).map(moveOf), ...solutionOf(step)];
  // A step without actions fails every rehearsal, which then says nothing about the cluster.
  const isStuck = !isIncident(lesson) && (moves.length > 0 || hasDrifted()) && !(await wouldComplete(moves));
  if (!isWanted()) return;
  if (isStuck) return void (await rebuildStep('restart'));
  set({ busy: null });
  if (step.run) await playOpening();
  else holdTime();
}

/** Plays the step's solution, as the learner would. If it would not work from here, the cluster is restored first. */
export const showSolution = (): Promise<void> => keepingFiles(playSolution);

async function playSolution(): Promise<void> {
  const { lesson, busy } = get();
  const step = stepOf(get());
  if (!lesson || !step || busy || visitOf(get()).hasRunSolution) return;
  const isWanted = startJob();
  set({ busy: 'showing' });
  await recordUnsolved();
  if (!isWanted()) return;
  noteSolutionShown();
  const { moves, foul } = get().watched;
  // A puzzle's solution is shown from its first move.
  const works = step.puzzle ? moves === 0 && !foul : isIncident(lesson) || (await wouldComplete(solutionOf(step)));
  if (!isWanted() || !(works || (await rebuildStep(step.puzzle ? 'asked' : 'solution')))) return;
  updateVisit(get().stepIndex, { hasRunSolution: true });
  playUnlessHeld();
  await playMoves(solutionOf(step), 'showing');
}

startStepFocus();

useLesson.subscribe(() => {
  const { lesson, busy } = get();
  holdForSetup(busy === 'beginning');
  if (lesson && busy !== 'beginning') stopAwaitingLinkedCluster();
});

// A lesson ends when another cluster is loaded. Its own cluster must not show an incident's fault for a single frame.
onNewSession(() => {
  if (get().busy !== 'beginning') {
    closeFiles();
    if (get().lesson) endLesson();
    return;
  }
  hideFault();
  useClusterOwner.setState({ student: get().assigned?.student ?? practisingStudent(get().lesson?.id) });
});
