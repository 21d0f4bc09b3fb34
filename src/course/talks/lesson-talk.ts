/** Turns a teacher's lesson, or some of its steps, into a talk of one scene. */
import type { Lesson } from '../format/lesson.ts';
import { demoOf } from './demo.ts';
import { type Talk, talkOfScene } from './talk.ts';

/** The scene ends with the step `last`. Those before `first` are played unseen. */
export function talkOfLesson(lesson: Lesson, first = 0, last = lesson.steps.length - 1): Talk {
  const demo = demoOf(lesson);
  const talk = talkOfScene({ ...demo, steps: demo.steps.slice(0, last + 1) });
  return { ...talk, stops: talk.stops.map((stop) => ({ ...stop, firstStep: first })) };
}
