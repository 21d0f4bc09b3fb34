/** Turns a teacher's lesson, or some of its steps, into a talk of one scene. */
import { blocksOf, type Lesson, type Step, solutionOf } from '../format/lesson.ts';
import { parseMove } from '../format/move.ts';
import { demoOf } from './demo.ts';
import { type Talk, talkOfScene } from './talk.ts';

const SHORT_END = 'wait 2';

/** The scene ends with the step `last`. Those before `first` are played unseen. */
export function talkOfLesson(lesson: Lesson, first = 0, last = lesson.steps.length - 1): Talk {
  const steps = lesson.steps.slice(0, last + 1);
  const talk = talkOfScene(demoOf({ ...lesson, steps: lesson.start.decisions ? steps.map(withShortEnd) : steps }));
  return { ...talk, stops: talk.stops.map((stop) => ({ ...stop, firstStep: first })) };
}

/** A lecture that was kept has a wait wherever it needs one, so a scene's default wait would show nothing. */
function withShortEnd(step: Step): Step {
  const moves = solutionOf(step);
  if (moves.length === 0 || moves.at(-1)!.kind === 'wait') return step;
  if (step.solution) return { ...step, solution: [...step.solution, SHORT_END] };
  return { ...step, blocks: [...blocksOf(step), { kind: 'buttons', moves: [parseMove(SHORT_END)] }] };
}
