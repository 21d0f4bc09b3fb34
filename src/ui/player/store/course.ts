/**
 * The course in the page's language. The build translates the files (`content/locales/plugin.ts`). Listing the course
 * reads only the front matter; a lesson's steps are parsed when it is opened.
 */
import type { Lesson } from '../../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../../course/format/markdown/read-markdown.ts';
import { type LessonSummary, lazySummary } from '../../../course/format/markdown/read-summary.ts';
import { type Chapter, isPuzzle, MERGED_LESSONS, outline, paths } from '../../../course/outline.ts';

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

const sources = import.meta.glob<string>('../../../content/lessons/course/en/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The Markdown of each lesson, by id. */
export const lessonSources: ReadonlyMap<string, string> = new Map(
  Object.entries(sources).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1, -'.md'.length), text]),
);

/** Caches the most recently parsed attempt of each lesson, by id. */
const parsed = new Map<string, Lesson>();

export const summaries: readonly LessonSummary[] = outline.flatMap(({ lessons }) =>
  lessons.map((id) => lazySummary(lessonSources.get(id)!, id)),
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

/** Returns a parsed lesson. The id of a lesson that was merged into another returns that other lesson. */
export function courseLesson(requested: string, attempt = 0): Lesson | undefined {
  const id = MERGED_LESSONS.get(requested) ?? requested;
  const file = lessonSources.get(id);
  if (file === undefined) return undefined;
  const known = parsed.get(id);
  const lesson = known && (known.attempt ?? attempt) === attempt ? known : readMarkdownLesson(file, id, attempt);
  parsed.set(id, lesson);
  return lesson;
}
