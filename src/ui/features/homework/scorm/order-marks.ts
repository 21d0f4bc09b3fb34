/**
 * Tells a step or answer that has moved from one that was corrected or translated. Work is saved by position, with a
 * mark for each text that it belongs to. A text has moved if its mark is now found at another position, and not at its own.
 */
import type { Lesson } from '../../../../course/format/lesson.ts';
import { cached } from '../../../../lib/cached.ts';
import { sha256 } from '../../../../lib/sha256.ts';

export const MARK_RADIX = 2 ** 24;
/** The mark of a text that occurs twice, and so says nothing about its position. */
const UNMARKED = 0;

/** A position among the hashes of the texts that could change places. */
type Place = readonly [hashes: readonly number[], at: number];

const hashOf = (text: unknown): number => Number.parseInt(sha256(JSON.stringify(text)).slice(0, 6), 16) || 1;

const known = new WeakMap<Lesson, { headings: number[]; wholes: number[]; answers: number[][] }>();

/** The heading finds a step that was also corrected, and the whole tells steps with the same heading apart. */
export const wordingOf = (lesson: Lesson) =>
  cached(known, lesson, ({ steps }) => ({
    headings: steps.map(({ predict, title }) => hashOf(predict?.question ?? title)),
    wholes: steps.map(({ title, text, blocks, predict, goals }) =>
      hashOf([title, text, blocks, predict?.question, predict?.answers, goals?.map(({ say }) => say)]),
    ),
    answers: steps.map(({ predict }) => predict?.answers.map(hashOf) ?? []),
  }));

/** `chosen` is the bit mask of the student's answers. */
export function placesOf(lesson: Lesson, step: number, chosen: number): Place[] {
  const { headings, wholes, answers } = wordingOf(lesson);
  const choices = answers[step]!.map((_, at, all): Place => [all, at]).filter(([, at]) => chosen & (1 << at));
  return [[headings, step], [wholes, step], ...choices];
}

export const markOf = ([hashes, at]: Place): number =>
  hashes.filter((hash) => hash === hashes[at]).length === 1 ? hashes[at]! : UNMARKED;

export const hasMoved = (mark: number, [hashes, at]: Place): boolean => mark !== hashes[at] && hashes.includes(mark);
