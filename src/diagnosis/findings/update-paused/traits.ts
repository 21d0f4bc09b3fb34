import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'update',
  failure: 'service',
  shortage: { order: 90, isDeadEnd: true },
  told: 'for-cause',
};
