/** The ranking and display of the finding that a node's availability is Pause. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  // Somebody asked for this state, so it ranks lowest.
  harm: 'requested',
};
