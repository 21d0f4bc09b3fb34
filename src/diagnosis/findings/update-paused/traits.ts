import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'update',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: null,
  failure: 'service',
  shortage: { order: 90, isDeadEnd: true },
  silencesRequests: false,
};
