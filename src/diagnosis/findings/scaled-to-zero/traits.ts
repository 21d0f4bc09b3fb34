import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'requested',
  isFleeting: false,
  told: 'by-recap',
  outage: null,
  aspect: 'replicas',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
