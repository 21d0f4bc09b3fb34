/** The ranking and display of the finding that a database's tasks do not replicate. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption shows it in place of the summary of a finished change.
  captionRole: 'for-recap',
};
