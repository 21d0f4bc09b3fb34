/**
 * Stores the running lesson's answers and hints in the assignment of which the lesson is an item. A `layout` is a
 * fingerprint of the lesson's steps and answers. It keeps the work on different versions of a lesson apart.
 */

import type { Lesson } from '../../../course/format/lesson.ts';
import type { ItemResult } from '../../../course/grading/result.ts';
import { addWork, type StepWork } from '../../../course/grading/score.ts';
import { INCIDENT_STEPS, isIncident } from '../../../course/incidents/incident.ts';
import { type AssignedItem, notStarted, setWork, useLesson } from '../store/lesson-store.ts';
import { findItemVersion, isDiagnosed } from './homework-items.ts';
import { changeStudent, type Homework, homeworkOf, useHomework } from './homework-store.ts';

export function useRunningHomework(): Homework | undefined {
  const id = useLesson((state) => state.assigned?.assignment ?? null);
  return useHomework((state) => homeworkOf(state, id));
}

const emptyResult = (layout: string): ItemResult => ({ layout, work: {}, recordings: {} });

export function itemResultOf(assigned: AssignedItem): ItemResult {
  const homework = homeworkOf(useHomework.getState(), assigned.assignment);
  // `homework` holds the current student's work, and `others` that of the other students who have used this browser.
  const student = homework && [homework, ...homework.others].find(({ id }) => id === assigned.student);
  const { item, layout } = assigned;
  return (student && findItemVersion(student, item, layout).found?.result) ?? emptyResult(layout);
}

/** Updates an item's result and its furthest step. Work on another version of the item moves to `otherVersions`. */
export function updateItemResult(
  assigned: AssignedItem,
  change: (result: ItemResult) => Partial<ItemResult>,
  step = 0,
): void {
  const { item, layout } = assigned;
  changeStudent(assigned.assignment, assigned.student, (student) => {
    const { found, others: otherVersions } = findItemVersion(student, item, layout);
    const result = found?.result ?? emptyResult(layout);
    const reached = Math.max(step, found?.reached ?? 0);
    return {
      otherVersions,
      items: { ...student.items, [item]: { ...result, ...change(result) } },
      reached: { ...student.reached, [item]: reached },
    };
  });
}

/** Records the work on step `index`. Hints cost nothing once an incident has been diagnosed and repaired. */
export function noteAssignedWork(assigned: AssignedItem, lesson: Lesson, index: number, change: StepWork): void {
  updateItemResult(assigned, ({ work, guesses = [] }) => {
    const isOver = isIncident(lesson) && work[INCIDENT_STEPS.repair]?.solved && guesses.length > 0;
    return isOver ? {} : { work: addWork(work, { [index]: change }) };
  });
}

/** Records a cause that the student has named, until the diagnosis is over. */
export function noteGuess(assigned: AssignedItem, lesson: Lesson, cause: string): void {
  updateItemResult(assigned, (result) =>
    isDiagnosed(lesson, result) ? {} : { guesses: [...new Set([...(result.guesses ?? []), cause])] },
  );
}

function loadWork(): void {
  const { assigned } = useLesson.getState();
  if (assigned) setWork(itemResultOf(assigned).work);
}

// The homework store owns the work. The running lesson gets a fresh copy after each change there.
useHomework.subscribe(loadWork);

useLesson.subscribe(({ assigned, reached, work }, before) => {
  if (!assigned) return;
  // A lesson that has just begun still has the initial, empty work, and loads what is stored.
  if (work === notStarted.work) loadWork();
  // Store the furthest step, and leave the result as it is.
  if (assigned !== before.assigned || reached !== before.reached) updateItemResult(assigned, () => ({}), reached);
});
