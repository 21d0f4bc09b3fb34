/** Opens a lesson from the course map. */
import { closeDialog } from '../../../state/dialog.ts';
import { useDock } from '../../../state/dock.ts';
import { courseLesson } from '../course.ts';
import { beginLesson } from '../lesson-state.ts';
import { useLesson } from '../lesson-store.ts';
import { stepToContinue } from './standing.ts';

export function openLesson(id: string): void {
  const lesson = courseLesson(id);
  if (lesson) void beginLesson(lesson);
}

/** Opens a lesson at the step where it was left. */
export function continueLesson(id: string): void {
  const lesson = courseLesson(id);
  if (lesson) void beginLesson(lesson, stepToContinue(id, lesson.steps.length, useLesson.getState().progress));
}

/** Returns the id of the lesson that is open and not yet finished. */
export function useRunningLesson(): string | null {
  return useLesson(({ lesson, stepIndex }) => (lesson && stepIndex < lesson.steps.length ? lesson.id : null));
}

export function returnToLesson(): void {
  closeDialog();
  useDock.getState().set({ sheet: 'lesson', sheetUp: true });
}
