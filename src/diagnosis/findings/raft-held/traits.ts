/** The ranking and display of the finding that the user holds the Raft messages. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // Somebody asked for this state, so it ranks lowest.
  harm: 'requested',
  outage: 'unknown',
};
