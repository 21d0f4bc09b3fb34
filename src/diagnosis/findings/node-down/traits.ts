import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  rank: 'ordinary',
  told: 'beside-recap',
  outage: 'down',
  aspect: 'absence',
  failure: null,
  shortage: null,
  silencesRequests: true,
};
