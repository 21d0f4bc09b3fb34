/**
 * Parses the items (lessons) of an assignment, and computes a student's progress and grade in each. An item's `layout`
 * identifies its steps and answers, so work on another layout does not count.
 */

import type { Lesson } from '../../../course/format/lesson.ts';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { gradedSteps } from '../../../course/grading/challenge.ts';
import { claimedGrade, type Grade, type GradedItem, type ItemGrade } from '../../../course/grading/grade.ts';
import type { ItemResult } from '../../../course/grading/result.ts';
import { markingSchemeOf } from '../../../course/grading/roster.ts';
import { isSameLayout, layoutOf, OUTDATED } from '../../../course/grading/work.ts';
import { INCIDENT_STEPS, isIncident, withoutPointRules } from '../../../course/incidents/incident.ts';
import { cached } from '../../../lib/cached.ts';
import { courseSource } from '../store/course.ts';
import type { ItemVersion, StudentWork } from './homework-storage.ts';
import type { Homework } from './homework-store.ts';

const parsedItems = new WeakMap<Assignment, readonly GradedItem[] | BadLesson>();

/** Returns the parsed items, or the error if one cannot be read, as when a later release has stored it. */
export function itemsOf(assignment: Assignment): readonly GradedItem[] | BadLesson {
  return cached(parsedItems, assignment, readItems);
}

function readItems(assignment: Assignment): readonly GradedItem[] | BadLesson {
  try {
    const { items } = markingSchemeOf(assignment, courseSource);
    return items.map((item) => (isIncident(item.lesson) ? { ...item, lesson: withoutPointRules(item.lesson) } : item));
  } catch (error) {
    if (error instanceof BadLesson) return error;
    throw error;
  }
}

export function readableItems(assignment: Assignment): readonly GradedItem[] {
  const items = itemsOf(assignment);
  return items instanceof BadLesson ? [] : items;
}

/** Finds the student's work on one version (`layout`) of an item. `others` is the rest of `otherVersions`. */
export function findItemVersion(
  student: StudentWork,
  item: string,
  layout: string,
): { found: ItemVersion | undefined; others: ItemVersion[] } {
  const { items, reached, otherVersions = [] } = student;
  const step = Object.hasOwn(reached, item) ? reached[item]! : 0;
  const all = Object.hasOwn(items, item)
    ? [{ item, result: items[item]!, reached: step }, ...otherVersions]
    : otherVersions;
  const found = all.find((version) => version.item === item && isSameLayout(version.result.layout, layout));
  return { found, others: all.filter((version) => version !== found) };
}

/**
 * Returns the student's result, unless they have not opened the item, or only a version with other steps or answers.
 */
export function resultIn(student: StudentWork, { id, lesson }: GradedItem): ItemResult | undefined {
  return findItemVersion(student, id, layoutOf(lesson)).found?.result;
}

/**
 * Returns the results to hand in. Work on an outdated version of an item gets the layout `outdated`, which matches no
 * lesson, because the result file could not otherwise show that the answers have changed.
 */
export function itemsToHandIn(homework: Homework): StudentWork['items'] {
  const { assignment, items } = homework;
  const begun = readableItems(assignment).filter(({ id }) => Object.hasOwn(items, id));
  const results = begun.map((item) => [item.id, resultIn(homework, item) ?? { ...items[item.id]!, layout: OUTDATED }]);
  return { ...items, ...Object.fromEntries(results) };
}

/** Returns true if the points of a graded step are decided, so that its recording must stay as it is. */
export function isStepDecided(lesson: Lesson, step: number, { work }: Pick<ItemResult, 'work'>): boolean {
  const wasCauseShown = isIncident(lesson) && work[INCIDENT_STEPS.diagnosis]?.shown;
  return Boolean(work[step]?.solved || work[step]?.shown || wasCauseShown);
}

/** Returns true if the student has named the cause of an incident, or has had it shown. */
export function isDiagnosed(lesson: Lesson, { work, guesses = [] }: ItemResult): boolean {
  if (!isIncident(lesson)) return false;
  return work[INCIDENT_STEPS.diagnosis]?.shown === true || lesson.causes.some((cause) => guesses.includes(cause));
}

export interface ItemProgress extends GradedItem {
  /** `changed`: the work was done on an earlier version of the item, and does not count. */
  state: 'new' | 'changed' | 'started' | 'done';
  /** The step at which the student continues. One past the last means that none is left. */
  step: number;
  grade: ItemGrade;
}

export interface HomeworkProgress {
  items: ItemProgress[];
  grade: Grade;
  isComplete: boolean;
}

export function homeworkProgress(homework: Homework): HomeworkProgress {
  const readable = readableItems(homework.assignment);
  const grade = claimedGrade(readable, { items: itemsToHandIn(homework) });
  const items = readable.map((item, index) => itemProgress(homework, item, grade.items[index]!));
  return { items, grade, isComplete: items.length > 0 && items.every(({ state }) => state === 'done') };
}

/** The student continues at the furthest step reached, or at an earlier one that can still earn points. */
function itemProgress(student: StudentWork, item: GradedItem, grade: ItemGrade): ItemProgress {
  const { found } = findItemVersion(student, item.id, layoutOf(item.lesson));
  if (!found) return { ...item, grade, step: 0, state: grade.failure ? 'changed' : 'new' };
  const { lesson } = item;
  const { result, reached } = found;
  const { work } = result;
  const { length } = lesson.steps;
  const diagnosed = isDiagnosed(lesson, result);
  const unfinishedSteps = [
    ...grade.questions.filter(({ answer }) => answer === null && !diagnosed).map(({ step }) => step),
    ...gradedSteps(lesson).filter((step) => !isStepDecided(lesson, step, result)),
  ];
  // A learning platform does not store `reached`, so the steps with work give a lower bound.
  const lowerBounds = [...lesson.steps.keys()].map((step) => (work[step]?.solved ? step + 1 : work[step] ? step : 0));
  const furthest = Math.max(reached, diagnosed ? INCIDENT_STEPS.repair : 0, ...lowerBounds);
  const mustDiagnose = isIncident(lesson) && !diagnosed && !work[INCIDENT_STEPS.repair]?.solved;
  const step = mustDiagnose ? INCIDENT_STEPS.diagnosis : Math.min(furthest, length, ...unfinishedSteps);
  const isDone = unfinishedSteps.length === 0 && (grade.total > 0 || step === length);
  return { ...item, grade, step, state: isDone ? 'done' : 'started' };
}
