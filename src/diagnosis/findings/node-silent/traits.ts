import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  rank: 'ordinary',
  told: 'beside-recap',
  outage: 'silent',
  aspect: 'absence',
  failure: null,
  shortage: null,
  silencesRequests: true,
};
