/** The learner's results in each lesson, and the questions that they missed. Both are part of the progress. */
import * as v from 'valibot';
import type { Lesson } from '../../../course/format/lesson.ts';
import { addWork, type Work } from '../../../course/grading/score.ts';
import { isSameLayout, layoutOf, workSchema } from '../../../course/grading/work.ts';
import type { AskedQuestion } from '../../../course/steps/answer-order.ts';

export type LessonResult = v.InferOutput<typeof resultSchema>;

export type Results = Readonly<Record<string, LessonResult>>;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const flag = v.exactOptional(v.literal(true));

export const resultSchema = v.object({
  /** The latest attempt, counted from 0. */
  attempt: v.pipe(count, v.maxValue(1_000_000)),
  /** The learner's work in that attempt. */
  work: workSchema,
  /** Identifies the version of the lesson on which that work was done (`layoutOf`). */
  layout: v.string(),
  finished: flag,
  /** The best score of a test, in percent. */
  best: v.exactOptional(v.pipe(count, v.maxValue(100))),
  /** The hints that the learner asked for, in all attempts. */
  hints: count,
  /** The steps in which the learner pressed Show me, in all attempts. */
  solutions: count,
});

export const missedSchema = v.object({ lesson: v.string(), attempt: resultSchema.entries.attempt, step: count });

/** Returns the number of the attempt to take. It advances only after a finished one, so a restart erases no mistake. */
export function attemptToTake(result: LessonResult | undefined): number {
  return result ? result.attempt + (result.finished ? 1 : 0) : 0;
}

/** Returns the saved work of this attempt, if there is any. */
export function savedWork(result: LessonResult | undefined, lesson: Lesson, attempt: number): Work {
  return result?.attempt === attempt && isSameLayout(result.layout, layoutOf(lesson)) ? result.work : {};
}

/** Keeps the best score, the higher counts of help, and the later attempt. */
export function mergeResults(own: Results, other: Results): Results {
  const merged = new Map(Object.entries(own));
  for (const [id, theirs] of Object.entries(other)) {
    const ours = merged.get(id) ?? theirs;
    const isSameAttempt = ours.attempt === theirs.attempt && isSameLayout(ours.layout, theirs.layout);
    const [preferred, fallback] = theirs.finished && !ours.finished ? [theirs, ours] : [ours, theirs];
    const later = theirs.attempt > ours.attempt ? theirs : ours;
    merged.set(id, {
      ...(isSameAttempt ? { ...preferred, work: addWork(preferred.work, fallback.work) } : later),
      ...((ours.best ?? theirs.best) !== undefined && { best: Math.max(ours.best ?? 0, theirs.best ?? 0) }),
      hints: Math.max(ours.hints, theirs.hints),
      solutions: Math.max(ours.solutions, theirs.solutions),
    });
  }
  return Object.fromEntries(merged);
}

export const isSameQuestion = (a: AskedQuestion, b: AskedQuestion): boolean =>
  a.lesson === b.lesson && a.step === b.step;

/** Returns the new list of missed questions. A right answer removes the question, and a wrong one moves it last. */
export function missedAfter(
  missed: readonly AskedQuestion[],
  question: AskedQuestion,
  wasRight: boolean,
): AskedQuestion[] {
  return [...missed.filter((other) => !isSameQuestion(other, question)), ...(wasRight ? [] : [question])];
}
