/** Replaces the cluster's private values in the texts that the teacher can type. The worker has masked all the rest. */

import type { Draft } from '../../../course/keep/draft.ts';
import type { KeptValues } from '../../../protocol/import.ts';
import type { Lecture } from '../../../protocol/kept-lecture.ts';
import { maskPrivateValues } from '../../actions/mask-private-values.ts';

/** The ids of the values that the teacher has let into the lesson. */
export const includedIn = ({ contents = [] }: Lecture): string[] =>
  contents.flatMap(({ id, is }) => (is === 'kept' ? id : []));

export async function maskedDraft(lecture: Lecture, draft: Draft, privateValues: KeptValues): Promise<Draft> {
  if (privateValues === true) return draft;
  const texts = draft.chapters.map(({ title, words, prediction }) => [
    title,
    words,
    prediction.question,
    ...(prediction.wrong ?? []),
  ]);
  // A value that the teacher has let into the commands must read the same in the words.
  const [[title = ''] = [], ...masked] = await maskPrivateValues(
    [[draft.title], ...texts],
    'export',
    includedIn(lecture),
  );
  const chapters = draft.chapters.map((chapter, index) => {
    const [title = '', words = '', question = '', ...wrong] = masked[index]!;
    return { ...chapter, title, words, prediction: { question, ...(chapter.prediction.wrong && { wrong }) } };
  });
  return { title, chapters };
}
