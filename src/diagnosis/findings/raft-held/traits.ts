import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'requested',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'unknown',
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
