/** The ranking and display of the finding that an update or rollback is paused. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'update',
  failure: 'service',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 90, isDeadEnd: true },
  // The caption shows its words in place of its cause's.
  captionRole: 'for-cause',
};
