/** The state of the running lesson. `lesson-controller.ts` moves between its steps, and `goal-watch.ts` checks its goals. */

import { create } from 'zustand';
import type { Lesson, Step } from '../../../course/format/lesson.ts';
import type { StepState } from '../../../course/goals/step-watch.ts';
import type { StepWork, Work } from '../../../course/grading/score.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import { judgingStep } from '../../../course/steps/prediction-timing.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { StoryView } from '../../../protocol/story.ts';
import type { MoveOutcomes } from './move-outcomes.ts';
import { onProgressFromOtherTab, type Progress, readProgress, writeProgress } from './progress.ts';
import type { StepHistory } from './step-history.ts';

/** The learner's progress in one step. It is kept when they go back. */
export interface StepVisit {
  /** The cluster at the step's start, which decides who `{{leader}}` and `{{follower}}` are. */
  start: Snapshot | null;
  /** All goals have been met at the same time. */
  isDone: boolean;
  /** The caption is still narrating the effects of the learner's action, and the step waits for it. */
  isStoryPlaying?: boolean;
  /** That narration, which the button Watch again replays. */
  story?: StoryView | undefined;
  /** The moves that a puzzle took. */
  solvedIn?: number | undefined;
  history?: StepHistory | undefined;
  /** How the step's buttons have ended since it began. */
  outcomes: MoveOutcomes;
  hintsShown: number;
  /** The student has left a chapter's recording. Next returns to it, whether or not the goals can still be met. */
  isOnBranch?: boolean;
  /** Show me has run the solution since the step began, so its commands must not run again. */
  hasRunSolution: boolean;
}

/** Names an item of an assignment, and the student who takes it. */
export interface AssignedItem {
  assignment: string;
  student: string;
  item: string;
  /** Identifies the version of the item's lesson (`layoutOf`). */
  layout: string;
}

export interface LessonState {
  lesson: Lesson | null;
  /** Set if the lesson is taken for an assignment. Its work is then kept there, and not in the progress. */
  assigned: AssignedItem | null;
  /** The step that is shown. One past the last is the closing screen. */
  stepIndex: number;
  /** The furthest step that was opened. Its goals are watched even while an earlier step is shown. */
  reached: number;
  visits: Readonly<Record<number, StepVisit>>;
  /** The steps that were played from their solutions because the learner jumped over them. They earn nothing. */
  skipped: readonly number[];
  /** Set while the cluster is rewound to an earlier step. It holds the branch and play state to return to. */
  review: { branch: number; wasPlaying: boolean } | null;
  /** The learner has asked to start over, so their earlier answers and position no longer count. */
  startsOver: boolean;
  /** The attempt at this lesson, counted from 0. */
  attempt: number;
  /** The answers and the help of this attempt. `lesson-record.ts` loads and saves them. */
  work: Work;
  /** The current state of the goals of the furthest step. */
  watched: StepState;
  /** The cluster is being set up, a step's own actions are running, or its solution is. */
  busy: 'beginning' | 'running' | 'showing' | null;
  /** The solution of a step has been shown in this lesson. */
  wasSolutionShown: boolean;
  /** The address that the step wants the Browser to load. Each new object is a new request. */
  browserRequest: { url: string } | null;
  progress: Progress;
}

export const notStarted: Omit<LessonState, 'progress'> = {
  lesson: null,
  assigned: null,
  stepIndex: 0,
  reached: 0,
  visits: {},
  skipped: [],
  review: null,
  startsOver: false,
  attempt: 0,
  work: {},
  watched: { goals: [], broken: [], failedRequests: 0, done: false, hint: null },
  busy: null,
  wasSolutionShown: false,
  browserRequest: null,
};

export const useLesson = create<LessonState>()(() => ({ ...notStarted, progress: readProgress() }));
const set = useLesson.setState;

onProgressFromOtherTab((progress) => set({ progress }));

/** Replaces everything but the progress, when a lesson begins, is resumed or ends. */
export const replaceLesson = (state: typeof notStarted): void => set(state);

