/**
 * Opens a lesson or assignment that was fetched from a URL. A single lesson is stored as a user lesson. It is also
 * registered as an assignment, which remembers its source and lets the student hand it in.
 */

import { t } from '@lingui/core/macro';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { isSameLayout, layoutOf } from '../../../course/grading/work.ts';
import { homeworkOf, receiveAssignment, useHomework } from '../../player/homework/homework-store.ts';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { hasStudent, linkedLessonOf, plainLessonOf } from '../../player/homework/practice.ts';
import { openAsked } from '../../player/play/open-lesson.ts';
import { lessonWithId } from '../../player/store/lesson-lookup.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { addUserLesson, copyAmong, saveUserLesson, useUserLessons } from '../../player/store/user-lessons.ts';
import { showActivityNote, useActivity } from '../../state/activity/activity.ts';

/** Starts a single lesson, unless a student here takes it as homework. Anything else opens as an assignment. */
export async function openFromAddress(assignment: Assignment, origin: string): Promise<void> {
  const lesson = plainLessonOf(assignment);
  const known = homeworkOf(useHomework.getState(), assignment.id);
  if (!lesson || (known && hasStudent(known))) return openAssignment(assignment, origin);
  const { lessons } = useUserLessons.getState();
  const earlier = known?.origin === origin && !copyAmong(lessons, lesson) ? linkedLessonOf(known, lessons) : undefined;
  // Saved steps and answers still apply to a lesson whose wording has been corrected.
  const isCorrected = earlier && isSameLayout(layoutOf(earlier), layoutOf(lesson));
  if (isCorrected) saveUserLesson({ ...lesson, id: earlier.id });
  receiveAssignment(assignment, origin);
  const own = lessonWithId(addUserLesson(lesson));
  if (!own) return;
  await openAsked(own, {});
  if (!earlier || useLesson.getState().lesson?.id !== own.id) return;
  if (!isCorrected) showActivityNote(t`The lesson has other steps now. Any earlier work is under Open > My work.`);
  else if (useActivity.getState().resumed) showActivityNote(t`The lesson has changed. Your cluster is as you left it.`);
}
