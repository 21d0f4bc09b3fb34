import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'requests',
  isFleeting: true,
  told: 'beside-recap',
  outage: 'requests',
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
