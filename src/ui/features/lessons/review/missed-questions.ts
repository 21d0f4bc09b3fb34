/** Finds the questions that the learner missed in their lessons. */
import type { AskedQuestion } from '../../../../content/lessons/answer-order.ts';
import type { Lesson, Prediction, Step } from '../../../../content/lessons/lesson.ts';
import { lessonWithId } from '../lesson-lookup.ts';

/** The most questions in one review. */
export const REVIEW_LENGTH = 5;

export interface MissedQuestion {
  asked: AskedQuestion;
  lesson: Lesson;
  step: Step;
  predict: Prediction;
}

/** Returns the questions of the next review, the oldest first. Those that no longer exist are left out. */
export function questionsToReview(missed: readonly AskedQuestion[] = []): MissedQuestion[] {
  const found: MissedQuestion[] = [];
  for (const asked of missed) {
    const lesson = lessonWithId(asked.lesson, asked.attempt);
    const step = lesson?.steps.find(({ position }, index) => (position ?? index) === asked.step);
    if (lesson && step?.predict) found.push({ asked, lesson, step, predict: step.predict });
    if (found.length === REVIEW_LENGTH) break;
  }
  return found;
}
