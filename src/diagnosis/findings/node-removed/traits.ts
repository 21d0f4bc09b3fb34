import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  rank: 'requested',
  told: 'beside-recap',
  outage: null,
  aspect: 'node',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
