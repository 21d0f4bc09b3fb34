import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'latent',
  isFleeting: true,
  told: 'beside-recap',
  outage: null,
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
