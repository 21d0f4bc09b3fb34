import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'tasks',
  isFleeting: true,
  outage: 'tasks',
  shortage: { order: 120, isDeadEnd: false },
};
