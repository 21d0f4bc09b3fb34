/** A student's stored recordings hold all their text. Their result holds only what they have chosen. */
import { challengeOf } from '../../../course/grading/challenge.ts';
import { claimedGrade, type Grade } from '../../../course/grading/grade.ts';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { itemsToHandIn, readableItems, resultIn } from '../../player/homework/homework-items.ts';
import type { StudentWork } from '../../player/homework/homework-storage.ts';
import type { Homework } from '../../player/homework/homework-store.ts';
import { call } from '../../state/worker-client.ts';

/** Lists each recording to hand in. One of an outdated item has no challenge. */
function recordingsIn(homework: Homework, privateValues: string[] | undefined) {
  return Object.entries(itemsToHandIn(homework)).flatMap(([id, { recordings }]) => {
    const lesson = readableItems(homework.assignment).find(
      (item) => item.id === id && resultIn(homework, item),
    )?.lesson;
    return Object.entries(recordings).map(([step, recording]) => {
      const teachers = lesson && {
        challenge: challengeOf(lesson, Number(step)),
        published: JSON.parse(JSON.stringify(lesson)),
      };
      return { id, step, review: { recording, privateValues, ...teachers } };
    });
  });
}

export async function textsInResult(homework: Homework, ticks?: string[]): Promise<SharedItem[]> {
  const texts = new Map<string, SharedItem>();
  for (const { review } of recordingsIn(homework, ticks))
    for (const item of (await call({ call: 'list-recording', ...review })).contents) texts.set(item.id, item);
  return [...texts.values()];
}

/** Returns the items to hand in with only the `included` texts, and the grade that they earn. */
export async function reviewedItems(
  homework: Homework,
  included: string[],
): Promise<{ items: StudentWork['items']; grade: Grade }> {
  const items = { ...itemsToHandIn(homework) };
  for (const { id, step, review } of recordingsIn(homework, included)) {
    const { recording, isLost } = await call({ call: 'review-recording', ...review });
    const { work, recordings } = items[id]!;
    const { solved: _, ...unsolved } = work[step] ?? {};
    items[id] = {
      ...items[id]!,
      work: isLost ? { ...work, [step]: unsolved } : work,
      recordings: { ...recordings, [step]: recording },
    };
  }
  return { items, grade: claimedGrade(readableItems(homework.assignment), { items }) };
}
