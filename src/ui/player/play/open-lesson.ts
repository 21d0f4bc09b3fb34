/** Opens a lesson from the Learn dialog. */
import { firstOpenStep } from '../../../course/grading/score.ts';
import { closeDialog } from '../../state/dialog.ts';
import { useDock } from '../../state/dock.ts';
import { lessonWithId } from '../store/lesson-lookup.ts';
import { useLesson } from '../store/lesson-store.ts';
import { savedWork } from '../store/results.ts';
import { stepToContinue } from '../store/standing.ts';
import { beginLesson } from './lesson-state.ts';

export function openLesson(id: string): void {
  const lesson = lessonWithId(id);
  if (lesson) void beginLesson(lesson);
}

/** Opens a lesson at the step where it was left. An attempt skips no step whose points are still to be earned. */
export function continueLesson(id: string): void {
  const lesson = lessonWithId(id);
  if (!lesson) return;
  const { progress } = useLesson.getState();
  const { attempt, steps } = lesson;
  const limit =
    attempt === undefined ? steps.length : firstOpenStep(lesson, savedWork(progress.results?.[id], lesson, attempt));
  void beginLesson(lesson, Math.min(stepToContinue(id, steps.length, progress), limit));
}

/** Returns the id of the lesson that is open and not yet finished, unless it is taken for an assignment. */
export function useRunningLesson(): string | null {
  return useLesson(({ lesson, stepIndex, assigned }) =>
    lesson && !assigned && stepIndex < lesson.steps.length ? lesson.id : null,
  );
}

export function returnToLesson(): void {
  closeDialog();
  useDock.setState({ sheet: 'lesson', sheetUp: true });
}
