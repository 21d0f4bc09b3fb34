/**
 * A plain lesson at an address is taken like one of the user's own. It is received as an assignment too, which remembers
 * its source and lets the student hand it in.
 */

import type { Assignment } from '../../../course/grading/assignment.ts';
import { homeworkOf, receiveAssignment, useHomework } from '../../player/homework/homework-store.ts';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { hasStudent, plainLessonOf } from '../../player/homework/practice.ts';
import { openAsked } from '../../player/play/open-lesson.ts';
import { lessonWithId } from '../../player/store/lesson-lookup.ts';
import { addUserLesson } from '../../player/store/user-lessons.ts';

/** Starts a plain lesson, unless somebody takes it as homework in this browser. Anything else is shown as an assignment. */
export function openFromAddress(assignment: Assignment, origin: string): void {
  const lesson = plainLessonOf(assignment);
  const known = homeworkOf(useHomework.getState(), assignment.id);
  if (!lesson || (known && hasStudent(known))) return openAssignment(assignment, origin);
  receiveAssignment(assignment, origin);
  const own = lessonWithId(addUserLesson(lesson));
  if (own) void openAsked(own, {});
}
