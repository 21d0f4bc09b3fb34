/** Plays a lesson that has just been saved, because its file is about to be shared. */
import { type JSX, useMemo } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { lessonFileOf } from '../../../course/format/lesson-formats.ts';
import { normalizeLesson } from '../store/user-lessons.ts';
import { PlaytestReport } from './playtest-report.tsx';

export function SavedFileReport({ lesson }: { lesson: Lesson }): JSX.Element {
  const file = useMemo(() => lessonFileOf(normalizeLesson(lesson)).text, [lesson]);
  return <PlaytestReport title={normalizeLesson(lesson).title} file={file} />;
}
