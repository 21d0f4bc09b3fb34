import { expect, test } from 'vitest';
import { lessonWords } from './lesson-words.ts';

test('a lesson is found in a name, an import and a comment', () => {
  const source =
    "import type { X } from '../protocol/kept-lecture.ts';\nelect();\nif (log.isLesson) wait();\n// For students.";
  expect(lessonWords(source)).toEqual([
    { line: 1, word: 'lecture' },
    { line: 3, word: 'Lesson' },
    { line: 4, word: 'student' },
  ]);
});
