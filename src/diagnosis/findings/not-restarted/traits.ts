import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'final',
  shortage: { order: 40, isDeadEnd: true },
};
