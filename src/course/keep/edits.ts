/**
 * The teacher's edits as data, which is saved with the cluster. An edit names its chapter by the time and the topic of
 * its first action, so it still applies once the lecture has gone on. It is skipped while there is no such chapter.
 */
import * as v from 'valibot';
import type { Lecture } from '../../protocol/kept-lecture.ts';
import { type Draft, type DraftChapter, draftOf, joinedWithEarlier, withChapter } from './draft.ts';

const chapterChange = v.object({
  isTicked: v.exactOptional(v.boolean()),
  title: v.exactOptional(v.string()),
  words: v.exactOptional(v.string()),
  form: v.exactOptional(v.picklist(['plain', 'prediction', 'exercise'])),
  prediction: v.exactOptional(
    v.object({ question: v.string(), wrong: v.exactOptional(v.pipe(v.array(v.string()), v.readonly())) }),
  ),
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

/**
 * 2.0.0 listed the clients that the page starts by itself as a chapter. What a teacher wrote on it goes to the chapter
 * that now has those clients, or follows them.
 */
export function withWordsOnClients(lecture: Lecture, edits: readonly Edit[]): Edit[] {
  const ids = chapterIdsOf(lecture);
  const { chapters } = editedDraft(lecture, '', edits);
  const heirOf = (id: string): DraftChapter | undefined => {
    if (!id.includes(' clients ') || ids.includes(id)) return undefined;
    const before = chapters.findLast(({ at }) => at < Number.parseInt(id, 10));
    if (!before) return lecture.opening.setup && chapters[0];
    return before.moves.some((move) => move.startsWith('clients ')) ? before : undefined;
  };
  const moved = new Map<DraftChapter, string>();
  const others = edits.filter((edit) => {
    if (edit.is !== 'change' || edit.change.words === undefined) return true;
    const heir = heirOf(edit.chapter);
    if (heir) moved.set(heir, edit.change.words);
    return !heir;
  });
  const added = [...moved].map(([heir, words]): Edit => {
    const change = { words: [words, heir.words].filter(Boolean).join('\n\n') };
    return { is: 'change', chapter: ids[heir.key]!, change };
  });
  return [...others, ...added];
}
