import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'requested',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: null,
  failure: 'service',
  shortage: { order: 80, isDeadEnd: true },
  silencesRequests: false,
};
