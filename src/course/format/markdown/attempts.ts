/** Makes one attempt at a lesson from its file: `vary` gives it names and numbers, and `ask` gives it some of the questions. */
import { t } from '@lingui/core/macro';
import type { Step } from '../lesson.ts';
import { LessonMistake } from './mistake.ts';
import { lineCount } from './read-blocks.ts';

/** The values of each name. All lists have the same length. */
export type Vary = Readonly<Record<string, readonly string[]>>;

const PLACEHOLDER = /<<([\w-]+)>>/g;

export const valueSetCount = (vary: Vary = {}): number => Object.values(vary)[0]?.length ?? 1;

/** Replaces each `<<name>>` in a text that begins on `firstLine`. No value has a line break, so lines keep their numbers. */
export function withValues(text: string, firstLine: number, vary: Vary, attempt: number): string {
  return text.replace(PLACEHOLDER, (mark, name: string, offset: number) => {
    if (Object.hasOwn(vary, name)) return vary[name]![attempt % valueSetCount(vary)]!;
    const names = Object.keys(vary).join(', ');
    const line = firstLine + lineCount(text.slice(0, offset));
    throw new LessonMistake(line, t`“vary” has no values for ${mark}. Its names are: ${names}.`);
  });
}

/** A placeholder in the front matter would silently stay as it is. */
export function checkNoPlaceholder(frontMatter: string): void {
  const offset = frontMatter.search(PLACEHOLDER);
  if (offset >= 0)
    throw new LessonMistake(
      lineCount(frontMatter.slice(0, offset)) + 1,
      t`The values of “vary” can be used only below the settings. Create the service in a “setup” block.`,
    );
}

/** A step with goals changes the cluster for the steps after it, so `ask` never leaves it out. */
export const isPlainQuestion = (step: Step): boolean => step.predict !== undefined && step.goals === undefined;

/** Keeps `ask` of the plain questions, in the order of the file. Each attempt continues where the one before it ended. */
export function stepsAsked(steps: readonly Step[], ask: number, attempt: number): Step[] {
  const questions = steps.filter(isPlainQuestion);
  const first = (attempt * ask) % questions.length;
  const asked = [...questions, ...questions].slice(first, first + ask);
  return steps.flatMap((step, position) =>
    !isPlainQuestion(step) || asked.includes(step) ? [{ ...step, position }] : [],
  );
}
