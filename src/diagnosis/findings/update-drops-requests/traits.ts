import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  rank: 'ordinary',
  told: 'at-once',
  outage: null,
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
