/** Finds the cluster's private values in the texts that the teacher can type. The worker has masked all the rest. */

import type { Draft } from '../../../course/keep/draft.ts';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { publishedTexts } from '../../state/published-texts.ts';
import { call } from '../../state/worker-client.ts';

/** By the id of a private value that the teacher's words repeat: true if it stays there, and false for its placeholder. */
export type WordChoices = Readonly<Record<string, boolean>>;

export interface MaskedDraft {
  draft: Draft;
  /** The private values that the words repeat. */
  repeated: readonly SharedItem[];
}

/** A value about which the teacher has not decided is replaced, because the lesson is stored meanwhile. */
export async function maskedDraft(
  draft: Draft,
  included: readonly string[],
  choices: WordChoices,
): Promise<MaskedDraft> {
  const texts = draft.chapters.map(({ isTicked, title, words, prediction }) =>
    isTicked ? [title, words, prediction.question, ...(prediction.wrong ?? [])] : [],
  );
  // A value that the teacher has let into the commands must read the same in the words.
  const mask = (staying: readonly string[]) =>
    call({
      call: 'mask',
      value: [[draft.title], ...texts],
      as: 'words',
      included: [...included, ...staying],
      published: publishedTexts(),
    });
  const staying = Object.keys(choices).filter((id) => choices[id]);
  const whole = await mask([]);
  const chosen = staying.length > 0 ? await mask(staying) : whole;
  // A value that stays may hold another, as a URL does its password.
  const repeated = new Map([whole, chosen].flatMap((one) => one.repeated!).map((item) => [item.id, item]));
  const [[title = ''] = [], ...masked] = chosen.value as string[][];
  const chapters = draft.chapters.map((chapter, index) => {
    const [title = '', words = '', question = '', ...wrong] = masked[index]!;
    return { ...chapter, title, words, prediction: { question, ...(chapter.prediction.wrong && { wrong }) } };
  });
  return { draft: { title, chapters }, repeated: [...repeated.values()] };
}
