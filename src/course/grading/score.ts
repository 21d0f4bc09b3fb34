/** Scores an attempt at a test from what the learner did in each step. */
import { correctAnswers, type Lesson, type Prediction, type Step } from '../format/lesson.ts';

export const POINTS = { question: 1, challenge: 3, hint: 0.5, leastWithHints: 1 } as const;

/** The learner's answer and use of help in one step of one attempt. */
export interface StepWork {
  /** The indexes of the chosen answers. */
  answer?: readonly number[];
  /** The number of hints that the learner asked for. */
  hints?: number;
  /** The learner pressed Show me. */
  shown?: boolean;
  /** The challenge was solved. */
  solved?: boolean;
}

/** The work of an attempt, by the index of the step. */
export type Work = Readonly<Record<string, StepWork>>;

export interface Score {
  points: number;
  total: number;
  /** The percentage is rounded down, so that it reaches the pass mark only if the points do. */
  percent: number;
  /** A lesson without a pass mark is always passed. */
  isPassed: boolean;
}

/** A choice is right only if it has every right answer and no other. */
export function isRight(predict: Prediction, answer: readonly number[]): boolean {
  const correctIndexes = correctAnswers(predict);
  return answer.length === correctIndexes.length && correctIndexes.every((index) => answer.includes(index));
}

export const maxPointsOf = ({ predict, kind }: Step): number =>
  (predict ? POINTS.question : 0) + (kind === 'challenge' ? POINTS.challenge : 0);

export function pointsOf({ predict, kind }: Step, work: StepWork = {}): number {
  const forAnswer = predict && isRight(predict, work.answer ?? []) ? POINTS.question : 0;
  if (kind !== 'challenge' || !work.solved || work.shown) return forAnswer;
  return forAnswer + challengePoints(work.hints ?? 0);
}

export const challengePoints = (hints: number): number =>
  Math.max(POINTS.leastWithHints, POINTS.challenge - hints * POINTS.hint);

export const percentOf = (points: number, total: number): number =>
  total === 0 ? 100 : Math.floor((100 * points) / total);

export function scoreOf({ steps, pass = 0 }: Lesson, work: Work): Score {
  const points = steps.reduce((sum, step, index) => sum + pointsOf(step, work[index]), 0);
  const total = steps.reduce((sum, step) => sum + maxPointsOf(step), 0);
  const percent = percentOf(points, total);
  return { points, total, percent, isPassed: percent >= pass };
}

/** Counts the hints, and the steps in which Show me was pressed. */
export function countHelp(work: Work): { hints: number; solutions: number } {
  const steps = Object.values(work);
  return {
    hints: steps.reduce((sum, { hints = 0 }) => sum + hints, 0),
    solutions: steps.filter(({ shown }) => shown).length,
  };
}

/** Returns the index of the first step whose points are undecided, or the number of steps if there is none. */
export function firstUnfinishedStep({ steps }: Lesson, work: Work): number {
  const index = steps.findIndex(
    ({ predict, kind }, at) => (predict && !work[at]?.answer) || (kind === 'challenge' && !work[at]?.solved),
  );
  return index < 0 ? steps.length : index;
}

/** Merges later work into an attempt. The first answer stands, help stays counted, and a solved challenge is final. */
export function addWork(work: Work, later: Work): Work {
  const added = Object.entries(later).map(([index, step]): [string, StepWork] => {
    const first = work[index] ?? {};
    if (first.solved) return [index, { ...(step.answer && { answer: step.answer }), ...first }];
    const hints = Math.max(first.hints ?? 0, step.hints ?? 0);
    return [index, { ...step, ...first, ...(hints > 0 && { hints }) }];
  });
  return { ...work, ...Object.fromEntries(added) };
}
