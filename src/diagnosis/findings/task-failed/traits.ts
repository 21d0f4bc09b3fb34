import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'tasks',
  isFleeting: true,
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: null,
  shortage: { order: 120, isDeadEnd: false },
  silencesRequests: false,
};
