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

/** The earlier lessons are searched as text, because parsing them would delay the one that opens. */
const termsOfFile = (markdown: string): string[] => [...markdown.matchAll(/\]\(#([\w-]+)\)/g)].map(([, id]) => id!);

/** `files` has the course's Markdown by id. Returns null for a lesson that is not the course's own. */
export function termsInLesson(lesson: Lesson, index: number, files: ReadonlyMap<string, string>): string[] | null {
  const earlier = lesson.source === undefined ? lessonsBefore(lesson.id) : null;
  if (!earlier) return null;
  return [
    ...earlier.flatMap((id) => termsOfFile(files.get(id)!)),
    ...lesson.steps.slice(0, index + 1).flatMap(termsOfStep),
  ];
}
