/** Replaces the cluster's private values in the texts that the teacher can type. The worker has masked all the rest. */
import { type Draft, tickedOf } from '../../../course/keep/draft.ts';
import type { KeptValues } from '../../../protocol/import.ts';
import { maskPrivateValues } from '../../actions/mask-private-values.ts';

export async function maskedDraft(draft: Draft, privateValues: KeptValues): Promise<Draft> {
  if (privateValues === true) return draft;
  // These are lists, because the name of a field changes how its text is masked.
  const texts = draft.chapters.map(({ title, words, prediction }) => [
    title,
    words,
    prediction.question,
    ...(prediction.wrong ?? []),
  ]);
  // A value that the teacher has let into the commands must read the same in the words.
  const released = privateValues === 'needed' ? tickedOf(draft).map(({ moves }) => moves) : [];
  const [[title = ''] = [], ...masked] = await maskPrivateValues([[draft.title], ...texts], 'export', released);
  const chapters = draft.chapters.map((chapter, index) => {
    const [title = '', words = '', question = '', ...wrong] = masked[index]!;
    return { ...chapter, title, words, prediction: { question, ...(chapter.prediction.wrong && { wrong }) } };
  });
  return { title, chapters };
}
