/** Selects the questions that the learner answered wrongly, which the review dialog asks again. */

import type { Lesson, Prediction, Step } from '../../../../course/format/lesson.ts';
import type { AskedQuestion } from '../../../../course/steps/answer-order.ts';
import { lessonWithId } from '../../../player/store/lesson-lookup.ts';

export const MAX_REVIEW_QUESTIONS = 5;

export interface MissedQuestion {
  asked: AskedQuestion;
  lesson: Lesson;
  step: Step;
  predict: Prediction;
}

/** Returns the open lesson's missed questions, and then the oldest. Those that no longer exist are left out. */
export function questionsToReview(missed: readonly AskedQuestion[] = [], openLesson?: string): MissedQuestion[] {
  const rank = ({ lesson }: AskedQuestion): number => (lesson === openLesson ? 0 : 1);
  const selected: MissedQuestion[] = [];
  for (const asked of missed.toSorted((a, b) => rank(a) - rank(b))) {
    const lesson = lessonWithId(asked.lesson, asked.attempt);
    const step = lesson?.steps.find(({ position }, index) => (position ?? index) === asked.step);
    if (lesson && step?.predict) selected.push({ asked, lesson, step, predict: step.predict });
    if (selected.length === MAX_REVIEW_QUESTIONS) break;
  }
  return selected;
}
