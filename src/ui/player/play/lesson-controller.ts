/**
 * Controls the running lesson: begins, resumes and ends it, moves between its steps, and builds the cluster that a step
 * expects. Its state is in `lesson-store.ts`, where `stepIndex` is the shown step and `reached` the furthest one.
 *
 *   move       one scripted action, such as a command, a fault or a wait
 *   opening    the moves of a step's `run`, which play when the step is first shown
 *   chapter    a step of a lecture that its recording plays (`chapters.ts`)
 *   visit      the learner's progress in one step
 *   story      the caption's narration of what an action has caused
 *   drift      how the cluster differs from what the lesson expects
 *   rehearsal  a trial of the solution on a copy of the cluster
 *   activity   what the page is being used for (`state/activity/activity.ts`); the lesson ends with it
 */

import { readDrift } from '../../../course/dead-ends/drift.ts';
import { completingStep, type Lesson, type Step, solutionOf } from '../../../course/format/lesson.ts';
import { type Move, parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { isChapter } from '../../../course/format/recording.ts';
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
import { setClusterOwner } from '../../state/cluster-owner.ts';
import { onNewSession, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { choosePanel, closeGuide, expandPanel, showGuide } from '../../state/dock.ts';
import { waitForClusterState } from '../../state/first-paint.ts';
import { setEditingLesson } from '../../state/guide.ts';
import { useOpening } from '../../state/opening.ts';
import { addPublishedSource } from '../../state/published-texts.ts';
import { holdForSetup } from '../../state/setup-hold.ts';
import { asScripted, noteUserWork } from '../../state/stored-work.ts';
import { terminalHistories } from '../../state/terminal-sessions.ts';
import { call, fetchEventsSince, loadScenario, onCommandRun, revealWithheld, send } from '../../state/worker-client.ts';
import {
  challengeAt,
  openPreparedCluster,
  recordingsStored,
  recordUnsolved,
  resumeChallenge,
} from '../homework/graded-challenge.ts';
import { practisingStudent } from '../homework/practice.ts';
import { lessonStatusOf, stepToContinue } from '../store/course-progress.ts';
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
  type StepVisit,
  saveProgress,
  setBusy,
  setShownStep,
  stepOf,
  updateVisit,
  useLesson,
  visitOf,
  workOf,
} from '../store/lesson-store.ts';
import { readOutcomes } from '../store/move-outcomes.ts';
import { historyFrom, readHistory } from '../store/step-history.ts';
import { isWrittenHere } from '../store/user-lessons.ts';
import {
  holdTime,
  isChapterOver,
  leaveRecording,
  linesToPlay,
  playChapterLines,
  playChaptersBefore,
  reachStep,
} from './chapters.ts';
import { stopWatchingGoals, watchGoals, wereGoalsMet } from './goal-watch.ts';
import { hideFault, isDiagnosing } from './incident-state.ts';
import {
  backUpFiles,
  closeFileBackup,
  noteLessonFiles,
  openFileBackup,
  restoreFiles,
  withFilesPreserved,
} from './learner-files.ts';
import { HELD_MOVE_DELAY_MS, interruptHosts, latestSnapshot, performMoves, runSetup } from './lesson-moves.ts';
import { noteSolutionShown, recordCompletion } from './lesson-record.ts';
import { type RestoreReason, resumeDrift, setRestored } from './obstacle-store.ts';
import { hasDrifted, stopWatchingObstacles, watchObstacles } from './obstacle-watch.ts';
import { activityOf, startSavingLesson } from './saved-lesson.ts';
import { startStepFocus } from './step-focus.ts';
import {
  applyStepSettings,
  clearStepSettings,
  pauseUntilAction,
  playUnlessHeld,
  releaseTime,
  releaseTimeInFreePlay,
  runTime,
} from './step-presentation.ts';
import { wouldCompleteStep } from './step-rehearsal.ts';
import { replayStep } from './step-replay.ts';
import { afterLeavingStory, followEarlierRequest } from './step-request.ts';
import { seekToShownStep } from './step-review.ts';
import { stepSettingsOf } from './step-settings.ts';
import { updateStoryProgress } from './step-story.ts';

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

type BeginOptions = Partial<Pick<LessonState, 'assigned' | 'skipped' | 'stepIndex' | 'startsOver'>>;

/** Loads the lesson's cluster and starts a step, after playing the solutions of those before it. */
export function beginLesson(lesson: Lesson, options: BeginOptions = { startsOver: true }): Promise<void> {
  const next = { ...notStarted, ...options, lesson };
  const { assigned, stepIndex } = next;
  const isRepeated = get().lesson?.id === lesson.id && get().assigned?.item === assigned?.item;
  const { ended } = enterActivity(activityOf(lesson, next), lesson.title, isRepeated);
  bindToActivity();
  const student = assigned?.student ?? practisingStudent(lesson.id);
  openFileBackup({ lesson: lesson.id, student }, stepIndex, isRepeated ? 'repeated' : 'new');
  replaceLesson({ ...next, reached: stepIndex, busy: 'beginning' });
  setEditingLesson(false);
  closeDialog();
  showGuide();
  const begin = async (signal: AbortSignal): Promise<void> => {
    await unlessAborted(signal, ended);
    await beginInNewCluster(lesson, stepIndex, signal);
  };
  return asScripted(() => withFilesPreserved(() => runJob(begin)));
}

/** Keeps the lesson saved during the current activity, and ends the lesson when the activity ends. */
function bindToActivity(): void {
  startSavingLesson();
  atActivityEnd((isClusterGone) => {
    const { lesson } = get();
    if (lesson && isPuzzle(lesson.id) && visitOf(get(), 0).isDone) recordCompletion(lesson);
    const saving = lesson && !isClusterGone ? [recordUnsolved(), backUpFiles(), restoreFiles()] : [];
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
  const firstSkipped = lessonStatusOf(id, progress) === 'done' ? index : stepToContinue(id, steps.length, progress);
  return beginLesson(lesson, { stepIndex: index, skipped: stepsBetween(firstSkipped, index) });
}

async function beginInNewCluster(lesson: Lesson, index: number, signal: AbortSignal): Promise<void> {
  const stepStarts = await buildCluster(lesson, index, signal);
  if (stepStarts) recordStepStarts(stepStarts);
  setBusy(null);
  if (stepStarts) await showStep(index);
}

/** Records where each replayed step began, so that Back can show it and its `{{leader}}` can be resolved. */
function recordStepStarts(stepStarts: readonly Snapshot[]): void {
  noteLessonFiles();
  // Any cluster but the lesson's first carries on the learner's work.
  if (useActivity.getState().cluster !== null) noteUserWork();
  for (const [index, start] of stepStarts.entries())
    updateVisit(index, { start, history: historyFrom(start), outcomes: {} });
}

/** Goes to any step, except in graded work. For an unvisited one, the earlier steps' solutions build the cluster. */
export const goToStep = (index: number): void => void afterLeavingStory(() => jumpToStep(index));

function jumpToStep(index: number): void {
  const state = get();
  const { lesson, reached, skipped, busy } = state;
  if (!lesson || isGraded(state) || busy === 'beginning') return;
  if (index <= reached && !skipped.includes(index)) return openStep(index);
  const isDone = visitOf(state, reached).isDone && (!lesson.steps[reached]?.predict || workOf(state, reached).answer);
  const firstUnfinished = isDone ? reached + 1 : reached;
  if (index === firstUnfinished && state.stepIndex === reached && !busy) return openNextStep();
  // The browser's Back returns to the cluster that is left.
  enterHistory('push');
  void withFilesPreserved(() => {
    stopWatching();
    const skippedNow = [...skipped.filter((one) => one < index), ...stepsBetween(firstUnfinished, index)];
    beginStepAfresh(index, skippedNow);
    clearStepSettings();
    return runJob((signal) => beginInNewCluster(lesson, index, signal));
  });
}

/** Rebuilds the cluster and restarts the furthest step. The learner's answers, hints, score and files stay. */
export const restoreCluster = (): Promise<void> =>
  withFilesPreserved(() => runJob((signal) => rebuildStep('asked', signal)));

/** Rebuilds the cluster for the furthest step, and restarts that step. Returns false if it could not be built. */
async function rebuildStep(reason: RestoreReason, signal: AbortSignal): Promise<boolean> {
  const { lesson, reached } = get();
  if (!lesson) return false;
  void recordUnsolved();
  stopWatching();
  clearStepSettings();
  beginRebuilding(reached);
  setRestored(reason);
  const stepStarts = await buildCluster(lesson, reached, signal);
  if (!stepStarts) {
    setRestored(null);
    updateVisit(reached, { start: null });
    setBusy(null);
    return false;
  }
  recordStepStarts(stepStarts);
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
    // Leaves the lesson on a failure, because time would otherwise stay paused for its setup.
    signal.throwIfAborted();
    void leaveActivity({ isFailure: true });
    throw error;
  }
}

/** Loads the lesson's cluster, and plays its setup and first `steps` steps. Returns the snapshot before each. */
async function playUpTo(lesson: Lesson, steps: number, signal: AbortSignal): Promise<Snapshot[]> {
  const stepStarts: Snapshot[] = [];
  await unlessAborted(signal, loadLessonCluster(lesson, signal));
  useCluster.getState().setView(lesson.view ?? 'cluster');
  if (lesson.isLecture) stepStarts.push(...(await playChaptersBefore(lesson, steps, signal)));
  else {
    if (lesson.setup) await unlessAborted(signal, runSetup(lesson.setup, signal));
    for (const step of lesson.steps.slice(0, steps)) stepStarts.push(await replayStep(step, signal));
  }
  const { eventCount } = await latestSnapshot();
  // The page's snapshot lags behind, and the setup must not count towards the first step's goals.
  await waitForClusterState(() => shownEventCount() >= eventCount, signal);
  return stepStarts;
}

/** Loads the lesson's saved session, or else its scenario. If the session fails to open, the page says why. */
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
  outcomes: Readonly<Record<number, unknown>>;
}

/** Restores the saved visits, except those whose start is not in this cluster's history, as after an engine change. */
async function savedVisits(
  { histories, outcomes }: SavedPosition,
  reached: number,
): Promise<[number, Partial<StepVisit>][]> {
  const visits = stepsBetween(0, reached + 1).map(async (index): Promise<[number, Partial<StepVisit>][]> => {
    const history = readHistory(histories[index]);
    if (!history) return [];
    const { now, eventCount, branch } = history.start;
    const { snapshot: start } = await call({ call: 'snapshot', of: { now, eventCount, branch } });
    return start.eventCount === eventCount
      ? [[index, { start, history, outcomes: readOutcomes(outcomes[index]) }]]
      : [];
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
  // The closing screen counts as a step, one past the last.
  const index = saved.step === length ? length : Math.max(0, Math.min(Math.trunc(saved.step), length - 1));
  const visits = new Map(await unlessAborted(signal, savedVisits(saved, index)));
  const furthestVisit = visits.get(index);
  if (furthestVisit?.start) await unlessAborted(signal, fetchEventsSince(furthestVisit.start.eventCount));
  const { snapshot, view } = useCluster.getState();
  if (!snapshot) return;
  bindToActivity();
  const stepIndex = Math.max(0, Math.min(Math.trunc(saved.shownStep), index));
  const { review, skipped } = saved;
  openFileBackup({ lesson: lesson.id, student: assigned?.student ?? practisingStudent(lesson.id) }, index, 'restored');
  replaceLesson({ ...notStarted, lesson, assigned, stepIndex, reached: index, review, skipped });
  for (const [step, visit] of visits) updateVisit(step, visit);
  // The cluster may have been saved before the learner's files were restored.
  void asScripted(restoreFiles);
  hideFault();
  // A puzzle's moves are counted from its start, so without that it begins again in a rebuilt cluster.
  const hasLostPuzzleStart = lesson.steps[index]?.puzzle && !furthestVisit;
  if (!hasLostPuzzleStart) {
    resumeDrift(index, readDrift(saved.drift));
    startVisit(index, furthestVisit ?? {});
    if (snapshot.raftHold || review || isChapter(lesson, lesson.steps[index])) pauseUntilAction();
    resumeChallenge();
    const shown = visitOf(get()).start ?? snapshot;
    if (stepIndex < length) applyStepSettings({ ...stepSettingsOf(lesson, stepIndex, shown), view, url: null });
  }
  prepareResumedActivity(lesson.title);
  if (hasLostPuzzleStart) void restoreCluster();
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
  clearStepSettings();
  // The same incident may be about to begin again.
  if (!hasLesson() || useActivity.getState().phase === 'ready') void revealWithheld();
  replaceLesson(notStarted);
  closeGuide();
}

/** Goes to a step. The first time, a graded challenge gets a cluster of its own, and so may a lecture's step. */
export const enterStep = (index: number): void => void afterLeavingStory(() => openStep(index));

function openStep(index: number): void {
  const { lesson, reached, visits } = get();
  const isRepair = lesson !== null && isIncident(lesson) && index === INCIDENT_STEPS.repair;
  if (!lesson) return;
  if (index < reached || visits[index]) return revisit(index);
  if (!isRepair && challengeAt(get(), index)) void withFilesPreserved(() => enterInNewCluster(lesson, index));
  else if (lesson.isLecture) void enterChapter(lesson, index);
  else if (lesson.steps[index]?.run) void withFilesPreserved(() => showStep(index));
  else void showStep(index);
}

/** Skips what is left of the recording before a step. From the student's own branch, it returns to the recording. */
async function enterChapter(lesson: Lesson, index: number): Promise<void> {
  stopWatchingGoals();
  setBusy('running');
  const isReached = await runJob((signal) => reachStep(lesson, index, signal));
  if (isReached === undefined) return;
  if (isReached) {
    setBusy(null);
    return showStep(index);
  }
  await withFilesPreserved(() => enterInNewCluster(lesson, index));
  if (get().lesson === lesson && get().reached === index) setRestored('recording');
}

function revisit(index: number): void {
  void showStep(index);
  // Graded work stays where it is, and so do the jobs that it runs.
  if (isGraded(get())) return;
  if (get().busy !== 'beginning') setBusy(null);
  void runJob((signal) => seekToShownStep(signal).then(followEarlierRequest));
}

function enterInNewCluster(lesson: Lesson, index: number): Promise<void> {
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
  setShownStep(index);
  applyStepSettings(stepSettingsOf(lesson, index, visitOf(get()).start ?? snapshot));
  if (!isNew) return;
  saveResumeStep(lesson, index);
  if (index === completingStep(lesson)) recordCompletion(lesson);
  if (step.run) await runJob(playOpening);
  else await duringActivity(playOpening);
}

/** Remembers the step at which the lesson continues: the first that was skipped, or else the furthest. */
function saveResumeStep({ id }: Lesson, index: number): void {
  const { lesson, progress, assigned, skipped, startsOver } = get();
  // An optional puzzle must not change where the learner continues the course.
  if (isIncident(lesson!) || isPuzzle(id) || assigned) return;
  // The saved step moves back only if the learner starts over, or in graded work.
  const keepsSavedStep = (index > 0 || !startsOver) && !isGraded(get());
  const earlier = keepsSavedStep ? stepToContinue(id, lesson!.steps.length, progress) : 0;
  saveProgress({ steps: { ...progress.steps, [id]: Math.max(earlier, skipped[0] ?? index) }, last: id });
}

/** Begins the furthest step at the moment that is shown, or continues it from its `saved` start and history. */
function startVisit(index: number, saved?: Partial<StepVisit>): void {
  const isResumed = saved !== undefined;
  const { lesson } = get();
  const { snapshot } = useCluster.getState();
  if (!lesson || !snapshot) return;
  const step = lesson.steps[index];
  const { start = snapshot, history = historyFrom(snapshot), outcomes = {} } = saved ?? {};
  watchObstacles(lesson, index, snapshot);
  if (!isResumed) advanceToStep(index);
  updateVisit(index, { start, history, outcomes, solvedIn: undefined, hasRunSolution: false, isOnBranch: false });
  // A lesson may have been saved between meeting its goals and the end of its story.
  updateVisit(index, { isStoryPlaying: isResumed && mustWatchToEnd(lesson, index), story: undefined });
  updateVisit(index, { isDone: step?.goals ? isResumed && wereGoalsMet() : !isDiagnosing(get()) });
  if (!get().review) watchGoals();
  updateStoryProgress();
}

/** Performs the actions of the step's `run`, and then lets time pass as the step asks. */
async function playOpening(signal: AbortSignal): Promise<void> {
  const step = stepOf(get());
  const { lesson } = get();
  if (!step) return;
  if (isChapter(lesson, step)) {
    holdTime();
    return followEarlierRequest();
  }
  if (lesson?.isLecture) await unlessAborted(signal, leaveRecording());
  runTime(step.time);
  // The cluster of a graded challenge has been prepared with these actions, and a lecture's recording has them.
  if (step.run && !lesson?.isLecture && !challengeAt(get(), get().stepIndex)) {
    await playMoves(step.run.map(parseMove), 'running', signal);
    await unlessAborted(signal, recordOpeningEnd());
    // Brings the unread text back to the front, because on a phone a command has covered it with the terminal.
    choosePanel('lesson');
  }
  if (step.time === 'paused') pauseUntilAction();
  followEarlierRequest();
}

/** Records the last event of the step's `run`, beyond which Undo must not go. */
async function recordOpeningEnd(): Promise<void> {
  const { reached } = get();
  const { eventCount } = await call({ call: 'moment' });
  const { history } = visitOf(get(), reached);
  if (history) updateVisit(reached, { history: { ...history, openedAfter: eventCount } });
}

async function playMoves(moves: readonly Move[], busy: 'running' | 'showing', signal: AbortSignal): Promise<void> {
  const { start } = visitOf(get());
  setBusy(busy);
  const resolved = start ? moves.map((move) => resolveHostPlaceholders(move, start)) : moves;
  if (busy === 'showing') interruptHosts(resolved);
  try {
    await unlessAborted(signal, performMoves(resolved, signal, busy === 'showing' ? HELD_MOVE_DELAY_MS : 0));
  } finally {
    if (!signal.aborted) setBusy(null);
  }
  // Reloads the Browser tab, because the actions may have created or changed the step's page.
  const { browserRequest } = get();
  if (stepOf(get())?.url && browserRequest) requestBrowserPage(browserRequest.url);
}

/** Goes to the next step, or completes the lesson. */
export const nextStep = (): void => void leaveStep();

/** As `nextStep`, and resolves when the next step or the closing screen is open. */
export const leaveStep = (): Promise<void> => afterLeavingStory(openNextStep);

function openNextStep(): void {
  const { lesson, stepIndex } = get();
  if (!lesson) return;
  noteUserWork();
  forgetResumption();
  expandPanel('lesson');
  if (stepIndex + 1 < lesson.steps.length) return openStep(stepIndex + 1);
  const { length } = lesson.steps;
  stopWatching();
  if (lesson.isLecture) void leaveRecording();
  releaseTime();
  clearStepSettings();
  recordCompletion(lesson);
  // The closing screen counts as a step, one past the last.
  if (get().reached < length) return startVisit(length);
  setShownStep(length);
  void runJob(seekToShownStep);
}

/**
 * Returns the cluster to the start of the step. The failed attempt stays behind on its own branch. If the step cannot
 * be solved from there either, the cluster is restored. A graded challenge is prepared again.
 */
export const restartStep = (): Promise<void> => afterLeavingStory(() => withFilesPreserved(() => runJob(rewindStep)));

async function rewindStep(signal: AbortSignal): Promise<void> {
  const { lesson, stepIndex } = get();
  const step = stepOf(get());
  if (!lesson || !step) return;
  // A `foul` is a broken rule of a puzzle.
  if (challengeAt(get(), stepIndex) || lesson.isLecture || get().watched.foul === 'before-start')
    return void (await rebuildStep('asked', signal));
  const beganAfter = visitOf(get()).start?.eventCount ?? 0;
  stopWatchingGoals();
  setBusy('running');
  // Interrupts all terminals, or a line typed behind a waiting command would run in the restarted step.
  for (const [host] of terminalHistories()) send({ type: 'terminal-interrupt', host });
  // Several events can share one virtual time, so the target is an event and not a time.
  if (shownEventCount() > beganAfter) {
    await call({ call: 'look', target: { before: beganAfter + 1 }, startsOver: true });
    const { eventCount } = await latestSnapshot();
    await waitForClusterState(() => shownEventCount() <= eventCount, signal);
  }
  startVisit(stepIndex);
  const moves = [...(step.run ?? []).map(parseMove), ...solutionOf(step)];
  // A step without moves fails every rehearsal, so it is rehearsed only if the cluster has drifted.
  const isStuck =
    !isIncident(lesson) &&
    (moves.length > 0 || hasDrifted()) &&
    !(await unlessAborted(signal, wouldCompleteStep(moves)));
  if (isStuck) return void (await rebuildStep('restart', signal));
  setBusy(null);
  if (step.run) await playOpening(signal);
  else pauseUntilAction();
}

/** Plays the step's solution, as the learner would. If it would not work from here, the cluster is restored first. */
export async function showSolution(): Promise<void> {
  const { lesson, busy } = get();
  const step = stepOf(get());
  if (!lesson || !step || busy || visitOf(get()).hasRunSolution) return;
  await afterLeavingStory(() => withFilesPreserved(() => runJob((signal) => playSolution(lesson, step, signal))));
}

async function playSolution(lesson: Lesson, step: Step, signal: AbortSignal): Promise<void> {
  setBusy('showing');
  await unlessAborted(signal, recordUnsolved());
  noteSolutionShown();
  const { moves, foul } = get().watched;
  // A puzzle's solution is shown from its first move.
  const works = step.puzzle
    ? moves === 0 && !foul
    : isIncident(lesson) || (await unlessAborted(signal, wouldCompleteStep(solutionOf(step))));
  if (!works && !(await rebuildStep(step.puzzle ? 'asked' : 'solution', signal))) return;
  updateVisit(get().stepIndex, { hasRunSolution: true });
  playUnlessHeld();
  await playMoves(solutionOf(step), 'showing', signal);
}

/** Plays a lecture's step to its end, or `through` one line of the recording. */
export async function playChapter(through?: number): Promise<void> {
  const { lesson, stepIndex, busy } = get();
  const step = stepOf(get());
  if (!lesson || !step || busy) return;
  const play = async (signal: AbortSignal): Promise<void> => {
    setBusy('showing');
    const { first, end, isReached } = await unlessAborted(signal, linesToPlay(lesson, stepIndex, through));
    if (!isReached && !(await rebuildStep('recording', signal))) return;
    setBusy('showing');
    // The student's files return before the recording goes on, so that its own are not taken for theirs.
    await unlessAborted(signal, restoreFiles());
    const isPlayed = await playChapterLines(lesson, first, end, signal);
    // The recording has shown what the goals describe, even if the class went on before all had settled.
    if (isPlayed && isChapterOver(lesson, stepIndex)) updateVisit(stepIndex, { isDone: true, isStoryPlaying: false });
    setBusy(null);
    const { browserRequest } = get();
    if (step.url && browserRequest) requestBrowserPage(browserRequest.url);
  };
  await afterLeavingStory(() => withFilesPreserved(() => runJob(play)));
}

startStepFocus();

useLesson.subscribe(({ busy }) => holdForSetup(busy === 'beginning'));

// The learner's next command outdates the confirmation of a restore. The lesson's own commands do not.
onCommandRun(() => get().busy === null && setRestored(null));

// Masks an incident's fault as soon as the lesson's cluster arrives, so that no frame shows it. Any other new cluster
// ends the backup of the learner's files.
onNewSession(() => {
  if (get().busy !== 'beginning') return closeFileBackup();
  hideFault();
  setClusterOwner(get().assigned?.student ?? practisingStudent(get().lesson?.id));
});

addPublishedSource(() => {
  const { lesson, assigned } = useLesson.getState();
  return lesson && (assigned || !isWrittenHere(lesson)) ? lesson : null;
});
