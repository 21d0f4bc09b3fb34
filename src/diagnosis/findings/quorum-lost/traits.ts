import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'swarm',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'quorum',
  aspect: null,
  failure: null,
  shortage: { order: 100, isDeadEnd: false },
  silencesRequests: false,
};
