/** Finds the terms of the glossary that a talk has introduced by some position. */
import type { Step } from '../format/lesson.ts';
import { termsOfStep } from '../steps/introductions.ts';
import type { Stop, Talk, TalkPosition } from './talk.ts';

/** Returns the steps of a stop. A slide counts as one, with its speaker notes. */
export function stepsOfStop(stop: Stop): readonly Step[] {
  if (stop.kind === 'scene') return stop.scene.steps;
  const { title, blocks, notes } = stop;
  return [
    { title, text: [], blocks: [...blocks, ...notes], ...(stop.kind === 'question' && { predict: stop.predict }) },
  ];
}

/** Returns the terms linked up to a position. A talk relies on no lesson, and a single scene on no other. */
export function termsInTalk({ stops }: Talk, { stop, step }: Pick<TalkPosition, 'stop' | 'step'>): string[] {
  const soFar = [...stops.slice(0, stop).flatMap(stepsOfStop), ...stepsOfStop(stops[stop]!).slice(0, step + 1)];
  return soFar.flatMap(termsOfStep);
}
