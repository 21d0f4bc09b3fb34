/** Checks the notes that a page sends, in a call and in saved work. */
import * as v from 'valibot';

const words = v.array(v.string());
const choice = v.optional(v.string());

export const pageNoteSchema = v.variant('is', [
  v.object({ is: v.literal('shown'), view: v.string(), on: words, off: words }),
  v.object({
    is: v.literal('asked'),
    actedAt: v.number(),
    about: v.optional(words),
    title: v.string(),
    answer: words,
    wrong: v.optional(words),
    setting: choice,
    value: choice,
    commands: choice,
  }),
]);
