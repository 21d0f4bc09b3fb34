/** The ranking and display of the finding that no node suits a global service. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // Somebody asked for this state, so it ranks lowest.
  harm: 'requested',
  failure: 'service',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 80, isDeadEnd: true },
};
