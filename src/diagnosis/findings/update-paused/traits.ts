/** The ranking and display of the finding that an update or rollback is paused. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'update',
  failure: 'service',
  shortage: { order: 90, isDeadEnd: true },
  captionRole: 'for-cause',
};
