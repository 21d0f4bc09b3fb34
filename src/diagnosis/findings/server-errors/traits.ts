import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  rank: 'ordinary',
  told: 'beside-recap',
  outage: 'requests',
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
