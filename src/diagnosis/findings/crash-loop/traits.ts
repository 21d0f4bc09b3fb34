import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  shortage: { order: 70, isDeadEnd: true },
};
