/**
 * A plain lesson at an address is taken like one of the user's own. It is received as an assignment too, which remembers
 * its source and lets the student hand it in.
 */
import type { Lesson } from '../../../course/format/lesson.ts';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { isLessonFile } from '../../../course/grading/assignment-file.ts';
import { useClusterOwner } from '../../state/cluster-owner.ts';
import { changeSettings } from '../../state/settings.ts';
import { readableItems } from '../assigned/homework-items.ts';
import { type Homework, homeworkOf, receiveAssignment, useHomework } from '../assigned/homework-store.ts';
import { openAssignment } from '../assigned/open-assignment.ts';
import { continueLesson } from '../play/open-lesson.ts';
import { useLesson } from '../store/lesson-store.ts';
import { addUserLesson, copyAmong, useUserLessons } from '../store/user-lessons.ts';

/** Starts a plain lesson, unless somebody takes it as homework in this browser. Anything else is shown as an assignment. */
export function openFromAddress(assignment: Assignment, origin: string): void {
  const lesson = plainLessonOf(assignment);
  const known = homeworkOf(useHomework.getState(), assignment.id);
  if (!lesson || (known && hasStudent(known))) return openAssignment(assignment, origin);
  receiveAssignment(assignment, origin);
  // Presentation mode has no room for a lesson.
  changeSettings({ presentationMode: false });
  continueLesson(addUserLesson(lesson));
}

export const hasStudent = ({ name, others }: Homework): boolean => name !== '' || others.length > 0;

/** Returns the one of the user's lessons that came with this homework. */
export function linkedLessonOf({ assignment, origin }: Homework, own: readonly Lesson[]): Lesson | undefined {
  const lesson = origin === null || origin === 'link' ? undefined : plainLessonOf(assignment);
  return lesson && copyAmong(own, lesson);
}

/** Returns the homework that came with the user's lesson of this id. */
export function homeworkOfLesson(id: string | undefined, all: readonly Homework[]): Homework | undefined {
  const own = useUserLessons.getState().lessons.find((lesson) => lesson.id === id);
  return own && all.find((homework) => linkedLessonOf(homework, [own]));
}

/** A test is not plain, because taking it for practice would show its answers. */
function plainLessonOf(assignment: Assignment): Lesson | undefined {
  const lesson = isLessonFile(assignment) ? readableItems(assignment)[0]?.lesson : undefined;
  return lesson?.pass === undefined ? lesson : undefined;
}

/** The cluster of a practice run belongs to the student at work, who may have no name yet. */
function claimPracticeRun(): void {
  const { lesson, busy } = useLesson.getState();
  // While a lesson begins, the cluster may still be the one from before.
  if (busy === 'beginning' || useClusterOwner.getState().student !== null) return;
  const homework = homeworkOfLesson(lesson?.id, useHomework.getState().homework);
  if (homework) useClusterOwner.setState({ student: homework.id });
}

claimPracticeRun();
useLesson.subscribe(({ lesson, busy }, before) => {
  if (lesson !== before.lesson || busy !== before.busy) claimPracticeRun();
});
