/** Records the learner's answers, the help that they use, and the lessons that they complete. */
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { saveProgress, updateVisit, useLesson, visitOf } from './lesson-store.ts';

const get = useLesson.getState;

export function answerWith(answer: number): void {
  if (visitOf(get()).answer === null) updateVisit(get().stepIndex, { answer });
}

export function showNextClue(): void {
  updateVisit(get().stepIndex, { cluesShown: visitOf(get()).cluesShown + 1 });
}

export function noteSolutionShown(): void {
  useLesson.setState({ wasSolutionShown: true });
}

export function noteCompletion({ id }: Lesson): void {
  saveProgress({ done: [...new Set([...get().progress.done, id])] });
}
