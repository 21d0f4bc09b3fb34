/** The ranking and display of the finding that services share a DNS name. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption shows it in place of the summary of a finished change.
  captionRole: 'for-recap',
};
