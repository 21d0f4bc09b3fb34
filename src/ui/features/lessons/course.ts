/** The course in the page's language. The German build swaps the files (`content/locales/plugin.ts`). */
import { chapters as inTypeScript } from '../../../content/lessons/course.ts';
import type { Chapter } from '../../../content/lessons/lesson.ts';
import { readCourse } from '../../../content/lessons/outline.ts';

const files = import.meta.glob<string>('../../../content/lessons/course/en/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const chapters: readonly Chapter[] = readCourse(
  new Map(Object.entries(files).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1, -'.md'.length), text])),
  inTypeScript.flatMap(({ lessons }) => lessons),
);
