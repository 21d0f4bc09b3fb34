import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'latent',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'silent',
  aspect: 'absence',
  failure: null,
  shortage: null,
  silencesRequests: true,
};
