/** The ranking and display of the finding that the user's command has failed. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption prefers a change in progress or a problem, which may be the reason.
  captionRole: 'as-symptom',
};
