/** Writes and downloads the result file that a student hands in for an assignment. */

import type { Grade } from '../../../course/grading/grade.ts';
import { writeResult } from '../../../course/grading/result.ts';
import { slugOf } from '../../../lib/slug.ts';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { downloadText } from '../../components/download.ts';
import { recordingsStored, recordUnsolved, replayAndSave } from '../../player/homework/graded-challenge.ts';
import { isStepDecided, readableItems, resultIn } from '../../player/homework/homework-items.ts';
import { type Homework, homeworkOf, useHomework } from '../../player/homework/homework-store.ts';
import { assignedItem } from '../../player/play/homework-item.ts';
import { reviewedItems, textsInResult } from './result-values.ts';

export interface HandInResult {
  file: string;
  /** Why the unsolved challenges (graded exercises) could not be replayed first, or null if they were. */
  failure: string | null;
  grade: Grade;
}

/**
 * Downloads the result as it stands, with the student's `included` texts. Without a choice, it resolves to their texts
 * if there are any. Resolves to null if the assignment or its student has changed meanwhile.
 */
export async function handIn(
  { assignment: { id: assignmentId }, ...student }: Homework,
  included: string[] | null,
): Promise<HandInResult | SharedItem[] | null> {
  // Reads the store again, because the work or the student can change during each `await`.
  const latest = (): Homework | undefined => {
    const homework = homeworkOf(useHomework.getState(), assignmentId);
    return homework?.id === student.id ? homework : undefined;
  };
  await recordUnsolved();
  await recordingsStored();
  const failure = await replayUnsolved(latest()).catch((error: unknown) =>
    error instanceof Error ? error.message : String(error),
  );
  const homework = latest();
  if (!homework) return null;
  const { assignment, id, name, formerNames } = homework;
  const texts = included ? [] : await textsInResult(homework);
  if (texts.length > 0) return texts;
  const { items, grade } = await reviewedItems(homework, included ?? []);
  const { title } = assignment;
  const date = new Date().toISOString();
  const file = `${slugOf(title)}-${slugOf(name)}.result.json`;
  const result = {
    assignment: { id: assignmentId, title, lessons: assignment.items.map((item) => item.id) },
    id,
    name,
    ...(formerNames.length > 0 && { formerNames }),
    date,
    percent: grade.percent,
    items,
  };
  downloadText(file, writeResult(result), 'application/json');
  return { file, failure, grade };
}

/** Replays unsolved challenges as the teacher will, since a replay can find goals met that the page has missed. */
async function replayUnsolved(homework: Homework | undefined): Promise<null> {
  if (!homework) return null;
  for (const item of readableItems(homework.assignment)) {
    const { lesson } = item;
    const { work = {}, recordings = {} } = resultIn(homework, item) ?? {};
    for (const [index, recording] of Object.entries(recordings)) {
      const step = Number(index);
      if (!isStepDecided(lesson, step, { work }))
        await replayAndSave({ assigned: assignedItem(homework, item), lesson, step }, recording);
    }
  }
  return null;
}
