/** Chooses between the two formats of lesson files: JSON (format 1) and Markdown (format 2). */
import { buttonsOf, type Lesson, solutionOf } from './lesson.ts';
import { firstInvalidButton, readLesson, writeLesson } from './lesson-file.ts';
import { BadLesson, LessonMistake } from './markdown/mistake.ts';
import { readAttempts, readMarkdownLesson } from './markdown/read-markdown.ts';
import { writeMarkdownLesson, writeMove } from './markdown/write-markdown.ts';
import { isMove } from './move.ts';

/** Reads a file of either format. Throws `BadLesson`. */
export function readLessonFile(text: string, id: string): Lesson {
  return text.trimStart().startsWith('{') ? readLesson(text.trimStart(), id) : readWithSource(text, id);
}

/** Reads a Markdown lesson, and returns its first attempt with its `source`. Throws `BadLesson` if any is invalid. */
export function readWithSource(source: string, id: string): Lesson {
  return { ...readAttempts(source, id)[0]!, source };
}

/** Returns the lesson's Markdown, or null if that would lose something, such as a space at the end of a line. */
export function markdownOf(lesson: Lesson): string | null {
  if (lesson.source !== undefined) return lesson.source;
  if (lesson.steps.some(({ text }) => firstInvalidButton(text) !== null)) return null;
  const source = writeMarkdownLesson(lesson);
  try {
    return serializeActions(readMarkdownLesson(source, lesson.id)) === serializeActions(lesson) ? source : null;
  } catch (error) {
    if (error instanceof BadLesson) return null;
    throw error;
  }
}

function serializeActions({ steps }: Lesson): string {
  return JSON.stringify(steps.map((step) => [buttonsOf(step), solutionOf(step)].map((moves) => moves.map(writeMove))));
}

/** Returns the file to download: Markdown, or JSON for a lesson that Markdown cannot hold. */
export function lessonFileOf(lesson: Lesson): { text: string; extension: string; type: string } {
  const text = markdownOf(lesson);
  return text === null
    ? { text: writeLesson(lesson), extension: 'json', type: 'application/json' }
    : { text, extension: 'md', type: 'text/markdown' };
}

/** Writes a draft of format 1 as Markdown, however incomplete it is. What is no valid button becomes code. */
export function draftAsMarkdown(lesson: Lesson): string {
  const repaired = (paragraph: string): string =>
    paragraph.replace(/`[^`]+`|\[([^\]]+)\]/g, (all, inner?: string) =>
      inner === undefined || isMove(inner) ? all : `\`${all}\``,
    );
  const steps = lesson.steps.map((step) => ({ ...step, text: step.text.map(repaired) }));
  return writeMarkdownLesson({ ...lesson, steps });
}

/** Returns the line of the first mistake, or null if there is none or it concerns the whole file. */
export function mistakeLine(source: string): number | null {
  try {
    readAttempts(source, '');
    return null;
  } catch (error) {
    if (error instanceof BadLesson) return error instanceof LessonMistake ? error.line : null;
    throw error;
  }
}
