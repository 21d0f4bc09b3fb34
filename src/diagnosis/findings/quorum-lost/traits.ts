import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  rank: 'foremost',
  told: 'beside-recap',
  outage: 'quorum',
  aspect: null,
  failure: null,
  shortage: { order: 100, isDeadEnd: false },
  silencesRequests: false,
};
