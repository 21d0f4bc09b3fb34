/** Records answers, hints and completed lessons. Each is saved at once, so that a reload cannot take it back. */

import type { Lesson } from '../../../course/format/lesson.ts';
import { addWork, countHelp, isRight, type StepWork, scoreOf } from '../../../course/grading/score.ts';
import { layoutOf } from '../../../course/grading/work.ts';
import type { AskedQuestion } from '../../../course/steps/answer-order.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import { noteAssignedWork } from '../homework/assigned-work.ts';
import {
  type LessonState,
  loadAttempt,
  markSolutionShown,
  notStarted,
  saveProgress,
  setWork,
  stepOf,
  updateVisit,
  useLesson,
  visitOf,
  workOf,
} from '../store/lesson-store.ts';
import { type LessonResult, missedAfter, savedWork } from '../store/results.ts';

const get = useLesson.getState;

/** Returns true if the results go into the course progress. Incidents (with `causes`) and homework do not. */
const tracksResults = (lesson: Lesson | null): lesson is Lesson =>
  lesson !== null && !('causes' in lesson) && !get().assigned;

/** Names the question of the step that is shown. */
export function askedQuestion(state: LessonState): AskedQuestion {
  return { lesson: state.lesson?.id ?? '', attempt: state.attempt, step: stepOf(state)?.position ?? state.stepIndex };
}

export function submitAnswer(answer: readonly number[]): void {
  const state = get();
  const predict = stepOf(state)?.predict;
  if (!predict || workOf(state).answer) return;
  recordStepWork(state.stepIndex, { answer });
  if (tracksResults(state.lesson)) updateMissedQuestions(askedQuestion(state), isRight(predict, answer));
}

/** Updates the list of missed questions after an answer in a lesson or in the review. */
export function updateMissedQuestions(question: AskedQuestion, wasRight: boolean): void {
  saveProgress({ missed: missedAfter(get().progress.missed ?? [], question, wasRight) });
}

export function showNextHint(): void {
  const hintsShown = visitOf(get()).hintsShown + 1;
  updateVisit(get().stepIndex, { hintsShown });
  recordStepWork(get().stepIndex, { hints: hintsShown });
}

export function noteSolutionShown(): void {
  markSolutionShown();
  recordStepWork(get().stepIndex, { shown: true });
}

/** Marks a lesson as done, unless a step was skipped or a test failed. A later failure does not revoke that. */
export function recordCompletion(lesson: Lesson): void {
  const { progress, work, assigned, skipped } = get();
  if (assigned || skipped.length > 0) return;
  const { percent, isPassed } = scoreOf(lesson, work);
  if (isPassed) saveProgress({ done: [...new Set([...progress.done, lesson.id])] });
  updateResult((result) => ({
    ...(result.attempt === get().attempt && { finished: true }),
    ...(lesson.pass !== undefined && { best: Math.max(percent, result.best ?? 0) }),
  }));
}

/** Lets an author try their lesson as a new learner would. */
export function forgetResult(id: string): void {
  const { [id]: _, ...results } = get().progress.results ?? {};
  saveProgress({ results });
}

function recordStepWork(index: number, change: StepWork): void {
  const { assigned, lesson } = get();
  noteUserWork();
  if (assigned && lesson) return noteAssignedWork(assigned, lesson, index, change);
  const before = countHelp(get().work);
  const work = addWork(get().work, { [index]: change });
  const after = countHelp(work);
  setWork(work);
  updateResult(({ hints, solutions }) => ({
    hints: hints + after.hints - before.hints,
    solutions: solutions + after.solutions - before.solutions,
  }));
}

/** Saves the current attempt with a change. If another tab has begun a later attempt, that one stays. */
function updateResult(change: (result: LessonResult) => Partial<LessonResult>): void {
  const { lesson, attempt, work, progress } = get();
  if (!tracksResults(lesson)) return;
  const saved = progress.results?.[lesson.id] ?? { attempt, work, layout: '', hints: 0, solutions: 0 };
  const { finished: _, ...unfinished } = saved;
  const current = { ...(saved.attempt === attempt ? saved : unfinished), attempt, work, layout: layoutOf(lesson) };
  const result = saved.attempt > attempt ? saved : current;
  saveProgress({ results: { ...progress.results, [lesson.id]: { ...result, ...change(result) } } });
}

/** Loads the saved answers and hints, or begins a new attempt if the learner starts over. */
function loadWork(lesson: Lesson, state: LessonState): void {
  const result = state.progress.results?.[lesson.id];
  const isNewAttempt = lesson.attempt !== undefined && state.busy === 'beginning' && state.stepIndex === 0;
  const startsOver = result !== undefined && (state.startsOver || isNewAttempt);
  const savedAttempt = result?.attempt ?? 0;
  const attempt = lesson.attempt ?? (startsOver ? savedAttempt + 1 : savedAttempt);
  loadAttempt(attempt, { ...savedWork(result, lesson, attempt) });
  // An empty change still saves the new attempt.
  if (startsOver) updateResult(() => ({}));
}

// Loads the work when a lesson begins (its `work` is still the initial object), and records solved challenges.
useLesson.subscribe((state, before) => {
  const { lesson, work, attempt, progress, reached, visits } = state;
  if (!tracksResults(lesson)) return;
  if (work === notStarted.work) return loadWork(lesson, state);
  // Another tab may work on the same attempt.
  if (progress.results !== before.progress.results) {
    const saved = savedWork(progress.results?.[lesson.id], lesson, attempt);
    if (saved !== work) setWork(addWork(work, saved));
  }
  const isSolved = lesson.steps[reached]?.kind === 'challenge' && visits[reached]?.isDone === true;
  if (isSolved && !workOf(get(), reached).solved) recordStepWork(reached, { solved: true });
});
