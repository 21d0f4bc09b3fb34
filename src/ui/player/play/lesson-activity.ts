/** Starts or resumes a lesson or homework when a link, a reload or Back makes it the page's activity. */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import type { SavedView } from '../../../protocol/autosave.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import { useActivity } from '../../state/activity/activity.ts';
import type { ActivityOf } from '../../state/activity/record.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { openDialog } from '../../state/dialog.ts';
import { ensureCluster } from '../../state/first-cluster.ts';
import { homeworkProgress } from '../homework/homework-items.ts';
import { homeworkOf, useHomework } from '../homework/homework-store.ts';
import { showHomework } from '../homework/open-assignment.ts';
import { loadLessons } from '../store/course.ts';
import { lessonToResume, lessonWithId } from '../store/lesson-lookup.ts';
import { isUserLesson, useUserLessons } from '../store/user-lessons.ts';
import { itemToResume, openHomeworkItem } from './homework-item.ts';
import { resumeIncident } from './incident-state.ts';
import { beginLesson, resumeLesson } from './lesson-controller.ts';
import { resumeOrBeginLesson } from './open-lesson.ts';

/** Loads the lessons that `runLesson` may read. */
export async function loadLessonsFor(
  activity: ActivityOf<'lesson' | 'homework'>,
  view: SavedView | null,
): Promise<void> {
  if (activity.kind === 'homework' || view?.assigned) await import('../store/whole-course.ts');
  else await loadLessons([activity.lesson, view?.lesson].filter((id) => typeof id === 'string'));
}

/** `view` is the page state that was autosaved with the shown cluster. If it is null, the lesson builds a cluster. */
export async function runLesson(
  activity: ActivityOf<'lesson' | 'homework'>,
  view: SavedView | null,
  signal: AbortSignal,
): Promise<void> {
  // In order: the saved lesson, the fallback for saved work that did not open, homework, and a lesson by its id.
  const isSaved = activity.kind === 'lesson' ? typeof view?.lesson === 'string' : view?.assigned !== undefined;
  if (view && isSaved) return resume(view, signal);
  const { resumed } = useActivity.getState();
  if (resumed) return void (await resumed.begin());
  if (activity.kind === 'homework') return openHomework(activity);
  const lesson = lessonWithId(activity.lesson);
  // The cluster of a user's own lesson may fail to form, and the page then needs one to return to.
  if (useUserLessons.getState().lessons.some(({ id }) => id === activity.lesson)) void ensureCluster();
  if (lesson) return resumeOrBeginLesson(lesson, { step: activity.step });
  const id = activity.lesson;
  openDialog(
    'lessons',
    isUserLesson({ id })
      ? t`This browser has not received that lesson. Open the link or file from your teacher.`
      : t`This version of Swarmscope has no lesson “${id}”.`,
  );
  await leaveActivity({ isFailure: true });
}

/** Opens the item if the browser's history names it for this student. A URL opens only the list of items. */
async function openHomework({ assignment, student, item }: ActivityOf<'homework'>): Promise<void> {
  const homework = homeworkOf(useHomework.getState(), assignment);
  const itemProgress =
    homework && homework.id === student && homeworkProgress(homework).items.find(({ id }) => id === item);
  if (itemProgress) return openHomeworkItem(homework, itemProgress);
  if (homework) showHomework(assignment);
  else
    openDialog('lessons', t`This browser has not received that assignment. Open the link or file from your teacher.`);
  await leaveActivity({ isFailure: true });
}

const reviewSchema = v.object({ branch: v.number(), wasPlaying: v.boolean() });

/** Resumes a saved lesson. If it is gone, or is another student's or attempt's, its cluster stays for free play. */
async function resume(view: SavedView, signal: AbortSignal): Promise<void> {
  const { attempt, drift, histories, outcomes, shownStep, review, skipped } = view;
  const step = typeof view.step === 'number' ? view.step : 0;
  const item = view.assigned ? itemToResume(view.assigned) : undefined;
  const lesson = typeof view.lesson === 'string' ? lessonToResume(view.lesson, attempt, step) : item?.lesson;
  if (!lesson) {
    const fallback = useActivity.getState().resumed?.begin();
    await (fallback ?? leaveActivity({ keepsCluster: true, isFailure: true }));
    return;
  }
  if (item && view.isSettingUp) return beginLesson(lesson, { stepIndex: step, assigned: item.assigned });
  const position = {
    step,
    drift,
    histories: fieldsOf(histories),
    outcomes: fieldsOf(outcomes),
    shownStep: typeof shownStep === 'number' ? shownStep : step,
    review: v.is(reviewSchema, review) ? review : null,
    skipped: v.is(v.array(v.number()), skipped) ? skipped : [],
  };
  await resumeLesson(lesson, item?.assigned ?? null, position, signal);
  resumeIncident(view.incident);
}
