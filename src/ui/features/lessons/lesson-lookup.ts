/** Finds lessons: those of the course, the user's own, and incidents. */
import { incidentWithId } from '../../../content/lessons/incidents/incident.ts';
import type { Chapter, Lesson } from '../../../content/lessons/lesson.ts';
import { MERGED_LESSONS } from '../../../content/lessons/outline.ts';
import { chapters } from './course.ts';
import { draftProblem, tidied, useUserLessons } from './user-lessons.ts';

const course = chapters.flatMap(({ lessons }) => lessons);

/** The id of a lesson that was merged into another gives its successor. */
export function lessonWithId(id: string): Lesson | undefined {
  const drawn = incidentWithId(id);
  if (drawn) return drawn;
  const own = useUserLessons.getState().lessons.find((lesson) => lesson.id === id);
  if (own) return draftProblem(own) === null ? tidied(own) : undefined;
  const current = MERGED_LESSONS.get(id) ?? id;
  return course.find((lesson) => lesson.id === current);
}

/** The lesson after this one in the course. */
export function lessonAfter(lesson: Lesson): Lesson | null {
  const index = course.findIndex(({ id }) => id === lesson.id);
  return index < 0 ? null : (course[index + 1] ?? null);
}

export function chapterOf(lesson: Lesson): Chapter | undefined {
  return chapters.find(({ lessons }) => lessons.some(({ id }) => id === lesson.id));
}
