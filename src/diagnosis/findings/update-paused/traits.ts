import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  rank: 'ordinary',
  told: 'beside-recap',
  outage: null,
  aspect: null,
  failure: 'service',
  shortage: { order: 90, isDeadEnd: true },
  silencesRequests: false,
};
