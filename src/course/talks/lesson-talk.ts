/** Turns a teacher's lesson, or some of its steps, into a talk of one scene. */
import { blocksOf, type Lesson } from '../format/lesson.ts';
import { demoOf } from './demo.ts';
import { type Talk, talkOfScene } from './talk.ts';

/** The scene has the same steps as the lesson, up to `last`. Those before `first` are played unseen. */
export function talkOfSteps(lesson: Lesson, first: number, last: number): Talk {
  // With its blocks, a step is not split into one for each action.
  const steps = lesson.steps.slice(0, last + 1).map((step) => ({ ...step, blocks: blocksOf(step) }));
  const talk = talkOfScene(demoOf({ ...lesson, steps }));
  return { ...talk, stops: talk.stops.map((stop) => ({ ...stop, firstStep: first })) };
}
