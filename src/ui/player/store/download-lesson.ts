/** Saves a lesson as a file. */

import type { Lesson } from '../../../course/format/lesson.ts';
import { lessonFileOf } from '../../../course/format/lesson-formats.ts';
import { slugOf } from '../../../lib/slug.ts';
import { downloadText } from '../../components/download.ts';
import { normalizeLesson } from './user-lessons.ts';

export function downloadLesson(lesson: Lesson): void {
  const normalized = normalizeLesson(lesson);
  const { text, extension, type } = lessonFileOf(normalized);
  downloadText(`${slugOf(normalized.title)}.lesson.${extension}`, text, type);
}
