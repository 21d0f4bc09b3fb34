/** Exports and imports lesson files. */

import { t } from '@lingui/core/macro';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { readLesson, writeLesson } from '../../../content/lessons/lesson-file.ts';
import { MAX_LESSON } from '../../../content/lessons/lesson-schema.ts';
import { BadLesson } from '../../../content/lessons/markdown/mistake.ts';
import { downloadText } from '../../components/download.ts';
import { newId, saveUserLesson, tidied, useUserLessons } from './user-lessons.ts';

export function saveAsFile(lesson: Lesson): void {
  const whole = tidied(lesson);
  const name = whole.title
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
  downloadText(`${name || 'lesson'}.lesson.json`, writeLesson(whole), 'application/json');
}

/** Adds the file to the stored lessons. Returns an error message, or null on success. */
export async function openLessonFile(file: Blob): Promise<string | null> {
  if (file.size > MAX_LESSON * 4) return t`This lesson file is too large.`;
  try {
    const lesson = readLesson(await file.text(), newId());
    const same = useUserLessons.getState().lessons.find((other) => writeLesson(other) === writeLesson(lesson));
    if (!same) saveUserLesson(lesson);
    return null;
  } catch (error) {
    if (error instanceof BadLesson) return error.message;
    throw error;
  }
}
