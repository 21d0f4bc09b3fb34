import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'tasks',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: null,
  failure: null,
  shortage: { order: 50, isDeadEnd: true },
  silencesRequests: true,
};
