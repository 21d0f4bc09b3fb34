import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'latent',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: 'hardware',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
