/** Builds assignments and their items, and says what an edit means for work that students have done. */
import { t } from '@lingui/core/macro';
import type { Lesson } from '../../../../course/format/lesson.ts';
import { lessonFileOf } from '../../../../course/format/lesson-formats.ts';
import { randomLetters } from '../../../../course/format/lesson-id.ts';
import { BadLesson } from '../../../../course/format/markdown/mistake.ts';
import { type Assignment, type AssignmentItem, lessonOfItem } from '../../../../course/grading/assignment.ts';
import { challengeOf, gradedSteps, withoutFailureTest } from '../../../../course/grading/challenge.ts';
import { claimedGrade } from '../../../../course/grading/grade.ts';
import { isSameLayout, layoutOf, withoutRightAnswers } from '../../../../course/grading/work.ts';
import { incidentWithId } from '../../../../course/incidents/incident.ts';
import { slugOf } from '../../../../lib/slug.ts';
import { draftProblem, normalizeLesson } from '../../../player/store/user-lessons.ts';
import { courseSource } from '../../../player/store/whole-course.ts';

const RANDOM_LETTERS = 6;

/** The random letters keep two teachers' "Homework 1" apart. */
export function newAssignment(title: string, items: readonly AssignmentItem[] = []): Assignment {
  const id = `${slugOf(title)}-${randomLetters(RANDOM_LETTERS)}`;
  return { id, title, predictions: 'unscored', format: 2, items };
}

/** No earlier release has judged a failure test that is added today, so the assignment then loses format 1. */
export function withItems(assignment: Assignment, items: readonly AssignmentItem[]): Assignment {
  const isNewlyTested = assignment.format === 1 && !assignment.items.some(hasFailureTest) && items.some(hasFailureTest);
  return { ...assignment, items, ...(isNewlyTested && { format: undefined }) };
}

function hasFailureTest(item: AssignmentItem): boolean {
  const { lesson } = parsedItemOf(item);
  return lesson !== undefined && gradedSteps(lesson).some((step) => withoutFailureTest(challengeOf(lesson, step)));
}

/** Returns an item with the current source of a built-in or user lesson, or undefined if it has errors. */
export function currentItem(id: string, userLessons: readonly Lesson[]): AssignmentItem | undefined {
  const userLesson = userLessons.find((lesson) => lesson.id === id && draftProblem(lesson) === null);
  // Normalises line ends as an assignment's file does, so that an item is still equal after a save and a load.
  const source = userLesson
    ? lessonFileOf(normalizeLesson(userLesson)).text.replace(/\r\n?/g, '\n').replace(/\n?$/, '\n')
    : courseSource(id);
  return source === undefined ? undefined : { id, source };
}

/** Returns the item with its lesson's current source, or undefined if it is up to date. */
export function updatedItem(item: AssignmentItem, userLessons: readonly Lesson[]): AssignmentItem | undefined {
  const current = currentItem(item.id, userLessons);
  return current?.source === item.source ? undefined : current;
}

/** Parses the id, number or link of an incident (a troubleshooting exercise). The item's id hides the fault. */
export function incidentItem(typed: string): AssignmentItem | undefined {
  const incident = incidentWithId(/incident-[\w-]+/.exec(typed)?.[0] ?? `incident-${typed.trim()}`);
  return incident && { id: incident.id };
}

/** Adds the sources that a link leaves out. */
export function withSources(assignment: Assignment): Assignment {
  const items = assignment.items.map((item) => (item.source === undefined ? (currentItem(item.id, []) ?? item) : item));
  return { ...assignment, items };
}

export type ParsedItem = { title: string } & ({ lesson: Lesson } | { lesson?: never; failure: string });

/** Caches each item's parsed lesson by id, because the editor asks for every item on each keystroke. */
const parseCache = new Map<string, { source: string | undefined; facts: ParsedItem }>();

export function parsedItemOf(item: AssignmentItem): ParsedItem {
  const last = parseCache.get(item.id);
  const parsed = last && last.source === item.source ? last.facts : parseItem(item);
  parseCache.set(item.id, { source: item.source, facts: parsed });
  return parsed;
}

export function pointsFor(item: AssignmentItem, { predictions }: Pick<Assignment, 'predictions'>): number {
  const { lesson } = parsedItemOf(item);
  return lesson ? claimedGrade([{ id: item.id, lesson, predictions }], { items: {} }).total : 0;
}

function parseItem(item: AssignmentItem): ParsedItem {
  try {
    const lesson = lessonOfItem(item, courseSource);
    return { title: lesson.title, lesson };
  } catch (error) {
    if (!(error instanceof BadLesson)) throw error;
    return { title: item.id, failure: error.message };
  }
}

/** Says what the edit does to students who have the earlier items. Their order does not matter. */
export function editWarnings(before: readonly AssignmentItem[], after: readonly AssignmentItem[]): string[] {
  const removed = before.filter(({ id }) => !after.some((item) => item.id === id)).map(parsedItemOf);
  const changeWarnings = after.flatMap((item) => {
    const previous = before.find(({ id }) => id === item.id);
    return itemWarning(previous, item) ?? [];
  });
  return [
    ...removed.map(({ title }) => t`Work on “${title}” counts only for students who hand in the earlier version.`),
    ...changeWarnings,
  ];
}

function itemWarning(before: AssignmentItem | undefined, after: AssignmentItem): string | null {
  if (before && before.source === after.source) return null;
  const { title, lesson } = parsedItemOf(after);
  if (!before) return t`Students with the earlier link or file do not get “${title}”, and are graded without it.`;
  const earlierLesson = parsedItemOf(before).lesson;
  if (!lesson || !earlierLesson || !isSameLayout(layoutOf(lesson), withoutRightAnswers(layoutOf(earlierLesson))))
    return t`“${title}” now has other steps or answers, so students who open the new version begin it anew. Results of the earlier version keep their scores.`;
  if (!isSameLayout(layoutOf(lesson), layoutOf(earlierLesson)))
    return t`“${title}” now has other right answers. Results are graded by the new ones, and students who open the new version begin it anew.`;
  return null;
}
