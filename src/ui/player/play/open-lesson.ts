/** Opens a lesson from a link or from the Learn dialog. */

import { completingStep, type Lesson } from '../../../course/format/lesson.ts';
import { firstUnfinishedStep } from '../../../course/grading/score.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import { isPuzzle } from '../../../course/outline.ts';
import { reportMissingPart } from '../../components/lazy.tsx';
import { unlessAborted } from '../../state/abortable.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { findSavedWork } from '../../state/activity/find-saved-work.ts';
import { duringActivity, resumeWork } from '../../state/activity/switching.ts';
import { closeDialog } from '../../state/dialog.ts';
import { expandPanel } from '../../state/dock.ts';
import { setEditingLesson } from '../../state/guide.ts';
import { listAutosaves } from '../../state/stored-work.ts';
import { hasLessons, loadLessons } from '../store/course.ts';
import { lessonStatusOf, stepToContinue } from '../store/course-progress.ts';
import { lessonWithId } from '../store/lesson-lookup.ts';
import { isGraded, saveProgress, useLesson } from '../store/lesson-store.ts';
import { savedWork } from '../store/results.ts';
import { backUpFiles } from './learner-files.ts';
import { beginLesson, beginLessonAt } from './lesson-controller.ts';

export function openLesson(id: string): void {
  const lesson = lessonWithId(id);
  if (lesson) void beginLesson(lesson);
}

/** Opens a lesson where it was left. One that is finished begins afresh. */
export async function continueLesson(id: string): Promise<void> {
  if (!hasLessons([id])) {
    const { signal } = useActivity.getState();
    await loadLessons([id]).catch(reportMissingPart);
    if (signal.aborted || !hasLessons([id])) return;
  }
  const lesson = lessonWithId(id);
  if (lesson) await resumeOrBeginLesson(lesson, { repeats: true });
}

/**
 * Resumes the learner's work on a lesson, or else builds the cluster of the step to which they have got. `step` asks
 * for another one, except in graded work. Only with `repeats` does a finished lesson lose its answers.
 */
export function resumeOrBeginLesson(lesson: Lesson, options: { step?: number; repeats?: boolean }): Promise<void> {
  return duringActivity(async (signal) => {
    const { id, attempt } = lesson;
    const step = isGraded({ lesson, assigned: null }) ? undefined : options.step;
    const autosaves = await unlessAborted(signal, listAutosaves());
    const stepIndex = resumeStep(lesson);
    const startsOver = options.repeats === true && lessonStatusOf(id, useLesson.getState().progress) === 'done';
    const begin = (): Promise<void> =>
      step === undefined ? beginLesson(lesson, { stepIndex, startsOver }) : beginLessonAt(lesson, step);
    const autosave = findSavedWork({ kind: 'lesson', lesson: id, step }, autosaves);
    // Progress that was imported from another browser may be further on than any cluster here.
    const isBehind =
      step === undefined && !autosaves.some(({ view }) => view.lesson === id && (view.step ?? 0) >= stepIndex);
    const finishedFrom = startsOver ? completingStep(lesson) : lesson.steps.length;
    const repeatsFinished = options.repeats && (autosave?.view.step ?? 0) >= finishedFrom;
    if (!autosave || isBehind || repeatsFinished) return begin();
    closeDialog();
    setEditingLesson(false);
    // The lesson's cluster may have gone on in free play, and got more files there.
    void backUpFiles();
    if (!isIncident(lesson) && !isPuzzle(id)) saveProgress({ last: id });
    await resumeWork(autosave, { begin, startOver: attempt === undefined ? () => beginLesson(lesson) : undefined });
  });
}

/** Returns the step at which to continue. A graded attempt skips no step whose points are still to be earned. */
function resumeStep(lesson: Lesson): number {
  const { progress } = useLesson.getState();
  const { id, attempt, steps } = lesson;
  const limit =
    attempt === undefined
      ? steps.length
      : firstUnfinishedStep(lesson, savedWork(progress.results?.[id], lesson, attempt));
  return Math.min(stepToContinue(id, steps.length, progress), limit);
}

/** Returns the id of the lesson that is open and not yet finished, unless it is taken for an assignment. */
export function useRunningLesson(): string | null {
  return useLesson(({ lesson, stepIndex, assigned }) =>
    lesson && !assigned && stepIndex < lesson.steps.length ? lesson.id : null,
  );
}

export function returnToLesson(): void {
  closeDialog();
  expandPanel('lesson');
}
