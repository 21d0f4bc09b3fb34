/**
 * The course in the page's language. The build translates the files (`content/locales/plugin.ts`). Listing the course
 * reads only the front matter; a lesson's steps are parsed when it is opened.
 */
import type { Lesson } from '../../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../../course/format/markdown/read-markdown.ts';
import { type LessonSummary, readSummary } from '../../../course/format/markdown/read-summary.ts';
import { isPuzzle, MERGED_LESSONS, outline } from '../../../course/outline.ts';

export interface CourseChapter {
  id: string;
  title: string;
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

/** The attempt that was read last, by id. */
const parsed = new Map<string, Lesson>();

export const courseChapters: readonly CourseChapter[] = outline.map(({ id, title, lessons }) => ({
  id,
  title,
  lessons: lessons.map((lesson) => readSummary(lessonSources.get(lesson)!, lesson)),
}));

const summaries = courseChapters.flatMap(({ lessons }) => lessons);
export const requiredLessons: readonly LessonSummary[] = summaries.filter(({ id }) => !isPuzzle(id));
export const puzzles: readonly LessonSummary[] = summaries.filter(({ id }) => isPuzzle(id));

/** The id of a merged lesson gives the lesson that it is now part of. */
export function courseLesson(requested: string, attempt = 0): Lesson | undefined {
  const id = MERGED_LESSONS.get(requested) ?? requested;
  const file = lessonSources.get(id);
  if (file === undefined) return undefined;
  const known = parsed.get(id);
  const lesson = known && (known.attempt ?? attempt) === attempt ? known : readMarkdownLesson(file, id, attempt);
  parsed.set(id, lesson);
  return lesson;
}
