/** The format in which the Keep screen's work is saved with the cluster. */
import * as v from 'valibot';
import { editSchema } from '../../../course/keep/edits.ts';
import { useKeepDraft } from '../../state/keep-draft.ts';

const draftSchema = v.object({
  /** The title until the teacher changes it. */
  title: v.string(),
  /** An edit that this release does not know is left out. */
  edits: v.pipe(
    v.array(v.fallback(v.nullable(editSchema), null)),
    v.transform((edits) => edits.filter((edit) => edit !== null)),
  ),
  /** The id of the chapter that is shown. */
  selected: v.string(),
  /** See `WordChoices`. */
  wordChoices: v.optional(v.record(v.string(), v.boolean()), {}),
  /** Its entry under Your lessons. `lecture` is a hash of the chapters, and `source` one of the text last stored. */
  lesson: v.nullable(
    v.object({ id: v.string(), fileId: v.string(), lecture: v.number(), source: v.nullable(v.number()) }),
  ),
});

export type SavedDraft = v.InferOutput<typeof draftSchema>;

/** Returns null if the cluster has no draft, or a damaged one. The lesson under Your lessons does not depend on it. */
export function savedDraft(): SavedDraft | null {
  return v.parse(v.fallback(v.nullable(draftSchema), null), useKeepDraft.getState().keepDraft);
}
