/** Reads the course from disk, for tests and tools. They run in the project's folder. */
import { basename } from 'node:path';
import { documentsIn, readDocument } from '../../content/locales/documents.ts';
import type { Lesson } from '../../course/format/lesson.ts';
import { readAttempts, readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { outline } from '../../course/outline.ts';

const COURSE = 'src/content/lessons/course';

/** Translating the course takes seconds, and many tests ask for it. */
const filesByLanguage = new Map<string, [id: string, source: string][]>();

export function courseFiles(language: string): Map<string, string> {
  if (!filesByLanguage.has(language))
    filesByLanguage.set(
      language,
      documentsIn(COURSE).map((file) => [basename(file, '.md'), readDocument(file, language)]),
    );
  return new Map(filesByLanguage.get(language));
}

/** The attempts that together have every question and every set of values. Most lessons have one. */
export const lessonVariants: (source: string, id: string) => Lesson[] = readAttempts;

/** The first attempt at each lesson, in the order of the course. */
export function courseLessons(language = 'en'): Lesson[] {
  const files = courseFiles(language);
  return outline.flatMap(({ lessons }) => lessons.map((id) => readMarkdownLesson(files.get(id)!, id)));
}

/** The slower ways of playing a lesson take every third one. A search with `SWARMSCOPE_SEEDS` takes all. */
export const isInSample = (_: unknown, index: number): boolean => index % 3 === 0 || 'SWARMSCOPE_SEEDS' in process.env;
