/** Chooses between the two formats of lesson files: JSON (format 1) and Markdown (format 2). */
import type { Block } from './blocks.ts';
import { buttonsOf, type Lesson, type Step, solutionOf } from './lesson.ts';
import { firstInvalidButton, readLesson, writeLesson } from './lesson-file.ts';
import { BadLesson, LessonMistake } from './markdown/mistake.ts';
import { readAttempts, readMarkdownLesson } from './markdown/read-markdown.ts';
import { writeMarkdownLesson, writeMove } from './markdown/write-markdown.ts';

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

/** Returns the lesson as the editor's form holds it, or null unless the form would write the very same file. */
export function toEditorForm({ source, ...lesson }: Lesson): Lesson | null {
  if (source === undefined) return lesson;
  const steps = lesson.steps.map(({ blocks = [], ...step }): Step => ({ ...step, text: blocks.flatMap(formLines) }));
  const form = { ...lesson, steps };
  if (markdownOf(form) !== source) return null;
  // The form's drafts are stored in format 1, which has fewer views and smaller limits.
  try {
    const stored = readLesson(writeLesson(form), lesson.id);
    return markdownOf(stored) === source ? stored : null;
  } catch (error) {
    if (error instanceof BadLesson) return null;
    throw error;
  }
}

function formLines(block: Block): string[] {
  if (block.kind === 'buttons') return block.moves.map((move) => `[${writeMove(move)}]`);
  if (block.kind !== 'paragraph') return [];
  return [block.text.map(({ kind, text }) => (kind === 'code' ? `\`${text}\`` : text)).join('')];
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
