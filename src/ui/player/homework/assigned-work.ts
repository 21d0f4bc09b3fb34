/** Connects the running lesson to the assignment that it is an item of. The assignment holds its answers and help. */

import type { Lesson } from '../../../course/format/lesson.ts';
import type { ItemResult } from '../../../course/grading/result.ts';
import { addWork, type StepWork } from '../../../course/grading/score.ts';
import { INCIDENT_STEPS, isIncident } from '../../../course/incidents/incident.ts';
import { type AssignedItem, notStarted, setWork, useLesson } from '../store/lesson-store.ts';
import { isDiagnosed, versionOf } from './homework-items.ts';
import { changeStudent, type Homework, homeworkOf, useHomework } from './homework-store.ts';

/** Returns the assignment of the running lesson, if it has one. */
export function useRunningHomework(): Homework | undefined {
  const id = useLesson((state) => state.assigned?.assignment ?? null);
  return useHomework((state) => homeworkOf(state, id));
}

const emptyResult = (layout: string): ItemResult => ({ layout, work: {}, recordings: {} });

export function resultOf(assigned: AssignedItem): ItemResult {
  const homework = homeworkOf(useHomework.getState(), assigned.assignment);
  const student = homework && [homework, ...homework.others].find(({ id }) => id === assigned.student);
  const { item, layout } = assigned;
  return (student && versionOf(student, item, layout).found?.result) ?? emptyResult(layout);
}

/** Stores a change of an item's result. Work on another version of the item is put aside. */
export function changeResult(
  assigned: AssignedItem,
  change: (result: ItemResult) => Partial<ItemResult>,
  step = 0,
): void {
  const { item, layout } = assigned;
  changeStudent(assigned.assignment, assigned.student, (student) => {
    const { found, others } = versionOf(student, item, layout);
    const result = found?.result ?? emptyResult(layout);
    const reached = Math.max(step, found?.reached ?? 0);
    return {
      otherVersions: others,
      items: { ...student.items, [item]: { ...result, ...change(result) } },
      reached: { ...student.reached, [item]: reached },
    };
  });
}

/** A student who goes through a fixed incident again loses nothing by its help. */
export function noteAssignedWork(assigned: AssignedItem, lesson: Lesson, index: number, change: StepWork): void {
  changeResult(assigned, ({ work, guesses = [] }) => {
    const isOver = isIncident(lesson) && work[INCIDENT_STEPS.repair]?.solved && guesses.length > 0;
    return isOver ? {} : { work: addWork(work, { [index]: change }) };
  });
}

/** Records a cause that the student has named, until the diagnosis is over. */
export function noteGuess(assigned: AssignedItem, lesson: Lesson, cause: string): void {
  changeResult(assigned, (result) =>
    isDiagnosed(lesson, result) ? {} : { guesses: [...new Set([...(result.guesses ?? []), cause])] },
  );
}

function loadWork(): void {
  const { assigned } = useLesson.getState();
  if (assigned) setWork(resultOf(assigned).work);
}

useHomework.subscribe(loadWork);

useLesson.subscribe(({ assigned, reached, work }, before) => {
  if (!assigned) return;
  if (work === notStarted.work) loadWork();
  if (assigned !== before.assigned || reached !== before.reached) changeResult(assigned, () => ({}), reached);
});
