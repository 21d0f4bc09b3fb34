import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'swarm',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'unreadable',
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
