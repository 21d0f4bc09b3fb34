/**
 * The teacher's edits as data, which is saved with the cluster. An edit names its chapter by the time and the topic of
 * its first action, so it still applies once the lecture has gone on. It is skipped while there is no such chapter.
 */
import * as v from 'valibot';
import type { Lecture } from '../../protocol/kept-lecture.ts';
import { type Draft, draftOf, joinedWithEarlier, withChapter } from './draft.ts';

const chapterChange = v.object({
  isTicked: v.exactOptional(v.boolean()),
  title: v.exactOptional(v.string()),
  words: v.exactOptional(v.string()),
  form: v.exactOptional(v.picklist(['plain', 'prediction', 'exercise'])),
  prediction: v.exactOptional(v.object({ question: v.string(), wrong: v.pipe(v.array(v.string()), v.readonly()) })),
});

export const editSchema = v.variant('is', [
  v.object({ is: v.literal('title'), title: v.string() }),
  v.object({ is: v.literal('change'), chapter: v.string(), change: chapterChange }),
  v.object({ is: v.literal('join'), chapter: v.string() }),
]);

export type Edit = v.InferOutput<typeof editSchema>;
export type ChapterChange = v.InferOutput<typeof chapterChange>;

/** Returns the id of each chapter, by its key. While time is paused, several can begin at once. */
export function chapterIdsOf({ chapters }: Lecture): string[] {
  const names = chapters.map(({ at, topic }) => `${at} ${topic}`);
  return names.map((name, key) => `${name} ${names.slice(0, key).filter((other) => other === name).length}`);
}

export function editedDraft(lecture: Lecture, title: string, edits: readonly Edit[]): Draft {
  const ids = chapterIdsOf(lecture);
  let draft = draftOf(lecture, title);
  for (const edit of edits) {
    if (edit.is === 'title') draft = { ...draft, title: edit.title };
    else if (edit.is === 'join') draft = joinedWithEarlier(draft, ids.indexOf(edit.chapter));
    else draft = withChapter(draft, ids.indexOf(edit.chapter), edit.change);
  }
  return draft;
}
