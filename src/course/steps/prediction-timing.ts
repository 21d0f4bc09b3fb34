/**
 * A prediction is a question that the learner answers before acting. This file decides which step reveals whether the
 * answer was right, and what could give it away earlier.
 */
import { buttonsOf, type Lesson, type Prediction, type Step } from '../format/lesson.ts';

/** Returns the index of the step that shows the answer to this step's question. */
export function judgingStep({ steps }: Lesson, index: number): number {
  return steps[index]?.predict?.verdict === 'next' && steps[index + 1]?.goals ? index + 1 : index;
}

/** Returns the question of the step before, if this step shows its answer. */
export function carriedQuestion(lesson: Lesson, index: number): Prediction | undefined {
  return judgingStep(lesson, index - 1) === index ? lesson.steps[index - 1]?.predict : undefined;
}

/** Returns true if the step can be left only when the narration of its action is over. */
export function mustWatchToEnd(lesson: Lesson, index: number): boolean {
  const step = lesson.steps[index];
  if (!step?.goals) return false;
  return step.time === 'decisions' || step.predict !== undefined || carriedQuestion(lesson, index) !== undefined;
}

/** Returns true if the buttons say what to do, so that the goals would only say how the prediction turns out. */
export function goalsRevealAnswer(step: Step): boolean {
  return step.predict !== undefined && step.kind !== 'challenge' && !step.solution && buttonsOf(step).length > 0;
}
