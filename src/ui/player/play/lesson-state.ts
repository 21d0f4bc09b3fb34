/**
 * Controls the running lesson: begins, resumes and ends it, moves between its steps, and builds the cluster that a step
 * expects. Its state is in `lesson-store.ts`. A step's opening is the actions of its `run`, a visit is the learner's
 * progress in a step, and a story is the caption's narration of what an action has caused.
 */

import { readDrift } from '../../../course/dead-ends/drift.ts';
import { completingStep, type Lesson, type Step, solutionOf } from '../../../course/format/lesson.ts';
import { type Move, parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { INCIDENT_COUNT, INCIDENT_STEPS, incident, isIncident } from '../../../course/incidents/incident.ts';
import { isPuzzle } from '../../../course/outline.ts';
import { mustWatchToEnd } from '../../../course/steps/prediction-timing.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { openSession } from '../../actions/share-link.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { abortable, unlessAborted } from '../../state/abortable.ts';
import { forgetResumption, hasLesson, prepareResumedActivity, useActivity } from '../../state/activity/activity.ts';
import { enterHistory } from '../../state/activity/browser-history.ts';
import { atActivityEnd, duringActivity, enterActivity, leaveActivity } from '../../state/activity/switching.ts';
import { assignCluster } from '../../state/cluster-owner.ts';
import { onNewSession, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { choosePanel, closeGuide, expandPanel, showGuide } from '../../state/dock.ts';
import { storeUntil } from '../../state/first-paint.ts';
import { setEditingLesson } from '../../state/guide.ts';
import { useOpening } from '../../state/opening.ts';
import { holdForSetup } from '../../state/setup-hold.ts';
import { asScripted, noteUserWork } from '../../state/stored-work.ts';
import { terminalHistories } from '../../state/terminal-sessions.ts';
import { call, fetchEventsSince, loadScenario, revealWithheld, send } from '../../state/worker-client.ts';
import {
  challengeAt,
  openPreparedCluster,
  recordingsStored,
  recordUnsolved,
  resumeChallenge,
} from '../homework/graded-challenge.ts';
import { practisingStudent } from '../homework/practice.ts';
import {
  type AssignedItem,
  advanceToStep,
  beginChallengeStep,
  beginRebuilding,
  beginStepAfresh,
  isGraded,
  type LessonState,
  notStarted,
  replaceLesson,
  requestBrowserPage,
  saveProgress,
  setBusy,
  stepOf,
  turnToStep,
  updateVisit,
  useLesson,
  type Visit,
  visitOf,
  workOf,
} from '../store/lesson-store.ts';
import { statusOf, stepToContinue } from '../store/standing.ts';
import { historyFrom, readHistory } from '../store/step-history.ts';
import { stopWatchingGoals, watchGoals, wereGoalsMet } from './goal-watch.ts';
import { hideFault, isDiagnosing } from './incident-state.ts';
import { closeFiles, copyFiles, keepingFiles, noteGivenFiles, openFiles, returnFiles } from './learner-files.ts';
import { interruptHosts, latestSnapshot, performAll, runSetup } from './lesson-moves.ts';
import { noteCompletion, noteSolutionShown } from './lesson-record.ts';
import { type RestoreReason, resumeDrift, setRestored } from './obstacle-store.ts';
import { hasDrifted, stopWatchingObstacles, watchObstacles } from './obstacle-watch.ts';
import { activityOf, keepSavingLesson } from './saved-lesson.ts';
import { startStepFocus } from './step-focus.ts';
import { showPlace } from './step-places.ts';
import { wouldComplete } from './step-rehearsal.ts';
import { replayStep } from './step-replay.ts';
import { followEarlierRequest, outsideStory } from './step-request.ts';
import {
  clearScene,
  holdTime,
  playUnlessHeld,
  releaseTime,
  releaseTimeInFreePlay,
  runTime,
  showScene,
} from './step-scene.ts';
import { settingsOf } from './step-settings.ts';
import { noteStory } from './step-story.ts';

const get = useLesson.getState;

const shownEventCount = (): number => useCluster.getState().snapshot?.eventCount ?? 0;

let job = new AbortController();

/** Aborts the lesson's running job, and starts `work`. The next job, or the end of the activity, aborts it in turn. */
function runJob<Value>(work: (signal: AbortSignal) => Promise<Value>): Promise<Value | undefined> {
  job.abort();
  job = new AbortController();
  const signal = AbortSignal.any([job.signal, useActivity.getState().signal]);
  return abortable(signal, () => work(signal));
}

type Beginning = Partial<Pick<LessonState, 'assigned' | 'skipped' | 'stepIndex' | 'startsOver'>>;

/** Loads the lesson's cluster and starts a step, after playing the solutions of those before it. */
export function beginLesson(lesson: Lesson, beginning: Beginning = { startsOver: true }): Promise<void> {
  const next = { ...notStarted, ...beginning, lesson };
  const { assigned, stepIndex } = next;
  const isRepeated = get().lesson?.id === lesson.id && get().assigned?.item === assigned?.item;
  const { ended } = enterActivity(activityOf(lesson, next), lesson.title, isRepeated);
  joinActivity();
  const student = assigned?.student ?? practisingStudent(lesson.id);
  openFiles({ lesson: lesson.id, student }, stepIndex, isRepeated ? 'repeated' : 'new');
  replaceLesson({ ...next, reached: stepIndex, busy: 'beginning' });
  setEditingLesson(false);
  closeDialog();
  showGuide();
  const begin = async (signal: AbortSignal): Promise<void> => {
    await unlessAborted(signal, ended);
    await beginInNewCluster(lesson, stepIndex, signal);
  };
  return asScripted(() => keepingFiles(() => runJob(begin)));
}

/** Keeps the lesson saved during the current activity, and ends the lesson when the activity ends. */
function joinActivity(): void {
  keepSavingLesson();
  atActivityEnd((isClusterGone) => {
    const { lesson } = get();
    if (lesson && isPuzzle(lesson.id) && visitOf(get(), 0).isDone) noteCompletion(lesson);
    const saving = lesson && !isClusterGone ? [recordUnsolved(), copyFiles(), returnFiles()] : [];
    endLesson();
    return Promise.all([...saving, recordingsStored()]);
  });
}

const stepsBetween = (from: number, to: number): number[] => [...Array(to).keys()].slice(from);

/** Begins at a linked step. Those before it count as skipped, unless the learner has been there. */
export function beginLessonAt(lesson: Lesson, wanted: number): Promise<void> {
  const { id, steps } = lesson;
  const { progress } = get();
  const index = Math.min(wanted, steps.length - 1);
  const earned = statusOf(id, progress) === 'done' ? index : stepToContinue(id, steps.length, progress);
  return beginLesson(lesson, { stepIndex: index, skipped: stepsBetween(earned, index) });
}

async function beginInNewCluster(lesson: Lesson, index: number, signal: AbortSignal): Promise<void> {
  const starts = await buildCluster(lesson, index, signal);
  if (starts) noteNewCluster(starts);
  setBusy(null);
  if (starts) await showStep(index);
}

/** Records where each replayed step began, so that Back can show it and its `{{leader}}` can be resolved. */
function noteNewCluster(starts: readonly Snapshot[]): void {
  noteGivenFiles();
  // Any cluster but the lesson's first carries on the learner's work.
  if (useActivity.getState().cluster !== null) noteUserWork();
  for (const [index, start] of starts.entries()) updateVisit(index, { start, history: historyFrom(start) });
}

/** Goes to any step, except in graded work. For an unvisited one, the earlier steps' solutions build the cluster. */
export const goToStep = (index: number): void => void outsideStory(() => jumpToStep(index));

function jumpToStep(index: number): void {
  const state = get();
  const { lesson, reached, skipped, busy } = state;
  if (!lesson || isGraded(state) || busy === 'beginning') return;
  if (index <= reached && !skipped.includes(index)) return openStep(index);
  const isDone = visitOf(state, reached).isDone && (!lesson.steps[reached]?.predict || workOf(state, reached).answer);
  const firstOpen = isDone ? reached + 1 : reached;
  if (index === firstOpen && state.stepIndex === reached && !busy) return openNextStep();
  // The browser's Back returns to the cluster that is left.
  enterHistory('push');
  void keepingFiles(() => {
    stopWatching();
    const passed = [...skipped.filter((one) => one < index), ...stepsBetween(firstOpen, index)];
    beginStepAfresh(index, passed);
    clearScene();
    return runJob((signal) => beginInNewCluster(lesson, index, signal));
  });
}

/** Rebuilds the cluster and restarts the furthest step. The learner's answers, hints, score and files stay. */
export const restoreCluster = (): Promise<void> => keepingFiles(() => runJob((signal) => rebuildStep('asked', signal)));

/** Rebuilds the cluster for the furthest step, and restarts that step. Returns false if it could not be built. */
async function rebuildStep(reason: RestoreReason, signal: AbortSignal): Promise<boolean> {
  const { lesson, reached } = get();
  if (!lesson) return false;
  void recordUnsolved();
  stopWatching();
  clearScene();
  beginRebuilding(reached);
  setRestored(reason);
  const starts = await buildCluster(lesson, reached, signal);
  if (!starts) {
    setRestored(null);
    updateVisit(reached, { start: null });
    setBusy(null);
    return false;
  }
  noteNewCluster(starts);
  startVisit(reached);
  setBusy(null);
  setRestored(reason);
  void showStep(reached);
  await playOpening(signal);
  return true;
}

function stopWatching(): void {
  stopWatchingGoals();
  stopWatchingObstacles();
}

/**
 * Replaces the cluster by the one that a step begins with. Returns the cluster at the start of each step that was
 * played for that, or null if a graded challenge could not be prepared.
 */
async function buildCluster(lesson: Lesson, index: number, signal: AbortSignal): Promise<Snapshot[] | null> {
  const challenge = challengeAt(get(), index);
  await unlessAborted(signal, recordingsStored());
  if (challenge) return (await openPreparedCluster(challenge, signal)) ? [] : null;
  try {
    return await playUpTo(lesson, index, signal);
  } catch (error) {
    // Time stands still for as long as a lesson is being set up.
    signal.throwIfAborted();
    void leaveActivity({ isFailure: true });
    throw error;
  }
}

/** Loads the lesson's cluster, and plays its setup and first `steps` steps. Returns the snapshot before each. */
async function playUpTo(lesson: Lesson, steps: number, signal: AbortSignal): Promise<Snapshot[]> {
  const starts: Snapshot[] = [];
  await unlessAborted(signal, loadLessonCluster(lesson, signal));
  useCluster.getState().setView(lesson.lens ?? 'cluster');
  if (lesson.setup) await unlessAborted(signal, runSetup(lesson.setup, signal));
  for (const step of lesson.steps.slice(0, steps)) starts.push(await replayStep(step, signal));
  const { eventCount } = await latestSnapshot();
  // The page's snapshot lags behind, and the setup must not count towards the first step's goals.
  await storeUntil(() => shownEventCount() >= eventCount, signal);
  return starts;
}

/**
 * Loads the lesson's saved session or scenario. If the session fails to open, the page says why and loads the scenario.
 */
async function loadLessonCluster({ start, moment }: Lesson, signal: AbortSignal): Promise<void> {
  if (moment !== undefined) {
    if (await unlessAborted(signal, openSession({ link: moment }))) return;
    if (useOpening.getState().cancelled) return void leaveActivity({ isFailure: true });
  }
  await loadScenario(start, { clients: true, paused: true });
}

/** A lesson's position as it was saved with its cluster. */
export interface SavedPosition extends Pick<LessonState, 'review' | 'skipped'> {
  /** The furthest step. */
  step: number;
  shownStep: number;
  drift: unknown;
  histories: Readonly<Record<number, unknown>>;
}

/** Restores the saved visits, except those whose start is not in this cluster's history, as after an engine change. */
async function savedVisits(
  histories: SavedPosition['histories'],
  reached: number,
): Promise<[number, Partial<Visit>][]> {
  const visits = stepsBetween(0, reached + 1).map(async (index): Promise<[number, Partial<Visit>][]> => {
    const history = readHistory(histories[index]);
    if (!history) return [];
    const { now, eventCount, branch } = history.start;
    const { snapshot: start } = await call({ call: 'snapshot', of: { now, eventCount, branch } });
    return start.eventCount === eventCount ? [[index, { start, history }]] : [];
  });
  return (await Promise.all(visits)).flat();
}

/**
 * Continues a lesson in a restored cluster, which already contains the effect of the step's own actions. The lesson may
 * have become shorter since it was saved.
 */
export async function resumeLesson(
  lesson: Lesson,
  assigned: AssignedItem | null,
  saved: SavedPosition,
  signal: AbortSignal,
): Promise<void> {
  const { length } = lesson.steps;
  const index = saved.step === length ? length : Math.max(0, Math.min(Math.trunc(saved.step), length - 1));
  const visits = new Map(await unlessAborted(signal, savedVisits(saved.histories, index)));
  const own = visits.get(index);
  if (own?.start) await unlessAborted(signal, fetchEventsSince(own.start.eventCount));
  const { snapshot, view } = useCluster.getState();
  if (!snapshot) return;
  joinActivity();
  const stepIndex = Math.max(0, Math.min(Math.trunc(saved.shownStep), index));
  const { review, skipped } = saved;
  openFiles({ lesson: lesson.id, student: assigned?.student ?? practisingStudent(lesson.id) }, index, 'restored');
  replaceLesson({ ...notStarted, lesson, assigned, stepIndex, reached: index, review, skipped });
  for (const [step, visit] of visits) updateVisit(step, visit);
  // The cluster may have been saved before the learner's files were restored.
  void asScripted(returnFiles);
  hideFault();
  const isLost = lesson.steps[index]?.puzzle && !own;
  if (!isLost) {
    resumeDrift(index, readDrift(saved.drift));
    startVisit(index, own ?? {});
    if (snapshot.raftHold || review) holdTime();
    resumeChallenge();
    const shown = visitOf(get()).start ?? snapshot;
    if (stepIndex < length) showScene({ ...settingsOf(lesson, stepIndex, shown), view, url: null });
  }
  prepareResumedActivity(lesson.title);
  if (isLost) void restoreCluster();
  else setBusy(null);
  followEarlierRequest();
}

/** Starts a random incident, or the one with the given number, optionally of one level. */
export function beginIncident(level?: number, number = Math.floor(Math.random() * INCIDENT_COUNT)): Promise<void> {
  return beginLesson(incident(number, level));
}

/** Ends the lesson without recording a graded challenge, whose student or assignment is gone. The cluster stays. */
export async function abandonLesson(): Promise<void> {
  if (!get().lesson) return;
  endLesson();
  await leaveActivity({ keepsCluster: true, isFailure: true });
}

function endLesson(): void {
  stopWatching();
  releaseTimeInFreePlay();
  clearScene();
  // The same incident may be about to begin again.
  if (!hasLesson() || useActivity.getState().phase === 'ready') void revealWithheld();
  replaceLesson(notStarted);
  closeGuide();
}

/** Goes to a step. The first time, a graded challenge replaces the cluster by its own. */
export const enterStep = (index: number): void => void outsideStory(() => openStep(index));

function openStep(index: number): void {
  const { lesson, reached, visits } = get();
  const isRepair = lesson !== null && isIncident(lesson) && index === INCIDENT_STEPS.repair;
  if (!lesson) return;
  if (index < reached || visits[index]) return revisit(index);
  if (!isRepair && challengeAt(get(), index)) void keepingFiles(() => enterChallenge(lesson, index));
  else if (lesson.steps[index]?.run) void keepingFiles(() => showStep(index));
  else void showStep(index);
}

function revisit(index: number): void {
  void showStep(index);
  // Graded work stays where it is, and so do the jobs that it runs.
  if (isGraded(get())) return;
  if (get().busy !== 'beginning') setBusy(null);
  void runJob((signal) => showPlace(signal).then(followEarlierRequest));
}

function enterChallenge(lesson: Lesson, index: number): Promise<void> {
  stopWatching();
  setPlaying(false);
  beginChallengeStep(index);
  return runJob((signal) => beginInNewCluster(lesson, index, signal));
}

/** Shows a step. One that was opened before keeps its answer and its goals, and does not repeat its own actions. */
async function showStep(index: number): Promise<void> {
  const { lesson, reached, visits } = get();
  const step = lesson?.steps[index];
  const { snapshot } = useCluster.getState();
  if (!lesson || !step || !snapshot) return;
  const isNew = index >= reached && !visits[index];
  if (isNew) startVisit(index);
  turnToStep(index);
  showScene(settingsOf(lesson, index, visitOf(get()).start ?? snapshot));
  if (!isNew) return;
  noteProgress(lesson, index);
  if (index === completingStep(lesson)) noteCompletion(lesson);
  await (step.run ? runJob : duringActivity)(playOpening);
}

/** Remembers the step at which the lesson continues: the first that was skipped, or else the furthest. */
function noteProgress({ id }: Lesson, index: number): void {
  const { lesson, progress, assigned, skipped, startsOver } = get();
  // An optional puzzle must not change where the learner continues the course.
  if (isIncident(lesson!) || isPuzzle(id) || assigned) return;
  const earlier =
    (index > 0 || !startsOver) && !isGraded(get()) ? stepToContinue(id, lesson!.steps.length, progress) : 0;
  saveProgress({ steps: { ...progress.steps, [id]: Math.max(earlier, skipped[0] ?? index) }, last: id });
}

/** Begins the furthest step at the moment that is shown, or continues it from its `saved` start and history. */
function startVisit(index: number, saved?: Partial<Visit>): void {
  const isResumed = saved !== undefined;
  const { lesson } = get();
  const { snapshot } = useCluster.getState();
  if (!lesson || !snapshot) return;
  const step = lesson.steps[index];
  const { start = snapshot, history = historyFrom(snapshot) } = saved ?? {};
  watchObstacles(lesson, index, snapshot);
  if (!isResumed) advanceToStep(index);
  updateVisit(index, { start, history, solvedIn: undefined, hasRunSolution: false });
  // A lesson may have been saved between meeting its goals and the end of its story.
  updateVisit(index, { isUnfolding: isResumed && mustWatchToEnd(lesson, index), story: undefined });
  updateVisit(index, { isDone: step?.goals ? isResumed && wereGoalsMet() : !isDiagnosing(get()) });
  if (!get().review) watchGoals();
  noteStory();
}

/** Performs the actions of the step's `run`, and then lets time pass as the step asks. */
async function playOpening(signal: AbortSignal): Promise<void> {
  const step = stepOf(get());
  if (!step) return;
  runTime(step.time);
  // The cluster of a graded challenge has been prepared with these actions.
  if (step.run && !challengeAt(get(), get().stepIndex)) {
    await playMoves(step.run.map(parseMove), 'running', signal);
    await unlessAborted(signal, noteOpened());
    // On a phone, a command has put the terminal in front of a text that has not been read yet.
    choosePanel('lesson');
  }
  if (step.time === 'paused') holdTime();
  followEarlierRequest();
}

/** Records the last event of the step's `run`, beyond which Undo must not go. */
async function noteOpened(): Promise<void> {
  const { reached } = get();
  const { eventCount } = await call({ call: 'moment' });
  const { history } = visitOf(get(), reached);
  if (history) updateVisit(reached, { history: { ...history, openedAfter: eventCount } });
}

/** The real time before each move that Show me makes while messages are held. */
const SHOWN_MOVE_MS = 1500;

async function playMoves(moves: readonly Move[], busy: 'running' | 'showing', signal: AbortSignal): Promise<void> {
  const { start } = visitOf(get());
  setBusy(busy);
  const resolved = start ? moves.map((move) => resolveHostPlaceholders(move, start)) : moves;
  if (busy === 'showing') interruptHosts(resolved);
  try {
    await unlessAborted(signal, performAll(resolved, signal, busy === 'showing' ? SHOWN_MOVE_MS : 0));
  } finally {
    if (!signal.aborted) setBusy(null);
  }
  // The actions may have created the step's page, or changed it.
  const { browserRequest } = get();
  if (stepOf(get())?.url && browserRequest) requestBrowserPage(browserRequest.url);
}

/** Goes to the next step, or completes the lesson. */
export const nextStep = (): void => void outsideStory(openNextStep);

function openNextStep(): void {
  const { lesson, stepIndex } = get();
  if (!lesson) return;
  noteUserWork();
  forgetResumption();
  expandPanel('lesson');
  if (stepIndex + 1 < lesson.steps.length) return openStep(stepIndex + 1);
  const { length } = lesson.steps;
  stopWatching();
  releaseTime();
  clearScene();
  noteCompletion(lesson);
  if (get().reached < length) return startVisit(length);
  turnToStep(length);
  void runJob(showPlace);
}

/**
 * Returns the cluster to the start of the step. The failed attempt stays behind on its own branch. If the step cannot
 * be solved from there either, the cluster is restored. A graded challenge is prepared again.
 */
export const beginStepAgain = (): Promise<void> => outsideStory(() => keepingFiles(() => runJob(rewindStep)));

async function rewindStep(signal: AbortSignal): Promise<void> {
  const { lesson, stepIndex } = get();
  const step = stepOf(get());
  if (!lesson || !step) return;
  if (challengeAt(get(), stepIndex) || get().watched.foul === 'before-start')
    return void (await rebuildStep('asked', signal));
  const beganAfter = visitOf(get()).start?.eventCount ?? 0;
  stopWatchingGoals();
  setBusy('running');
  // A line that was typed behind a waiting command would run in the restarted step.
  for (const [host] of terminalHistories()) send({ type: 'terminal-interrupt', host });
  // Several events can share one virtual time, so the target is an event and not a time.
  if (shownEventCount() > beganAfter) {
    await call({ call: 'look', target: { before: beganAfter + 1 }, startsOver: true });
    const { eventCount } = await latestSnapshot();
    await storeUntil(() => shownEventCount() <= eventCount, signal);
  }
  startVisit(stepIndex);
  const moves = [...(step.run ?? []).map(parseMove), ...solutionOf(step)];
  // A step without actions fails every rehearsal, which then says nothing about the cluster.
  const isStuck =
    !isIncident(lesson) && (moves.length > 0 || hasDrifted()) && !(await unlessAborted(signal, wouldComplete(moves)));
  if (isStuck) return void (await rebuildStep('restart', signal));
  setBusy(null);
  if (step.run) await playOpening(signal);
  else holdTime();
}

/** Plays the step's solution, as the learner would. If it would not work from here, the cluster is restored first. */
export async function showSolution(): Promise<void> {
  const { lesson, busy } = get();
  const step = stepOf(get());
  if (!lesson || !step || busy || visitOf(get()).hasRunSolution) return;
  await outsideStory(() => keepingFiles(() => runJob((signal) => playSolution(lesson, step, signal))));
}

async function playSolution(lesson: Lesson, step: Step, signal: AbortSignal): Promise<void> {
  setBusy('showing');
  await unlessAborted(signal, recordUnsolved());
  noteSolutionShown();
  const { moves, foul } = get().watched;
  // A puzzle's solution is shown from its first move.
  const works = step.puzzle
    ? moves === 0 && !foul
    : isIncident(lesson) || (await unlessAborted(signal, wouldComplete(solutionOf(step))));
  if (!works && !(await rebuildStep(step.puzzle ? 'asked' : 'solution', signal))) return;
  updateVisit(get().stepIndex, { hasRunSolution: true });
  playUnlessHeld();
  await playMoves(solutionOf(step), 'showing', signal);
}

startStepFocus();

useLesson.subscribe(({ busy }) => holdForSetup(busy === 'beginning'));

// A lesson's own cluster must not show an incident's fault for a single frame.
onNewSession(() => {
  if (get().busy !== 'beginning') return closeFiles();
  hideFault();
  assignCluster(get().assigned?.student ?? practisingStudent(get().lesson?.id));
});
