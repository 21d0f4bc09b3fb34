import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'requested',
  isFleeting: false,
  told: 'by-recap',
  outage: null,
  aspect: 'availability',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
