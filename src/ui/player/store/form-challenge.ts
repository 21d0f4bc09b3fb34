/**
 * A draft of format 1 has the solution of a challenge (an exercise step) as buttons in its text,
 * such as `[node1: docker node ls]`. For students, those move to the step's hidden `solution`.
 */
import { buttonsOf, type Step, splitParagraph } from '../../../course/format/lesson.ts';
import { firstInvalidButton } from '../../../course/format/lesson-file.ts';
import { writeMove } from '../../../course/format/markdown/write-markdown.ts';

/** Turns the buttons of a challenge into its solution. A step with an invalid button stays as it is. */
export function withHiddenSolution(step: Step): Step {
  if (step.kind !== 'challenge' || step.solution || firstInvalidButton(step.text) !== null) return step;
  const solution = buttonsOf(step).map(writeMove);
  const text = step.text.map(withoutButtons).filter((paragraph) => paragraph !== '');
  return solution.length > 0 ? { ...step, text, solution } : step;
}

function withoutButtons(paragraph: string): string {
  const pieces = splitParagraph(paragraph).filter((piece) => piece.kind !== 'move');
  return pieces
    .map(({ kind, text }) => (kind === 'code' ? `\`${text}\`` : text))
    .join('')
    .trim();
}
