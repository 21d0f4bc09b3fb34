/** The ranking and display of the finding that a request hit an unpublished port. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // It explains the latest command's error, so the caption shows it before all else.
  captionRole: 'as-answer',
};
