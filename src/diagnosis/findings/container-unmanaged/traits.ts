/** The ranking and display of the finding that a task's container was restarted by hand. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption shows it in place of the summary of a finished change.
  captionRole: 'for-recap',
};
