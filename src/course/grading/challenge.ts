/**
 * Describes the graded steps of a lesson. Each starts from a cluster that is built from the lesson alone, in the student's
 * page and again in the teacher's, so a result file has no say in the task that it solves.
 */

import type { Lesson, Step } from '../format/lesson.ts';
import { isIncident, STEPS } from '../incidents/incident.ts';

/** Plain data, so that it can be sent to the worker. */
export interface Challenge extends Pick<Lesson, 'start' | 'moment' | 'setup'> {
  /** These are played with their solutions, and then the step's own `run`. */
  earlier: readonly Step[];
  step: Step;
  /** The most hints that the student can ask for. */
  hints: number;
}

/** Returns the indexes of the steps that are graded by replay. */
export function gradedSteps(lesson: Lesson): number[] {
  if (isIncident(lesson)) return [STEPS.repair];
  return lesson.steps.flatMap(({ kind, goals }, index) => (kind === 'challenge' && goals?.length ? [index] : []));
}

/** The recording of an incident begins with its diagnosis, and counts the hints of both steps. */
export function challengeOf(lesson: Lesson, index: number): Challenge {
  const { start, moment, setup, steps } = lesson;
  const helped = isIncident(lesson) ? steps : [steps[index]!];
  return {
    start,
    moment,
    setup,
    earlier: isIncident(lesson) ? [] : steps.slice(0, index),
    step: steps[index]!,
    hints: helped.reduce((sum, { clues = [] }) => sum + clues.length, 0),
  };
}
