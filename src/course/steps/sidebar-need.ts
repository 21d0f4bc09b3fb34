/** Decides whether a lesson reserves space for the sidebar. That holds for all steps, so that no node moves. */
import { type Lesson, movesOf } from '../format/lesson.ts';
import { hiddenParts } from './step-parts.ts';

const STARTS_CONTAINERS = /\b(service|stack|compose|run|create)\b/;

/** Returns false if no step starts a container, or shows the clients or the Add menu. */
export function needsSidebar(lesson: Lesson): boolean {
  const moves = lesson.steps.flatMap(movesOf);
  if (moves.some((move) => move.kind === 'command' && STARTS_CONTAINERS.test(move.command))) return true;
  return lesson.steps.some((_, index) => {
    const hidden = hiddenParts(lesson, index);
    return !hidden.includes('network') || !hidden.includes('add');
  });
}
