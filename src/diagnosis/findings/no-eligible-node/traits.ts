/** The ranking and display of the finding that no node suits a global service. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'requested',
  failure: 'service',
  shortage: { order: 80, isDeadEnd: true },
};
