import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'latent',
  isFleeting: false,
  told: 'for-recap',
  outage: null,
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
