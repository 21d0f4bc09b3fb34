import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'tasks',
  isFleeting: true,
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
