/** Turns a teacher's own lesson into a scene (`scene.ts`) that plays to a class as it was recorded. */
import { buttonsOf, type Lesson, type Step } from '../format/lesson.ts';
import { LAYERS } from '../format/page-parts.ts';
import type { Scene } from './scene.ts';

export function demoOf(lesson: Lesson): Scene {
  const steps = lesson.steps.flatMap(splitByAction).map((step) => ({ show: LAYERS, ...step }));
  return { ...lesson, steps, awaitsCommands: true };
}

/** Splits a step into one per action, so that the class can read each output. A question keeps its whole step. */
function splitByAction(step: Step): Step[] {
  if (step.blocks || step.predict || step.solution || step.run) return [step];
  const hasAction = (text: readonly string[]): boolean =>
    buttonsOf({ title: '', text }).some(({ kind }) => kind !== 'wait');
  const parts: string[][] = [[]];
  for (const paragraph of step.text) {
    const part = parts.at(-1)!;
    if (hasAction([paragraph]) && hasAction(part)) {
      // The default wait would delay the next action.
      part.push('[wait 0]');
      parts.push([paragraph]);
    } else part.push(paragraph);
  }
  return parts.map((text) => ({ ...step, text }));
}