export const setBusy = (busy: LessonState['busy']): void => set({ busy });
export const setShownStep = (stepIndex: number): void => set({ stepIndex });
export const advanceToStep = (index: number): void => set({ stepIndex: index, reached: index });
export const setReview = (review: LessonState['review']): void => set({ review });

/** Begins a step in a new cluster, and forgets all visits. */
export function beginStepAfresh(index: number, skipped: readonly number[]): void {
  const { watched, visits, review } = notStarted;
  set({ watched, visits, review, stepIndex: index, reached: index, skipped, busy: 'beginning' });
}

/** Begins a challenge in a new cluster, and keeps the visits before it. */
export function beginChallengeStep(index: number): void {
  set({ stepIndex: index, reached: index, watched: notStarted.watched, busy: 'beginning' });
}

/** Shows the furthest step while its cluster is built again. */
export const beginRebuilding = (reached: number): void => set({ stepIndex: reached, review: null, busy: 'beginning' });

export const loadAttempt = (attempt: number, work: Work): void => set({ attempt, work });
export const setWork = (work: Work): void => set({ work });
export const setGoalState = (watched: StepState): void => set({ watched });
export const markSolutionShown = (): void => set({ wasSolutionShown: true });
export const requestBrowserPage = (url: string): void => set({ browserRequest: { url } });

const unvisited: StepVisit = { start: null, isDone: false, outcomes: {}, hintsShown: 0, hasRunSolution: false };
/** The visit of any step before the one at which a saved lesson was resumed. */
const finishedEarlier: StepVisit = { ...unvisited, isDone: true };

export function stepOf({ lesson, stepIndex }: Pick<LessonState, 'lesson' | 'stepIndex'>): Step | null {
  return lesson?.steps[stepIndex] ?? null;
}

/** Returns true for homework, a test or an incident, whose steps have to be taken in turn. */
export function isGraded({ lesson, assigned }: Pick<LessonState, 'lesson' | 'assigned'>): boolean {
  if (!lesson) return false;
  return assigned !== null || lesson.pass !== undefined || lesson.attempt !== undefined || isIncident(lesson);
}

export function visitOf(state: LessonState, index = state.stepIndex): StepVisit {
  return state.visits[index] ?? (index < state.reached ? finishedEarlier : unvisited);
}

const noWork: StepWork = {};

export function workOf(state: LessonState, index = state.stepIndex): StepWork {
  return state.work[index] ?? noWork;
}

/** Updates a step's visit. A new one begins with the hints that this attempt has already used. */
export function updateVisit(index: number, change: Partial<StepVisit>): void {
  set((state) => {
    const visit = state.visits[index] ?? { ...visitOf(state, index), hintsShown: workOf(state, index).hints ?? 0 };
    return { visits: { ...state.visits, [index]: { ...visit, ...change } } };
  });
}

/** Returns true while the step's question hides what follows it. */
export function awaitsAnswer(state: LessonState): boolean {
  return stepOf(state)?.predict !== undefined && !workOf(state).answer && state.stepIndex >= state.reached;
}

/** Returns true once the step's goals are met, and the learner has seen the end of its story. */
export function isStepComplete(state: LessonState, index = state.stepIndex): boolean {
  const { isDone, isStoryPlaying } = visitOf(state, index);
  return index < state.reached || (isDone && !isStoryPlaying);
}

/** Returns true once the learner has answered the step's question, and has seen what happens. */
export function isAnswerRevealed(state: LessonState): boolean {
  return (
    state.lesson !== null && !awaitsAnswer(state) && isStepComplete(state, judgingStep(state.lesson, state.stepIndex))
  );
}

export function canContinue(state: LessonState): boolean {
  if (state.stepIndex < state.reached) return true;
  const isOver = isStepComplete(state) || visitOf(state).isOnBranch === true;
  return isOver && !awaitsAnswer(state) && state.busy === null;
}

export function saveProgress(change: Partial<Progress>): void {
  const progress = { ...useLesson.getState().progress, ...change };
  set({ progress });
  writeProgress(progress);
}
