/** A result holds the private values without which its grade would be lower. The student may still take them out. */
import { challengeOf } from '../../../course/grading/challenge.ts';
import { claimedGrade, type Grade } from '../../../course/grading/grade.ts';
import type { SharedItem } from '../../../protocol/import.ts';
import { itemsToHandIn, readableItems, resultIn } from '../../player/homework/homework-items.ts';
import type { StudentWork } from '../../player/homework/homework-storage.ts';
import type { Homework } from '../../player/homework/homework-store.ts';
import { call } from '../../state/worker-client.ts';

/** Returns the items to hand in without the values whose ids are `withheld`, their grade, and all the values that they need. */
export async function reviewedItems(
  homework: Homework,
  withheld: string[],
): Promise<{ items: StudentWork['items']; grade: Grade; values: SharedItem[] }> {
  const items = { ...itemsToHandIn(homework) };
  const values = new Map<string, SharedItem>();
  for (const item of readableItems(homework.assignment)) {
    const { id, lesson } = item;
    for (const [step, stored] of Object.entries(resultIn(homework, item)?.recordings ?? {})) {
      const { recording, contents, isSolved } = await call({
        call: 'review-recording',
        recording: stored,
        challenge: challengeOf(lesson, Number(step)),
        published: JSON.parse(JSON.stringify(lesson)),
        withheld,
      });
      for (const value of contents) values.set(value.id, value);
      const { work, recordings } = items[id]!;
      const { solved: _, ...unsolved } = work[step] ?? {};
      items[id] = {
        ...items[id]!,
        work: isSolved === false ? { ...work, [step]: unsolved } : work,
        recordings: { ...recordings, [step]: recording },
      };
    }
  }
  return { items, grade: claimedGrade(readableItems(homework.assignment), { items }), values: [...values.values()] };
}
