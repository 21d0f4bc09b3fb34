/** The ranking and display of the finding that an update or rollback is paused. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'update',
  failure: 'service',
  shortage: { order: 90, isDeadEnd: true },
  told: 'for-cause',
};
