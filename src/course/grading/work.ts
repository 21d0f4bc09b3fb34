/** The learner's answers and use of help, as progress and result files store them. */

import * as v from 'valibot';
import { cached } from '../../lib/cached.ts';
import { sha256 } from '../../lib/sha256.ts';
import { correctAnswers, type Lesson, type Step } from '../format/lesson.ts';
import { haveSameQuestions, signatureOf } from './same-questions.ts';
import type { Work } from './score.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const flag = v.exactOptional(v.literal(true));

export const workSchema: v.GenericSchema<unknown, Work> = v.record(
  v.string(),
  v.object({ answer: v.exactOptional(v.array(count)), hints: v.exactOptional(count), shown: flag, solved: flag }),
);

/** The layout of work on an earlier version of a lesson, in a result file. It matches no lesson. */
export const OUTDATED = 'outdated';

const layouts = new WeakMap<Lesson, string>();

/**
 * Returns a fingerprint of a lesson's steps and answers, so that an edited lesson does not get old answers. A step is
 * its kind, and a question is `RIGHT/COUNT:HASH:HASH…`, with a hash of each answer. A lesson that is named by its title
 * adds `|SIGNATURE` (`same-questions.ts`). Compare with `isSameLayout`.
 */
export function layoutOf(lesson: Lesson): string {
  return cached(layouts, lesson, ({ steps, isNamedByTitle }) =>
    [steps.map(stepLayout).join(), ...(isNamedByTitle ? [signatureOf(lesson)] : [])].join('|'),
  );
}

const stepsIn = (layout: string): string => layout.split('|')[0]!;

function stepLayout({ predict, kind }: Step): string {
  if (!predict) return kind ?? '';
  const hashes = predict.answers.map((text) => sha256(text).slice(0, 6));
  return [`${correctAnswers(predict).join('+')}/${hashes.length}`, ...hashes].join(':');
}

/** Removes the correct answers from a layout. A hash would not hide them, because there are few combinations. */
export const withoutRightAnswers = (layout: string): string => layout.replace(/(^|,)[\d+]+\//g, '$1?/');

/** Returns the part of a layout that is the same in every language and wording. */
export const withoutHashes = (layout: string): string => stepsIn(layout).replace(/:\w+/g, '');

/** Removes the correct answers from the work on each lesson, because students can read a file and pass it on. */
export function redactForFile<Saved extends { layout: string }>(
  all: Readonly<Record<string, Saved>>,
): Record<string, Saved> {
  return Object.fromEntries(
    Object.entries(all).map(([id, saved]) => [id, { ...saved, layout: withoutRightAnswers(saved.layout) }]),
  );
}

/**
 * Compares two layouts as far as both have details. An answer must not move. It may be reworded or translated, unless
 * only the questions tell the lesson from a namesake.
 */
export function isSameLayout(a: string, b: string): boolean {
  const [ours, theirs] = [stepsIn(a).split(','), stepsIn(b).split(',')];
  if (ours.length !== theirs.length || !ours.every((step, index) => isSameStep(step, theirs[index]!))) return false;
  return a === b || !`${a}${b}`.includes('|') || haveSameQuestions(a, b);
}

/** A step's shape is its kind or `RIGHT/COUNT`. An answer has moved if its hash is at another index in `b`. */
function isSameStep(a: string, b: string): boolean {
  const isFromFile = a.startsWith('?') || b.startsWith('?');
  const partsOf = (step: string): string[] => (isFromFile ? withoutRightAnswers(step) : step).split(':');
  const [[ourShape, ...ours], [theirShape, ...theirs]] = [partsOf(a), partsOf(b)];
  return ourShape === theirShape && ours.every((hash, index) => hash === theirs[index] || !theirs.includes(hash));
}
