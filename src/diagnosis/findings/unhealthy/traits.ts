import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'tasks',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: 'repeating',
  shortage: { order: 60, isDeadEnd: false },
  silencesRequests: false,
};
