/** The ranking and display of the finding that an update or rollback is under way. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'update',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 130, isDeadEnd: false },
};
