/** An assignment is a list of lessons, tests and incidents that students hand in as one result. */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { sha256 } from '../../lib/sha256.ts';
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Lesson } from '../format/lesson.ts';
import { readLessonFile } from '../format/lesson-formats.ts';
import { BadLesson } from '../format/markdown/mistake.ts';
import { incidentWithId } from '../incidents/incident.ts';

export interface Assignment {
  /** Stays the same when the assignment is edited or shared again. Results name it. */
  id: string;
  title: string;
  /** What the teacher tells the students, such as the deadline. It is plain text. */
  instructions?: string | undefined;
  /** `unscored` gives no points for questions that precede their explanation. Older assignments score them. */
  predictions?: 'unscored' | undefined;
  /**
   * 1: a release up to 1.3.0 has written it. 2: none of those can open it. Absent if its file does not say, as a lesson
   * file or a hand-written one.
   */
  format?: 1 | 2 | undefined;
  items: readonly AssignmentItem[];
  /** The items of the other versions that were shared, newest first. Only the teacher's copy has them. */
  earlier?: readonly (readonly AssignmentItem[])[] | undefined;
}

export const MAX_INSTRUCTIONS = 4000;

export const instructionsSchema = v.optional(v.pipe(v.string(), v.maxLength(MAX_INSTRUCTIONS)));
export const predictionsSchema = v.optional(v.literal('unscored'));
export const formatSchema = v.picklist([1, 2]);

/** The engine of the first release that reads format 2. */
export const FORMAT_2_ENGINE = 15;

export interface AssignmentItem {
  /** The id of a course lesson, an incident or the teacher's own lesson. It is unique in its assignment. */
  id: string;
  /** The lesson's file. The teacher's copy has it for course lessons too, so that later releases grade the same. */
  source?: string;
}

/** Returns the Markdown of a lesson of the course. */
export type CourseSource = (id: string) => string | undefined;

/** Returns an item's lesson, always as its first attempt, so that a class gets the same test. Throws `BadLesson`. */
export function lessonOfItem({ id, source }: AssignmentItem, courseSource: CourseSource): Lesson {
  const file = source ?? courseSource(id);
  const lesson = file === undefined ? incidentWithId(id) : readLessonFile(file, id);
  if (!lesson) throw new BadLesson(t`This version of Swarmscope has no lesson “${id}”.`);
  return lesson;
}

/** Returns the form in which names are compared: without case, extra blanks or differences in encoding. */
export const nameKey = (name: string): string => name.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();

/** Returns true if two names can be one person's: they differ by a typo, by word order, or by further words. */
export function areSimilarNames(a: string, b: string): boolean {
  const wordsOf = (name: string): string[] => nameKey(name).split(/[ ,]+/);
  const contains = (long: string, short: string): boolean =>
    wordsOf(short).every((word) => wordsOf(long).includes(word));
  return contains(a, b) || contains(b, a) || suggestSpellings(nameKey(a), [nameKey(b)]).length > 0;
}

/** Returns the seed of a student's clusters. Saved results depend on this formula. */
export function studentSeed(assignmentId: string, name: string): number {
  return Number.parseInt(sha256(`${assignmentId}\n${nameKey(name)}`).slice(0, 8), 16);
}
