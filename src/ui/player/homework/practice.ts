/**
 * A lesson file that is opened from a URL is stored twice: as a one-item assignment, and as a user lesson for ungraded
 * practice. These functions find one from the other.
 */
import type { Lesson } from '../../../course/format/lesson.ts';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { isLessonFile } from '../../../course/grading/assignment-file.ts';
import { findIdenticalLesson, useUserLessons } from '../store/user-lessons.ts';
import { readableItems } from './homework-items.ts';
import { type Homework, studentIdsOf, useHomework } from './homework-store.ts';

/** Returns the user lesson that was stored with this homework. */
export function linkedLessonOf({ assignment, origin }: Homework, userLessons: readonly Lesson[]): Lesson | undefined {
  const lesson = origin === null || origin === 'link' ? undefined : practiceLessonOf(assignment);
  return lesson && findIdenticalLesson(userLessons, lesson);
}

/** Returns the homework that came with the user's lesson of this id. */
export function homeworkOfLesson(id: string | undefined, all: readonly Homework[]): Homework | undefined {
  const userLesson = useUserLessons.getState().lessons.find((lesson) => lesson.id === id);
  return userLesson && all.find((homework) => linkedLessonOf(homework, [userLesson]));
}

/** Returns the assignment's only lesson, unless it is a test, whose answers practice would reveal. */
export function practiceLessonOf(assignment: Assignment): Lesson | undefined {
  const lesson = isLessonFile(assignment) ? readableItems(assignment)[0]?.lesson : undefined;
  return lesson?.pass === undefined ? lesson : undefined;
}

/** Returns the current student's first id, which survives a change of name. Null if the lesson has no homework. */
export function practisingStudent(lessonId: string | undefined): string | null {
  const homework = homeworkOfLesson(lessonId, useHomework.getState().homework);
  return homework ? studentIdsOf(homework)[0]! : null;
}

export const hasStudent = ({ name, others }: Homework): boolean => name !== '' || others.length > 0;
