import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  rank: 'requested',
  told: 'by-recap',
  outage: null,
  aspect: 'availability',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
