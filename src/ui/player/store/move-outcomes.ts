/** Records how the buttons of a step have ended. This is saved with the lesson, so their ticks survive a reload. */
import * as v from 'valibot';

const outcomesSchema = v.record(
  v.string(),
  v.object({
    /** A command ends with its exit status, or when its host goes off. Any other action is `done`. */
    outcome: v.union([v.number(), v.picklist(['done', 'power-off'])]),
    /** The serial number of the button's action. If Undo takes that back, the button looks new again. */
    serial: v.number(),
  }),
);

/** The key is the button's position in the step. */
export type MoveOutcomes = v.InferOutput<typeof outcomesSchema>;

/** Parses saved outcomes. Returns none if they are damaged, or come from a release that did not save them. */
export const readOutcomes = (saved: unknown): MoveOutcomes => (v.is(outcomesSchema, saved) ? saved : {});
