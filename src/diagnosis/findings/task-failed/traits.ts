import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  rank: 'fleeting',
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: null,
  shortage: { order: 120, isDeadEnd: false },
  silencesRequests: false,
};
