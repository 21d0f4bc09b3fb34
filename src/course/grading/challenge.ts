/**
 * Describes the graded steps of a lesson. Each starts from a cluster that is built from the lesson alone, for the
 * student and again for the teacher, so an edited result file cannot make the task easier.
 */

import { deepEqual } from '../../lib/deep-equal.ts';
import { type Check, mapLeaves } from '../format/check.ts';
import type { Lesson, Step } from '../format/lesson.ts';
import { type Recording, recordingOf } from '../format/recording.ts';
import { INCIDENT_STEPS, isIncident } from '../incidents/incident.ts';

/** One graded step with all that precedes it. It is plain data, so that it can be sent to the worker. */
export interface Challenge extends Pick<Lesson, 'start' | 'moment' | 'setup'> {
  /** The steps before it. Their solutions are played, and then the step's own `run`. */
  earlier: readonly Step[];
  step: Step;
  /** In a lecture, this is played up to the step's moment instead. */
  lecture?: Recording;
  /** The most hints that the student can ask for. */
  hints: number;
  /** No earlier version of the engine can have played it, whatever a recording states. */
  oldestEngine?: number;
}

/** Returns the indexes of the steps that are graded by replay. */
export function gradedSteps(lesson: Lesson): number[] {
  if (isIncident(lesson)) return [INCIDENT_STEPS.repair];
  return lesson.steps.flatMap(({ kind, goals }, index) => (kind === 'challenge' && goals?.length ? [index] : []));
}

/** Returns the challenge of a step. For an incident, it includes the diagnosis and counts the hints of both steps. */
export function challengeOf(lesson: Lesson, index: number): Challenge {
  const { start, moment, setup, steps } = lesson;
  const stepsWithHints = isIncident(lesson) ? steps : [steps[index]!];
  return {
    start,
    moment,
    setup,
    earlier: isIncident(lesson) ? [] : steps.slice(0, index),
    step: steps[index]!,
    ...(lesson.isLecture && { lecture: recordingOf(lesson) }),
    hints: stepsWithHints.reduce((sum, { clues = [] }) => sum + clues.length, 0),
  };
}

/**
 * Returns the challenge with every failure test replaced by the verdict that its goal asks for. Returns null if the
 * graded step has none.
 */
export function withoutFailureTest(challenge: Challenge): Challenge | null {
  const granting = (step: Step): Step =>
    step.goals
      ? { ...step, goals: step.goals.map((goal) => ({ ...goal, check: mapLeaves(goal.check, granted) })) }
      : step;
  const step = granting(challenge.step);
  return deepEqual(step, challenge.step) ? null : { ...challenge, step, earlier: challenge.earlier.map(granting) };
}

const granted = (leaf: Check, isWanted: boolean): Check =>
  'failureTest' in leaf ? (isWanted ? { all: [] } : { any: [] }) : leaf;
