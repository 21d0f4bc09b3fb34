/** Finds the glossary terms that are introduced by some step. A link introduces one, as in `[a majority](#quorum)`. */
import { type Text, textsOf } from '../format/blocks.ts';
import { blocksOf, type Lesson, type Step } from '../format/lesson.ts';
import { readInline } from '../format/markdown/read-inline.ts';
import { lessonsBefore } from '../outline.ts';

/** Returns all running text of a step. */
export function stepTexts(step: Step): Text[] {
  const { title, goals = [], hints = [], clues = [], predict } = step;
  const lines = [
    title,
    ...(predict ? [predict.question, ...predict.answers, predict.because, ...(predict.feedback ?? [])] : []),
    ...goals.flatMap(({ say, feedback = '' }) => [say, feedback]),
    ...hints.map(({ say }) => say),
    ...clues,
  ];
  return [...blocksOf(step).flatMap(textsOf), ...lines.map(readInline)];
}

export const termsOfStep = (step: Step): string[] =>
  stepTexts(step)
    .flat()
    .flatMap((inline) => (inline.kind === 'term' ? inline.term : []));

/** Searches a lesson as text, which finds the terms of all its attempts. */
export const termsOfFile = (markdown: string): string[] =>
  [...markdown.matchAll(/\]\(#([\w-]+)\)/g)].map(([, id]) => id!);

/** `termsOf` gives the terms of a course's lesson by its id. Returns null for a lesson that is not the course's own. */
export function termsInLesson(
  lesson: Lesson,
  index: number,
  termsOf: (id: string) => readonly string[],
): string[] | null {
  const earlier = lesson.source === undefined ? lessonsBefore(lesson.id) : null;
  if (!earlier) return null;
  return [...earlier.flatMap((id) => termsOf(id)), ...lesson.steps.slice(0, index + 1).flatMap(termsOfStep)];
}
