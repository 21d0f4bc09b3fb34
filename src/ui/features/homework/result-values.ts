/** A result holds the private values without which its grade would be lower. The student may still take them out. */
import { challengeOf } from '../../../course/grading/challenge.ts';
import type { SharedItem } from '../../../protocol/import.ts';
import { itemsToHandIn, readableItems, resultIn } from '../../player/homework/homework-items.ts';
import type { StudentWork } from '../../player/homework/homework-storage.ts';
import type { Homework } from '../../player/homework/homework-store.ts';
import { call } from '../../state/worker-client.ts';

/** Returns the items to hand in, without the values whose ids are `withheld`, and all the values that they need. */
export async function reviewedItems(
  homework: Homework,
  withheld: string[],
): Promise<{ items: StudentWork['items']; values: SharedItem[] }> {
  const items = { ...itemsToHandIn(homework) };
  const values = new Map<string, SharedItem>();
  for (const item of readableItems(homework.assignment)) {
    const { id, lesson } = item;
    for (const [step, recording] of Object.entries(resultIn(homework, item)?.recordings ?? {})) {
      const { link, contents } = await call({
        call: 'review-recording',
        link: recording.link,
        challenge: challengeOf(lesson, Number(step)),
        published: JSON.parse(JSON.stringify(lesson)),
        withheld,
      });
      for (const value of contents) values.set(value.id, value);
      items[id] = { ...items[id]!, recordings: { ...items[id]!.recordings, [step]: { ...recording, link } } };
    }
  }
  return { items, values: [...values.values()] };
}
