/** Does at build time what the page would do with a lesson's Markdown. */
import type { Lesson } from '../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';

export { digestOf } from '../../course/steps/lesson-digest.ts';

/** A lesson that changes from one attempt to the next stays Markdown. */
export function prepareLesson(source: string, id: string): string | Lesson {
  const lesson = readMarkdownLesson(source, id);
  return lesson.attempt === undefined ? lesson : source;
}
