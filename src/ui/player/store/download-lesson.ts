/** Saves a lesson as a file. */

import type { Lesson } from '../../../course/format/lesson.ts';
import { lessonFileOf } from '../../../course/format/lesson-formats.ts';
import { downloadText } from '../../components/download.ts';
import { normalizeLesson } from './user-lessons.ts';

export function downloadLesson(lesson: Lesson): void {
  const normalized = normalizeLesson(lesson);
  const name = normalized.title
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
  const { text, extension, type } = lessonFileOf(normalized);
  downloadText(`${name || 'lesson'}.lesson.${extension}`, text, type);
}
