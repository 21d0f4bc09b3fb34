/** The ranking and display of the finding that a service's tasks have finished. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // Somebody asked for this state, so it ranks lowest.
  harm: 'requested',
};
