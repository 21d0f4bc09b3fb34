import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'update',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: null,
  failure: null,
  shortage: { order: 130, isDeadEnd: false },
  silencesRequests: false,
};
