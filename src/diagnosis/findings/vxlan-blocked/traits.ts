import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'latent',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: 'firewall',
  failure: null,
  shortage: null,
  silencesRequests: true,
};
