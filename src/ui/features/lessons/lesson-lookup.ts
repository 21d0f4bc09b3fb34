/** Finds lessons: those of the course, the user's own, and incidents. */
import { incidentWithId } from '../../../content/lessons/incidents/incident.ts';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { type CourseChapter, courseChapters, courseLesson } from './course.ts';
import { draftProblem, tidied, useUserLessons } from './user-lessons.ts';

const course = courseChapters.flatMap(({ lessons }) => lessons);

/** The id of a lesson that was merged into another gives its successor. */
export function lessonWithId(id: string): Lesson | undefined {
  const drawn = incidentWithId(id);
  if (drawn) return drawn;
  const own = useUserLessons.getState().lessons.find((lesson) => lesson.id === id);
  if (own) return draftProblem(own) === null ? tidied(own) : undefined;
  return courseLesson(id);
}

/** The lesson after this one in the course. */
export function lessonAfter(lesson: Lesson): Lesson | null {
  const index = course.findIndex(({ id }) => id === lesson.id);
  const next = index < 0 ? undefined : course[index + 1];
  return (next && courseLesson(next.id)) ?? null;
}

export function chapterOf(lesson: Lesson): CourseChapter | undefined {
  return courseChapters.find(({ lessons }) => lessons.some(({ id }) => id === lesson.id));
}
