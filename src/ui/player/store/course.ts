/** The course in the page's language. Its lists are always there, but a lesson has to be loaded before it is read. */
import type { Lesson } from '../../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../../course/format/markdown/read-markdown.ts';
import type { LessonSummary } from '../../../course/format/markdown/read-summary.ts';
import { type Chapter, isPuzzle, MERGED_LESSONS, outline, paths } from '../../../course/outline.ts';
import { retrying } from '../../../lib/retry.ts';
import { digests, fetchLesson } from './course-files.ts';

export interface CourseChapter {
  id: string;
  title: string;
  lessons: readonly LessonSummary[];
}

export interface CoursePath {
  title: string;
  chapters: readonly CourseChapter[];
  lessons: readonly LessonSummary[];
}

/** The Markdown of the loaded lessons, by id. One that came parsed has none. */
const sources = new Map<string, string>();

/** Caches the most recently parsed attempt of each lesson, by id. */
const parsed = new Map<string, Lesson>();

export const summaries: readonly LessonSummary[] = outline.flatMap(({ lessons }) =>
  lessons.map((id) => digests.get(id)!.summary),
);

function withSummaries(chapter: Chapter): CourseChapter {
  return { ...chapter, lessons: summaries.filter(({ id }) => chapter.lessons.includes(id)) };
}

/** The whole chapters, from which teachers choose. Learners follow the paths. */
export const courseChapters: readonly CourseChapter[] = outline.map(withSummaries);

const coursePaths = paths.map((path): CoursePath => {
  const chapters = path.chapters.map(withSummaries);
  return { title: path.title, chapters, lessons: chapters.flatMap(({ lessons }) => lessons) };
});
export const essentials: CoursePath = coursePaths[0]!;
export const tracks: readonly CoursePath[] = coursePaths.slice(1);

export function coursePathOf(lessonId: string | undefined): CoursePath | undefined {
  return coursePaths.find(({ lessons }) => lessons.some(({ id }) => id === lessonId));
}

export const requiredLessons: readonly LessonSummary[] = summaries.filter(({ id }) => !isPuzzle(id));
export const puzzles: readonly LessonSummary[] = summaries.filter(({ id }) => isPuzzle(id));

const currentId = (id: string): string => MERGED_LESSONS.get(id) ?? id;

export function addLesson(id: string, file: string | Lesson): void {
  if (typeof file === 'string') sources.set(id, file);
  else if (!parsed.has(id)) parsed.set(id, file);
}

/** Returns true unless one of these is a lesson of the course that has not been loaded. */
export const hasLessons = (ids: readonly string[]): boolean =>
  ids.map(currentId).every((id) => !digests.has(id) || sources.has(id) || parsed.has(id));

/** Ignores the ids that are not of the course. Rejects if a download fails. */
export async function loadLessons(ids: readonly string[]): Promise<void> {
  const missing = ids.map(currentId).filter((id) => !hasLessons([id]));
  await Promise.all(missing.map(async (id) => addLesson(id, await retrying(() => fetchLesson(id)))));
}

/** Returns a lesson's Markdown, or undefined if the course has no such lesson. `whole-course.ts` loads it. */
export function courseSource(id: string): string | undefined {
  if (digests.has(id) && !sources.has(id)) throw new Error(`the lesson ${id} has not been loaded`);
  return sources.get(id);
}

/** Returns a loaded lesson. The id of a lesson that was merged into another returns that other lesson. */
export function courseLesson(requested: string, attempt = 0): Lesson | undefined {
  const id = currentId(requested);
  const known = parsed.get(id);
  if (known && (known.attempt ?? attempt) === attempt) return known;
  const file = courseSource(id);
  if (file === undefined) return undefined;
  const lesson = readMarkdownLesson(file, id, attempt);
  parsed.set(id, lesson);
  return lesson;
}
