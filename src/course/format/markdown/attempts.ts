/**
 * Varies a lesson between attempts. The setting `vary` fills in placeholders, and `ask` picks some of the questions.
 */
import { t } from '@lingui/core/macro';
import type { Step } from '../lesson.ts';
import { LessonMistake } from './mistake.ts';
import { lineCount } from './read-blocks.ts';

/** The values of each placeholder, one per attempt. All lists have the same length. */
export type PlaceholderValues = Readonly<Record<string, readonly string[]>>;

const PLACEHOLDER = /<<([\w-]+)>>/g;

export const valueSetCount = (vary: PlaceholderValues = {}): number => Object.values(vary)[0]?.length ?? 1;

/** Replaces each `<<name>>` in a text that begins on `firstLine`. Values have no line breaks, so no line moves. */
export function fillPlaceholders(text: string, firstLine: number, vary: PlaceholderValues, attempt: number): string {
  return text.replace(PLACEHOLDER, (placeholder, name: string, offset: number) => {
    if (Object.hasOwn(vary, name)) return vary[name]![attempt % valueSetCount(vary)]!;
    const names = Object.keys(vary).join(', ');
    const line = firstLine + lineCount(text.slice(0, offset));
    throw new LessonMistake(line, t`“vary” has no values for ${placeholder}. Its names are: ${names}.`);
  });
}

/** Throws for a placeholder in the front matter, where it would silently stay as it is. */
export function checkNoPlaceholder(frontMatter: string): void {
  const offset = frontMatter.search(PLACEHOLDER);
  if (offset >= 0)
    throw new LessonMistake(
      lineCount(frontMatter.slice(0, offset)) + 1,
      t`The values of “vary” can be used only below the settings. Create the service in a “setup” block.`,
    );
}

/** Returns true if `ask` may leave the step out. A step with goals changes the cluster for later ones, so it stays. */
export const isPlainQuestion = (step: Step): boolean => step.predict !== undefined && step.goals === undefined;

/** Keeps `ask` of the plain questions, in file order. Each attempt continues where the previous one ended. */
export function stepsAsked(steps: readonly Step[], ask: number, attempt: number): Step[] {
  const questions = steps.filter(isPlainQuestion);
  const first = (attempt * ask) % questions.length;
  const asked = [...questions, ...questions].slice(first, first + ask);
  return steps.flatMap((step, position) =>
    !isPlainQuestion(step) || asked.includes(step) ? [{ ...step, position }] : [],
  );
}
