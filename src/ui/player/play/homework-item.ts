/** Begins and resumes an item of an assignment: one of its lessons, taken by one student for points. */

import * as v from 'valibot';
import type { Lesson } from '../../../course/format/lesson.ts';
import type { GradedItem } from '../../../course/grading/grade.ts';
import { isSameLayout, layoutOf } from '../../../course/grading/work.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { findSavedWork } from '../../state/activity/find-saved-work.ts';
import { duringActivity, resumeWork } from '../../state/activity/switching.ts';
import { closeDialog } from '../../state/dialog.ts';
import { listAutosaves } from '../../state/stored-work.ts';
import { type ItemProgress, readableItems } from '../homework/homework-items.ts';
import { type Homework, homeworkOf, useHomework } from '../homework/homework-store.ts';
import { type AssignedItem, useLesson } from '../store/lesson-store.ts';
import { abandonLesson, beginLesson } from './lesson-controller.ts';

export function assignedItem({ assignment, id: student }: Homework, { id, lesson }: GradedItem): AssignedItem {
  return { assignment: assignment.id, student, item: id, layout: layoutOf(lesson) };
}

/** Continues an item where it was left. A finished one is shown from its start, with its answers. */
export function openHomeworkItem(homework: Homework, item: ItemProgress): Promise<void> {
  const assigned = assignedItem(homework, item);
  const isUnfinished = item.step < item.lesson.steps.length;
  const begin = (): Promise<void> => beginLesson(item.lesson, { assigned, stepIndex: isUnfinished ? item.step : 0 });
  return duringActivity(async (signal) => {
    const work = findSavedWork({ kind: 'homework', ...assigned }, await unlessAborted(signal, listAutosaves()));
    // The autosaved cluster is resumed only if it is at the step where the student continues.
    if (!isUnfinished || work?.view.step !== item.step || !itemToResume(work.view.assigned)) return begin();
    const resuming = resumeWork(work, { begin });
    // The list of items is closed only now, so that Back returns to a history entry in which it is open.
    closeDialog();
    await resuming;
  });
}

/** Returns the item's lesson, unless another student is at work now, or the item is gone or has other steps. */
function lessonOf(assigned: AssignedItem): Lesson | undefined {
  const homework = homeworkOf(useHomework.getState(), assigned.assignment);
  if (homework?.id !== assigned.student) return undefined;
  const lesson = readableItems(homework.assignment).find(({ id }) => id === assigned.item)?.lesson;
  return lesson && isSameLayout(layoutOf(lesson), assigned.layout) ? lesson : undefined;
}

const savedItem = v.object({ assignment: v.string(), student: v.string(), item: v.string(), layout: v.string() });

/** Returns the item that was saved with a cluster, if it can continue. */
export function itemToResume(saved: unknown): { lesson: Lesson; assigned: AssignedItem } | undefined {
  if (!v.is(savedItem, saved)) return undefined;
  const lesson = lessonOf(saved);
  return lesson && { lesson, assigned: saved };
}

// Ends the running item if its student, its assignment or its version is no longer the current one.
useHomework.subscribe(() => {
  const { assigned } = useLesson.getState();
  if (assigned && !lessonOf(assigned)) void abandonLesson();
});
