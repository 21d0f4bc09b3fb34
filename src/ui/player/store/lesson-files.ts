/** Saves a lesson as a file. */

import type { Lesson } from '../../../course/format/lesson.ts';
import { lessonFileOf } from '../../../course/format/lesson-formats.ts';
import { downloadText } from '../../components/download.ts';
import { tidied } from './user-lessons.ts';

export function saveAsFile(lesson: Lesson): void {
  const whole = tidied(lesson);
  const name = whole.title
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
  const { text, extension, type } = lessonFileOf(whole);
  downloadText(`${name || 'lesson'}.lesson.${extension}`, text, type);
}
