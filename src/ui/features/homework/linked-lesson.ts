/**
 * Opens a lesson or assignment that was fetched from a URL, or a lesson that a link holds. A single lesson is stored as a user lesson. It is also
 * registered as an assignment, which remembers its source and lets the student hand it in.
 */

import { t } from '@lingui/core/macro';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { isSameLayout, layoutOf } from '../../../course/grading/work.ts';
import { homeworkOf, receiveAssignment, useHomework } from '../../player/homework/homework-store.ts';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { hasStudent, linkedLessonOf, practiceLessonOf } from '../../player/homework/practice.ts';
import { resumeOrBeginLesson } from '../../player/play/open-lesson.ts';
import { lessonWithId } from '../../player/store/lesson-lookup.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { addUserLesson, findIdenticalLesson, saveUserLesson, useUserLessons } from '../../player/store/user-lessons.ts';
import { showActivityNote, useActivity } from '../../state/activity/activity.ts';

/** Starts a single lesson, unless a student here takes it as homework. Anything else opens as an assignment. */
export async function openFromAddress(assignment: Assignment, origin: string): Promise<void> {
  const lesson = practiceLessonOf(assignment);
  const homework = homeworkOf(useHomework.getState(), assignment.id);
  if (!lesson || (homework && hasStudent(homework))) return openAssignment(assignment, origin);
  const { lessons } = useUserLessons.getState();
  // The lesson that the same URL gave last time, if it has changed since.
  const earlierVersion =
    homework?.origin === origin && !findIdenticalLesson(lessons, lesson)
      ? linkedLessonOf(homework, lessons)
      : undefined;
  // Saved steps and answers still apply to a lesson whose wording has been corrected.
  const isCorrected = earlierVersion && isSameLayout(layoutOf(earlierVersion), layoutOf(lesson));
  if (isCorrected) saveUserLesson({ ...lesson, id: earlierVersion.id });
  receiveAssignment(assignment, origin);
  const storedLesson = lessonWithId(addUserLesson(lesson));
  if (!storedLesson) return;
  await resumeOrBeginLesson(storedLesson, {});
  if (!earlierVersion || useLesson.getState().lesson?.id !== storedLesson.id) return;
  if (!isCorrected) showActivityNote(t`The lesson has other steps now. Any earlier work is under Open > My work.`);
  else if (useActivity.getState().resumed) showActivityNote(t`The lesson has changed. Your cluster is as you left it.`);
}
